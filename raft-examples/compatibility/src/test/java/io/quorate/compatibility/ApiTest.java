// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs written against a release compile and link with today's modules.
 *
 * <p>This test also fails for a changed constant or generic type, a new subtype of a sealed type,
 * and a lost export. It cannot see a change of behaviour such as a new refusal, or a new overload
 * that makes a call ambiguous.
 */
class ApiTest {
  /**
   * The one extensible message and the one extensible kind of entry. They are new since preview 2,
   * and only transports and storages that declare support get them.
   */
  private static final Set<String> ALLOWED = Set.of(
      "io.quorate.message.Message: new permitted subtype io.quorate.message.ExtensionMessage",
      "io.quorate.model.EntryKind: the constants of the enum were"
          + " [COMMAND, NO_OP, CONFIGURATION, OPEN_SESSION, SESSION_COMMAND, OUTCOME], and are"
          + " [COMMAND, NO_OP, CONFIGURATION, OPEN_SESSION, SESSION_COMMAND, OUTCOME, EXTENSION]");

  static final String STARTER = "quorate-spring-boot-starter";

  /** The published modules, each with one of its classes. */
  static final Map<String, String> MODULES = new TreeMap<>(Map.ofEntries(
      entry("raft-core", "io.quorate.RaftNode"),
      entry("raft-testing", "io.quorate.testing.TestCluster"),
      entry("raft-json", "io.quorate.json.TypedService"),
      entry("raft-micrometer", "io.quorate.micrometer.RaftMeters"),
      entry("raft-sqlite", "io.quorate.sqlite.SqliteStateMachine"),
      entry("raft-structures", "io.quorate.structures.Structures"),
      entry("raft-transport-netty", "io.quorate.transport.netty.NettyTransport"),
      entry("quorate-cli", "io.quorate.cli.Quorate"),
      entry(STARTER, "io.quorate.spring.JsonCodec"),
      entry("raft-storage-rocksdb", "io.quorate.storage.rocksdb.RocksDbLogStorage")));

  /** The first releases of the modules that preview 2 lacks. */
  private static final Map<String, String> SINCE = Map.ofEntries(
      entry("raft-structures", "preview-3"),
      entry(STARTER, "preview-3"),
      entry("raft-sqlite", "preview-7"),
      entry("raft-json", "preview-8"));

  static List<Arguments> recent() throws IOException {
    return modulesOf(ReleaseRow.recent());
  }

  static List<Arguments> earlier() throws IOException {
    return modulesOf(ReleaseRow.earlier());
  }

  static List<ReleaseRow> releasesWith(String module) throws IOException {
    return ReleaseRow.since(SINCE.getOrDefault(module, "preview-2"));
  }

  private static List<Arguments> modulesOf(List<ReleaseRow> releases) throws IOException {
    List<Arguments> modules = new ArrayList<>();
    for (String module : MODULES.keySet()) {
      for (ReleaseRow release : releasesWith(module)) {
        if (releases.contains(release)) {
          modules.add(Arguments.of(module, release));
        }
      }
    }
    return modules;
  }

  @Test
  @DisplayName("the guard knows exactly the modules of the last release")
  void knowsAllModules() throws Exception {
    assertThat(Jars.of(ReleaseRow.last()).classPath())
        .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
        .filteredOn(artifact -> artifact.matches("(raft|quorate)-.*"))
        .containsExactlyInAnyOrderElementsOf(MODULES.keySet());
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0} of {1}")
  @MethodSource("earlier")
  @DisplayName("a published module keeps the API of the earlier releases")
  void keepsEarlierApi(String module, ReleaseRow release, @TempDir Path scratch) throws Exception {
    keepsApi(module, release, scratch);
  }

  @ParameterizedTest(name = "{0} of {1}")
  @MethodSource("recent")
  @DisplayName("a published module keeps the API of the last release")
  void keepsApi(String module, ReleaseRow release, @TempDir Path scratch) throws Exception {
    String member = requireNonNull(MODULES.get(module));
    // The jars of a release do not include Spring.
    Jars old = module.equals(STARTER) ? Jars.of(release).before(Jars.today()) : Jars.of(release);
    try (Api before = new Api(old, member, scratch);
        Api after = new Api(Jars.today(), member, scratch)) {
      Set<String> breaks = ApiComparison.breaks(before, after);
      breaks.removeAll(ALLOWED);
      if (!breaks.isEmpty()) {
        throw new AssertionError(module + " breaks programs written against " + release
            + ":\n  " + String.join("\n  ", breaks)
            + "\ndocs/compatibility.md says how to extend the API without a break.");
      }
    }
  }
}
