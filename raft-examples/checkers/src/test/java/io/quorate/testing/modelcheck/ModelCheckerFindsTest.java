// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.RaftCore;
import io.quorate.fixtures.ClassLocation;
import io.quorate.testing.Campaigns;
import io.quorate.testing.ModelCheckMain;
import io.quorate.testing.ScenarioMain;
import io.quorate.testing.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Puts bugs into the core, and tests that the model checker finds them. */
@Tag("slow")
@Tag("clockless")
final class ModelCheckerFindsTest {
  private static final Path SOURCES =
      Path.of(System.getProperty("basedir", "."), "../../raft-core/src/main/java/io/quorate/core");
  private static final int MAX_STEPS = 40;
  private static final String STALE_READ = "linearizable reads";

  /**
   * A bug.
   *
   * @param file source file that contains the bug
   * @param correct the correct code
   * @param wrong the wrong code that replaces it
   * @param bounds bounds of the search
   * @param property title of the violated property
   */
  record Bug(
      String name, String file, String correct, String wrong, String bounds, String property) {
    @Override
    public String toString() {
      return name;
    }
  }

  private record Run(int exit, String text) {}

  @TempDir
  private Path folder;

  /** Returns all bugs, or the first three for the sample, of which one has a read. */
  static Stream<Bug> bugs() {
    return allBugs().limit(Campaigns.size(3L, Long.MAX_VALUE));
  }

  private static Stream<Bug> allBugs() {
    return Stream.of(
        new Bug(
            "a vote for a candidate whose log is behind",
            "Voting",
            "&& request.last().isAtLeastAsUpToDateAs(last);\n    RequestVoteResponse",
            ";\n    RequestVoteResponse",
            "--nodes 3 --terms 2 --messages 2",
            "leader completeness"),
        new Bug(
            "a vote that is answered before it is durable",
            "Voting",
            "state.persistence.promise(response);",
            "state.outbox.send(response);",
            "--nodes 2 --terms 2",
            "durability"),
        staleRead(
            "a question that confirms the reads of others",
            "Reading",
            "asker.commit.onRead(state.commitIndex);",
            "asker.contact.onAnswer(leader.reads.round(), asker.contact.report(), 0, 0);",
            "reads"),
        new Bug(
            "a commit of an earlier term by counting",
            "quorum/CommitRule",
            "|| termAt.applyAsLong(onQuorum) != currentTerm",
            "",
            "figure-8",
            "leader completeness"),
        new Bug(
            "an acknowledgement of the follower's whole log",
            "Appending",
            "answers.accept(request, Math.max(verified, relay.verified()));",
            "answers.accept(request, state.log.lastIndex());",
            "--nodes 3 --terms 2 --heartbeats 1",
            "durability"),
        new Bug(
            "a leader that counts entries before they are on its disk",
            "LeaderLog",
            "return state.persistence.durableIndex();",
            "return state.log.lastIndex();",
            "--nodes 3 --terms 2 --messages 1 --crashes 1 --late-writes 1",
            "leader completeness"),
        new Bug(
            "a membership change before the previous one is committed",
            "Membership",
            "requireNothingPending(leader, change);",
            "",
            "--nodes 3 --terms 2 --changes 2",
            "leader completeness"),
        staleRead(
            "a round before the first commit of the term",
            "Reading",
            "if (!state.hasCommittedInTerm()) {",
            "if (false) {",
            "--nodes 3 --terms 2 --reads 1"),
        staleRead(
            "a round that earlier answers confirm",
            "ReadRounds",
            "round <= answeredRound",
            "round <= answeredRound + 1",
            "reads"),
        staleRead(
            "a question that counts before the first commit of the term",
            "Reading",
            "&& state.hasCommittedInTerm()",
            "",
            "--elected --commands 1 --reads 1 --messages 2"),
        staleRead(
            "a learner's question that saves the round",
            "Reading",
            "return member.isDiskKnown()",
            "return !configuration.isVoter(asker.id) || member.isDiskKnown()",
            "reads-learner"),
        staleRead(
            "an answer that serves later questions",
            "Reading",
            "forwarded.headMap(request + 1)",
            "forwarded",
            "--elected --terms 1 --commands 1 --reads 2"),
        staleRead(
            "a repeated question that confirms itself",
            "ReadRounds",
            "return new Question(read.request, true).equals(lastQuestions.get(read.from));",
            "return lastQuestions.containsKey(read.from);",
            "reads-learner --duplicates 1"));
  }

  private static Bug staleRead(
      String name, String file, String correct, String wrong, String bounds) {
    return new Bug(name, file, correct, wrong, bounds, STALE_READ);
  }

  @ParameterizedTest
  @DisplayName("the model checker finds the bug and writes a scenario that fails only with the bug")
  @MethodSource("bugs")
  @Tag("thorough")
  void finds(Bug bug) throws Exception {
    Path scenario = folder.resolve("found.raft");
    try (URLClassLoader mutated = loader(compile(bug))) {
      Run search = run(
          mutated,
          ModelCheckMain.class,
          (bug.bounds + " --limit 2000000 --out " + scenario).split(" ", -1));

      assertThat(search.exit).as(search.text).isEqualTo(1);
      String found = search
          .text
          .lines()
          .filter(line -> line.startsWith("violation"))
          .findFirst()
          .orElseThrow();
      assertThat(found).contains(" steps: " + bug.property);
      assertThat(Integer.parseInt(found.split(" ", -1)[2])).isLessThanOrEqualTo(MAX_STEPS);

      Run replay = run(mutated, ScenarioMain.class, scenario.toString());
      int lines = Files.readAllLines(scenario).size();
      // The last line of the scenario forbids a stale read. The runner checks the rest by itself.
      String reason = bug.property.equals(STALE_READ) ? "" : bug.property;
      assertThat(replay.text).startsWith("FAIL " + scenario + ":" + lines + ": " + reason);
    }
    try (URLClassLoader correct = loader()) {
      Run replay = run(correct, ScenarioMain.class, scenario.toString());
      assertThat(replay.text).startsWith("PASS");
    }
  }

  private Path compile(Bug bug) throws IOException {
    String text = Files.readString(SOURCES.resolve(bug.file + ".java"));
    assertThat(text.split(java.util.regex.Pattern.quote(bug.correct), -1)).hasSize(2);
    Path source = Files.writeString(
        folder.resolve(Path.of(bug.file + ".java").getFileName()),
        text.replace(bug.correct, bug.wrong));
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String libraries = ClassLocation.of(RaftCore.class)
        + java.io.File.pathSeparator
        + ClassLocation.of(Nullable.class);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    int exit = javac.run(
        out,
        out,
        "-nowarn",
        "-proc:none",
        "-implicit:none",
        "-cp",
        libraries,
        "-d",
        classes.toString(),
        source.toString());
    assertThat(exit).as(output.toString(StandardCharsets.UTF_8)).isZero();
    return classes;
  }

  /**
   * Returns a new class loader for the library and the model checker. Classes in the given folders
   * come first.
   */
  private static URLClassLoader loader(Path... before) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path folder : before) {
      urls.add(folder.toUri().toURL());
    }
    urls.add(ClassLocation.of(RaftCore.class).toUri().toURL());
    urls.add(ClassLocation.of(Simulation.class).toUri().toURL());
    urls.add(ClassLocation.of(ModelCheckMain.class).toUri().toURL());
    // Any other parent would find the unchanged modules first.
    URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), null);
    loader.setDefaultAssertionStatus(true);
    return loader;
  }

  private static Run run(ClassLoader loader, Class<?> main, String... arguments)
      throws ReflectiveOperationException {
    Method method = loader
        .loadClass(main.getName())
        .getDeclaredMethod("run", List.class, PrintStream.class, PrintStream.class);
    method.setAccessible(true);
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
    int exit = (int) method.invoke(null, List.of(arguments), out, out);
    return new Run(exit, text.toString(StandardCharsets.UTF_8));
  }
}
