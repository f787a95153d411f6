// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that each package uses only the packages and classes that it may use (A1), and that the
 * parts of the runtime stay small.
 */
class ArchitectureTest {
  private static final Path SOURCES =
      Path.of(System.getProperty("basedir", "."), "src", "main", "java");

  private static final Path RUNTIME = SOURCES.resolve("io/quorate/runtime");
  private static final DependencyGraph CLASSES = DependencyGraph.ofClasses();

  private static final int MAX_CLASSES_IN_CIRCLE = 8;

  /** The prefixes of the additions to Raft. The package comment of the core describes them. */
  private static final Pattern ADDITION = Pattern.compile(
      "Backlog|Digest|FailedCommand|Fork|Formation|FullDisk|CommitCoalescing|Quiescen|Relay|Thrift"
          + "|Witnesses");

  /**
   * The additions that each other class of the core names. {@code RaftCore} creates them all. Put a
   * new hook into a class that answers a named question, such as {@code SendLimits}.
   */
  private static final String HOOKS = """
      Acknowledgements: Digest FailedCommand FullDisk
      AppendResponses: Digest FailedCommand Quiescen Relay
      Appending: Relay
      Applying: FailedCommand
      Election: Fork
      FollowerCommit: FailedCommand
      FollowerContact: Digest
      HealthFacts: FailedCommand
      LeaderLog: FullDisk Thrift
      LeadershipTransfer: Digest FullDisk
      NodeState: Digest FullDisk Quiescen Relay
      EntryFetcher: Relay
      Progress: FailedCommand FullDisk Relay
      RaftLog: FailedCommand
      Reading: Quiescen
      Receiving: Backlog CommitCoalescing Digest Fork Formation Relay
      Replication: FullDisk Quiescen
      Role: FullDisk Thrift
      MemberProbe: FullDisk
      SelfCheck: Digest FailedCommand
      SendLimits: FailedCommand FullDisk Relay Thrift
      SlowLinkRules: Relay
      SnapshotRules: Backlog FailedCommand
      SnapshotSending: Digest FailedCommand FullDisk Witnesses
      Voting: Quiescen
      """;

  @Test
  @DisplayName("A1: no source file uses a package or a class that is forbidden in its package")
  void sourcesObeyTheTable() throws IOException {
    Map<String, List<String>> violations = new TreeMap<>();
    List<Path> sources = sources();
    for (Path source : sources) {
      List<String> found = SourceRules.violations(Files.readString(source));
      if (!found.isEmpty()) {
        violations.put(SOURCES.relativize(source).toString(), found);
      }
    }

    assertThat(violations).isEmpty();
    assertThat(sources).as("source files").hasSizeGreaterThan(50);
  }

  @Test
  @DisplayName("the table contains the most important packages, and these exist")
  void tableMatchesThePackages() throws IOException {
    List<Path> sources = sources();
    for (String row : List.of("model", "message", "core", "session", "spi", "runtime")) {
      assertThat(SourceRules.rows()).contains(row);
      assertThat(sources)
          .anyMatch(source -> source.startsWith(SOURCES.resolve("io/quorate/" + row)));
    }
  }

  @Test
  @DisplayName("a subpackage of the runtime uses only those that its package-info names")
  void runtimeObeysItsComments() throws IOException {
    DependencyGraph allowed = allowedInRuntime();
    List<String> forbidden = new ArrayList<>();
    CLASSES
        .edges()
        .forEach((user, all) -> all.forEach(used -> {
          String from = packageOf(user);
          String to = packageOf(used);
          if (from.startsWith("runtime.")
              && to.startsWith("runtime")
              && !to.equals(from)
              && !allowed.usedBy(from).contains(to)) {
            forbidden.add(user + " uses " + used);
          }
        }));

    assertThat(forbidden).isEmpty();
    assertThat(allowed.circles()).as("circles of packages").isEmpty();
    assertThat(CLASSES.usedBy("runtime.apply.ApplyWorker")).contains("runtime.worker.Workers");
  }

  /** Reads the sentence that begins with "May use" in each subpackage of the runtime. */
  private static DependencyGraph allowedInRuntime() throws IOException {
    Map<String, Set<String>> allowed = new TreeMap<>();
    for (Path source : sources()) {
      if (source.startsWith(RUNTIME) && source.endsWith("package-info.java")) {
        Matcher sentence = Pattern.compile("May[\\s*]+use[^.]*").matcher(Files.readString(source));
        Matcher name = Pattern.compile("(\\w+)}").matcher(sentence.find() ? sentence.group() : "");
        allowed.put(
            "runtime." + RUNTIME.relativize(source).getName(0),
            name.results().map(found -> "runtime." + found.group(1)).collect(toSet()));
      }
    }
    return new DependencyGraph(allowed);
  }

  @Test
  @DisplayName("no more than 8 classes of the core or the runtime depend on each other in a circle")
  void circlesAreSmall() {
    assertThat(CLASSES.circles())
        .filteredOn(circle -> circle.stream().anyMatch(name -> name.matches("(core|runtime)\\..*")))
        .isNotEmpty()
        .allSatisfy(circle -> assertThat(circle).hasSizeLessThanOrEqualTo(MAX_CLASSES_IN_CIRCLE));
  }

  @Test
  @DisplayName("the classes of the paper name exactly the additions in the table")
  void additionsHookInAtListedPlaces() {
    List<String> found = CLASSES.edges().keySet().stream()
        .filter(name -> name.startsWith("core.") && !name.equals("core.RaftCore"))
        .filter(
            name -> additionOf(name).findAny().isEmpty() && !additionsIn(name).isEmpty())
        .map(name -> simpleName(name) + ": " + String.join(" ", additionsIn(name)))
        .toList();

    assertThat(found).containsExactlyInAnyOrderElementsOf(HOOKS.lines().toList());
  }

  @ParameterizedTest
  @DisplayName("the classes that a newcomer reads first name at most two additions")
  @ValueSource(strings = {"core.Replication", "core.Election", "core.Appending"})
  void firstClassesHaveFewAdditions(String name) {
    assertThat(CLASSES.usedBy(name)).contains("core.NodeState");
    assertThat(additionsIn(name)).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  @DisplayName("the packages of the core form no circle")
  void corePackagesHaveOneDirection() {
    Map<String, Set<String>> uses = new TreeMap<>();
    CLASSES.edges().forEach((user, all) -> {
      if (user.startsWith("core.")) {
        all.forEach(used ->
            uses.computeIfAbsent(packageOf(user), _ -> new TreeSet<>()).add(packageOf(used)));
      }
    });

    assertThat(uses).containsKeys("core", "core.api", "core.log", "core.progress");
    assertThat(new DependencyGraph(uses).circles()).isEmpty();
  }

  private static List<String> additionsIn(String name) {
    return CLASSES.usedBy(name).stream()
        .filter(used -> used.startsWith("core."))
        .flatMap(ArchitectureTest::additionOf)
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> additionOf(String name) {
    Matcher prefix = ADDITION.matcher(simpleName(name));
    return prefix.lookingAt() ? Stream.of(prefix.group()) : Stream.empty();
  }

  private static String simpleName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private static String packageOf(String name) {
    return name.substring(0, name.lastIndexOf('.'));
  }

  private static List<Path> sources() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES.resolve("io"))) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  @ParameterizedTest
  @DisplayName("the check finds packages and classes that the core must not use")
  @ValueSource(
      strings = {
        "import java.io.IOException;",
        "import java.net.URI;",
        "import java.nio.channels.FileChannel;",
        "import java.nio.file.Path;",
        "import java.util.concurrent.atomic.AtomicLong;",
        "import java.time.Duration;",
        "import java.util.Random;",
        "import java.util.concurrent.ThreadLocalRandom;",
        "import java.util.SplittableRandom;",
        "import java.util.HashMap;",
        "import java.util.HashSet;",
        "import java.util.UUID;",
        "import org.slf4j.Logger;",
        "import io.quorate.RaftConfig;",
        "import io.quorate.runtime.worker.Workers;",
        "import io.quorate.spi.LogStorage;",
        "import io.quorate.testing.Simulation;",
        "import static io.quorate.runtime.worker.Workers.*;",
        "class X { long now = System.nanoTime(); }",
        "class X { long now = System.currentTimeMillis(); }",
        "class X { Thread thread; }",
        "class X { void step() { assert term > 0; } }",
        "class X { java.time.Clock clock; }",
        "class X { Object o = java.util.Map.of(); }",
        "class X { Object o = Set.of(1, 2); }",
        "class X { Object o = Set.copyOf(list); }",
        "class X { Object o = Map . of(1, 2); }",
        "class X { Object o = new java.util.HashMap<String, String>(); }",
        "class X { Object o = stream.collect(Collectors.toSet()); }",
        "class X { Object o = stream.collect(Collectors.groupingBy(f)); }",
        "class X { double d = Math.random(); }",
        "class X { Object o = RandomGenerator.getDefault(); }",
        "class X { io.quorate.spi.Transport transport; }",
        "class X { char quote = '\"'; Thread thread; String s = \"\"; }",
        "class X { String url = \"http://\"; Thread thread; }",
        "/* a */ class X { Thread thread; } /* b */",
      })
  void findsForbiddenNames(String line) {
    assertThat(SourceRules.violations("package io.quorate.core;\n" + line)).isNotEmpty();
  }

  @ParameterizedTest
  @DisplayName("the check accepts everything else in the core, and ignores comments and strings")
  @ValueSource(
      strings = {
        "import java.util.List;",
        "import java.util.TreeMap;",
        "import java.util.LinkedHashMap;",
        "import java.util.function.LongUnaryOperator;",
        "import java.util.random.RandomGenerator;",
        "import io.quorate.model.EntryId;",
        "import io.quorate.message.Message;",
        "import org.jspecify.annotations.Nullable;",
        "// a Thread, a HashMap and System.nanoTime()",
        "/** {@link java.util.concurrent.Future} */",
        "class X { String s = \"new Thread \\\" HashMap\"; }",
        "class X { Object o = List.of(1); }",
        "class X { int multithreaded; int parallelism; }",
      })
  void acceptsOtherNames(String line) {
    assertThat(SourceRules.violations("package io.quorate.core;\n" + line)).isEmpty();
  }

  @ParameterizedTest
  @DisplayName("no package of the consensus jar may launch a process")
  @ValueSource(strings = {"new ProcessBuilder(java).start()", "Runtime.getRuntime().exec(java)"})
  void findsTheLaunchOfAProcess(String call) {
    assertThat(SourceRules.violations("package io.quorate; class X { Object o = " + call + "; }"))
        .singleElement()
        .asString()
        .contains("launches no JVM");
  }

  @ParameterizedTest
  @DisplayName("the check finds a package that uses a package above it")
  @ValueSource(
      strings = {
        "package io.quorate.model; import io.quorate.message.Message;",
        "package io.quorate.model; import io.quorate.RaftNode;",
        "package io.quorate.message; import io.quorate.core.api.Effect;",
        "package io.quorate.spi; import io.quorate.core.api.Effect;",
        "package io.quorate.spi; import io.quorate.RaftNode;",
        "package io.quorate.session; import io.quorate.core.api.Effect;",
        "package io.quorate.core; import io.quorate.session.SessionTable;",
        "package io.quorate.session; import java.util.HashMap;",
        "package io.quorate.session; import java.time.Clock;",
        "package io.quorate.memory; import io.quorate.runtime.worker.Workers;",
        "package io.quorate.runtime; import io.quorate.memory.MemoryLogStorage;",
        "package io.quorate.runtime; import io.quorate.testing.Simulation;",
        "package io.quorate; import io.quorate.testing.Simulation;",
        "package io.quorate; import io.quorate.core.RaftCore;",
        "package io.quorate.memory; import io.quorate.testing.scenario.cluster.Cluster;",
        "package io.quorate.surprise; import io.quorate.model.EntryId;",
        "class NoPackage {}",
      })
  void findsUpwardReferences(String source) {
    assertThat(SourceRules.violations(source)).isNotEmpty();
  }

  @ParameterizedTest
  @DisplayName("the check accepts a package that uses a package below it")
  @ValueSource(
      strings = {
        "package io.quorate.message; import io.quorate.model.EntryId;",
        "package io.quorate.spi; import io.quorate.message.Message;",
        "package io.quorate.session; import io.quorate.model.LogEntry;",
        "package io.quorate.runtime; import io.quorate.session.SessionTable;",
        "package io.quorate.memory; import io.quorate.spi.LogStorage;",
        "package io.quorate.runtime; import io.quorate.RaftNode; import java.util.HashMap;",
        "package io.quorate; import io.quorate.runtime.NodeStarter;",
      })
  void acceptsDownwardReferences(String source) {
    assertThat(SourceRules.violations(source)).isEmpty();
  }
}
