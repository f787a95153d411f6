// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The tests of a release that today's code must fail, because they expect a wrong result. */
final class WrongExpectations {
  private static final Path DIRECTORY = Path.of("src/test/resources/wrong-expectations");

  private record Entry(String module, String test) {}

  private final List<Entry> entries = new ArrayList<>();

  WrongExpectations(List<String> lines) {
    for (String line : lines) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] words = line.strip().split("\\s+", 3);
      if (words.length < 3 || !ApiTest.MODULES.containsKey(words[0])) {
        throw new IllegalArgumentException(
            "a line in " + DIRECTORY + " needs an artifact, a test and a reason: " + line);
      }
      entries.add(new Entry(words[0], words[1]));
    }
  }

  static WrongExpectations read(ReleaseRow release) throws IOException {
    Path file = DIRECTORY.resolve(release + ".txt");
    return new WrongExpectations(Files.exists(file) ? Files.readAllLines(file) : List.of());
  }

  /** Returns why these results of a module's tests fail the guard. */
  List<String> problems(String module, List<String> passed, List<String> failed) {
    List<String> problems = new ArrayList<>();
    if (passed.isEmpty()) {
      problems.add("no test of " + module + " has passed");
    }
    failed.stream()
        .filter(test -> !entries.contains(new Entry(module, test)))
        .forEach(test -> problems.add(test + " fails"));
    entries.stream()
        .filter(entry -> entry.module.equals(module) && !failed.contains(entry.test))
        .forEach(entry -> problems.add(entry.test + " does not fail: remove it from " + DIRECTORY));
    return problems;
  }
}
