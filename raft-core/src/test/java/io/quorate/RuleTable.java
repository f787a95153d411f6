// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules of {@code rules.txt}, and the scenarios and tests that name each of them. */
final class RuleTable {
  /**
   * Letters of the groups in which a scenario or a test must name every rule that is not exempt.
   */
  static final String HELD = "EPRCMSTQW";

  private static final List<String> MODULES = List.of(
      "raft-core",
      "raft-core/testing",
      "raft-transport-netty",
      "raft-storage-rocksdb",
      "raft-examples",
      "raft-examples/checkers");

  private static final Pattern RULE = Pattern.compile("^([A-Z]\\d+) .*$");
  private static final Pattern EXEMPTION = Pattern.compile("^ +exempt  \\S.*$");
  private static final Pattern ID = Pattern.compile("\\b([A-Z]\\d{1,2})\\b");
  private static final Pattern SCENARIO_RULES = Pattern.compile("^#\\s*rules:(.*)$");

  private final Map<String, TreeSet<String>> named = new LinkedHashMap<>();

  /** Reads the rules and the places that name them from the sources in this directory. */
  static RuleTable of(Path root) throws IOException {
    RuleTable table = new RuleTable();
    table.readRules(root.resolve("raft-core/src/test/resources/rules.txt"));
    Path scenarios = root.resolve("raft-core/src/test/resources/scenarios");
    for (Path file : files(scenarios, ".raft")) {
      table.readScenario(file, scenarios.relativize(file).toString());
    }
    for (String module : MODULES) {
      for (Path file : files(root.resolve(module).resolve("src/test/java"), ".java")) {
        table.readTest(file);
      }
      for (Path file : files(root.resolve(module).resolve("src/main/java"), "Checks.java")) {
        table.readTest(file);
      }
    }
    return table;
  }

  private void readRules(Path file) throws IOException {
    TreeSet<String> places = new TreeSet<>();
    for (String line : Files.readAllLines(file)) {
      Matcher rule = RULE.matcher(line);
      if (rule.matches()) {
        places = new TreeSet<>();
        named.put(rule.group(1), places);
      } else if (EXEMPTION.matcher(line).matches()) {
        places.add("exempt");
      }
    }
  }

  private static List<Path> files(Path folder, String suffix) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private void readScenario(Path file, String name) throws IOException {
    for (String line : Files.readAllLines(file)) {
      Matcher rules = SCENARIO_RULES.matcher(line);
      if (rules.matches()) {
        name(rules.group(1), name);
      }
    }
  }

  /** Reads the rules in the names and comments of tests. Codes in other lines do not count. */
  private void readTest(Path file) throws IOException {
    if (file.endsWith("RuleTable.java") || file.endsWith("RuleTableTest.java")) {
      return;
    }
    String test = file.getFileName().toString().replace(".java", "");
    // The formatter puts a long name on the line after its annotation.
    String source = Files.readString(file).replaceAll("(@DisplayName|@Label)\\(\\s+", "$1(");
    for (String line : source.lines().toList()) {
      String text = line.strip();
      boolean isText = text.startsWith("*")
          || text.startsWith("/*")
          || text.startsWith("//")
          || text.startsWith("@DisplayName(")
          || text.startsWith("@Label(")
          || text.contains(".as(\"")
          || text.contains("check(\"");
      if (isText) {
        name(line, test);
      }
    }
  }

  private void name(String text, String where) {
    Matcher id = ID.matcher(text);
    while (id.find()) {
      TreeSet<String> places = named.get(id.group(1));
      if (places != null) {
        places.add(where);
      }
    }
  }

  /** Returns the number of rules. */
  int size() {
    return named.size();
  }

  /** Returns the rules that nothing names, although their groups require it. */
  List<String> holes() {
    List<String> holes = new ArrayList<>();
    named.forEach((rule, places) -> {
      if (places.isEmpty() && HELD.indexOf(rule.charAt(0)) >= 0) {
        holes.add(rule);
      }
    });
    return holes;
  }

  /** Returns one line for each rule. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    named.forEach((rule, places) -> text.append(String.format(
        "%-4s %s%n",
        rule,
        places.isEmpty()
            ? (HELD.indexOf(rule.charAt(0)) >= 0 ? "HOLE" : "-")
            : String.join(", ", places))));
    return text.toString();
  }
}
