// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Frozen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's code gives a {@link Library} the answers, the events, the state, the snapshot and the
 * digest that its release gave it.
 *
 * <p>Each archive has two histories. The folder {@code log} has a whole log, and {@code snapshot} a
 * snapshot with the entries behind it. Both have the data directory of the server as it was
 * {@code killed} and {@code stopped}, and what that server has answered.
 */
class StoredLibraryTest {
  static final Frozen NEW_GROUP = new Frozen("raft-core/json", "library.zip");

  /** The group of preview 9, which a later release has continued under the old rules. */
  static final Frozen OLD_GROUP = new Frozen("raft-core/json", "library-unfinished.zip");

  static final Frozen STEPS = new Frozen("raft-core/json", "library-steps.txt");
  static final List<String> STARTS = List.of("log", "snapshot");

  static List<Arguments> servers() throws IOException {
    List<Arguments> servers = new ArrayList<>();
    for (Path archive :
        Stream.concat(NEW_GROUP.files().stream(), OLD_GROUP.files().stream()).toList()) {
      for (String start : STARTS) {
        servers.add(Arguments.of(archive, start, "killed"));
        servers.add(Arguments.of(archive, start, "stopped"));
      }
    }
    return servers;
  }

  @ParameterizedTest
  @MethodSource("servers")
  void aReplayGivesWhatTheReleaseGave(Path archive, String start, String end, @TempDir Path home)
      throws IOException {
    Frozen.unzip(archive, home);
    Path stored = home.resolve(start);
    long digest;
    // The end of an upgrade would forget the events, the sharing and the order of the index.
    try (LibraryServer server = new LibraryServer(stored.resolve(end), /* keepsOldRules= */ true)) {
      assertThat(server.state()).isEqualTo(Files.readAllLines(stored.resolve("state.txt")));
      assertThat(server.json()).isEqualTo(Files.readString(stored.resolve("state.json")));
      if (!archive.getParent().endsWith("preview-9")) { // That release has no events.
        assertThat(server.eventsAfter(Files.readString(stored.resolve("cursor.txt"))))
            .isEqualTo(Files.readAllLines(stored.resolve("events.txt")));
      }
      digest = server.digest();
      for (LibraryCall call : callsIn(stored.resolve("calls.txt"))) {
        assertRetry(server, call);
      }
      server.node.snapshot().join();
    }
    try (LibraryServer server = new LibraryServer(stored.resolve(end))) {
      assertThat(server.digest()).as("the digest from today's snapshot").isEqualTo(digest);
      var _ = server.callOnce("refused", new LibraryCommand.Abort("new", /* isRefused= */ true));
      assertThat(server.digest()).as("the digest after a refusal").isEqualTo(digest);
    }
  }

  private static void assertRetry(LibraryServer server, LibraryCall call) {
    if (call.answer().equals(LibraryCall.FAILED)) {
      return; // It has freed its key, so a retry would run it again.
    }
    LibraryCall today = server.callOnce(call.key(), call.command());
    if (call.key().startsWith("preview-9")) { // Later releases sort the hash tables in a result.
      assertThat(today.outcome())
          .as("%s", call)
          .usingRecursiveComparison()
          .ignoringCollectionOrderInFields("tags")
          .isEqualTo(call.outcome());
    } else {
      assertThat(today).isEqualTo(call);
    }
  }

  static List<Path> steps() throws IOException {
    return STEPS.files();
  }

  /** A replay skips the commands that have failed, so only this test compares those verdicts. */
  @ParameterizedTest
  @MethodSource("steps")
  void eachCommandHasTheSameAnswerAndDigest(Path file) throws IOException {
    List<LibraryCall> stored = callsIn(file);
    assertThat(LibrarySteps.apply(stored.stream().map(LibraryCall::command).toList()))
        .zipSatisfy(stored, (today, call) -> assertThat(today).isEqualTo(call));
  }

  private static List<LibraryCall> callsIn(Path file) throws IOException {
    return Files.readAllLines(file).stream().map(LibraryCall::parse).toList();
  }
}
