// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.testing.scenario.Scenario;
import io.quorate.testing.scenario.ScenarioResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays all scenarios of this project, with and without {@code --late}, and with the election by
 * turns that real servers use.
 */
final class ScenarioTest {
  private static final Path SCENARIOS = Path.of("../../raft-core/src/test/resources/scenarios");

  @TestFactory
  List<DynamicContainer> scenarios() throws IOException {
    try (Stream<Path> topics = Files.list(SCENARIOS)) {
      return topics.filter(Files::isDirectory).sorted().map(ScenarioTest::topic).toList();
    }
  }

  private static DynamicContainer topic(Path folder) {
    return dynamicContainer(
        folder.getFileName().toString(), files(folder).flatMap(ScenarioTest::tests));
  }

  private static Stream<Path> files(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".raft")).sorted().toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<DynamicTest> tests(Path file) {
    String name = file.getFileName().toString();
    return Stream.of(
        dynamicTest(name, file.toUri(), () -> play(file, line -> line, false)),
        dynamicTest(name + " --late", file.toUri(), () -> play(file, line -> line, true)),
        dynamicTest(
            name + " by turns", file.toUri(), () -> play(file, ScenarioTest::byTurns, false)));
  }

  /** Turns on the turns of a cluster that does not choose. */
  private static String byTurns(String line) {
    return line.startsWith("cluster ") && !line.contains(" turns=")
        ? line.replaceFirst("(#.*)?$", " turns=on")
        : line;
  }

  private static void play(Path file, UnaryOperator<String> edit, boolean late) throws Exception {
    ScenarioResult result =
        Scenario.parse(Files.readAllLines(file).stream().map(edit).toList()).play(late);
    if (result instanceof ScenarioResult.Failed failed) {
      throw new AssertionError(file + ":" + failed.line() + ": " + failed.reason() + "\n  "
          + String.join("\n  ", failed.states()));
    }
  }
}
