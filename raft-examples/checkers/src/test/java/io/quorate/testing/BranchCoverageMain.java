// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fails if no test takes a branch of the core, unless the branch is in a list. An entry of the list
 * whose branches are taken, or whose line is gone, fails too. The profile {@code coverage} runs
 * this program at the end of {@code verify}.
 *
 * <p>An entry of the list starts with a line that contains the file, the number of missed branches
 * and the text of the source line. The reason follows in an indented line. Entries have no line
 * numbers, so that they survive edits of the file. Equal lines of a file share an entry.
 */
public final class BranchCoverageMain {
  private static final String PACKAGE = "io/quorate/core";
  private static final String LIST = "src/test/coverage/io.quorate.core.txt";
  private static final Pattern SOURCE_FILE =
      Pattern.compile("<sourcefile name=\"([^\"]+)\">(.*?)</sourcefile>", Pattern.DOTALL);
  private static final Pattern LINE =
      Pattern.compile("<line nr=\"(\\d+)\" mi=\"\\d+\" ci=\"\\d+\" mb=\"(\\d+)\" cb=\"(\\d+)\"/>");
  private static final Pattern ENTRY = Pattern.compile("(\\w+\\.java) (\\d+) (.+)");

  private BranchCoverageMain() {}

  /** Expects two arguments: the directory of raft-core, and JaCoCo's report for both modules. */
  public static void main(String[] arguments) throws IOException {
    Path module = Path.of(arguments[0]);
    Map<String, Integer> listed = listed(Files.readAllLines(module.resolve(LIST)));
    Map<String, Integer> missed = new TreeMap<>();
    int[] branches = new int[2];
    String report = Files.readString(Path.of(arguments[1]));
    for (Path directory : packages(module.resolve("src/main/java"))) {
      count(directory, ofPackage(report, directory), missed, branches);
    }
    compare(missed, listed, branches[0], branches[1]);
  }

  /** Returns the directories of the core's package and of all its subpackages. */
  private static List<Path> packages(Path sources) throws IOException {
    try (Stream<Path> all = Files.walk(sources.resolve(PACKAGE))) {
      return all.filter(Files::isDirectory).toList();
    }
  }

  /** Adds the missed branches of one package, and the numbers of its missed and of all branches. */
  private static void count(
      Path directory, String report, Map<String, Integer> missed, int[] branches)
      throws IOException {
    Matcher file = SOURCE_FILE.matcher(report);
    while (file.find()) {
      List<String> source = Files.readAllLines(directory.resolve(file.group(1)));
      Matcher line = LINE.matcher(file.group(2));
      while (line.find()) {
        int missedHere = Integer.parseInt(line.group(2));
        branches[0] += missedHere;
        branches[1] += missedHere + Integer.parseInt(line.group(3));
        if (missedHere > 0) {
          String text = source.get(Integer.parseInt(line.group(1)) - 1).strip();
          missed.merge(file.group(1) + " " + text, missedHere, Integer::sum);
        }
      }
    }
  }

  private static String ofPackage(String report, Path directory) {
    String path = directory.toString().replace('\\', '/');
    String name = path.substring(path.lastIndexOf(PACKAGE));
    int start = report.indexOf("<package name=\"" + name + "\">");
    if (start < 0) {
      throw new IllegalStateException("the coverage report does not contain " + name);
    }
    return report.substring(start, report.indexOf("</package>", start));
  }

  private static Map<String, Integer> listed(List<String> lines) {
    Map<String, Integer> listed = new TreeMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.isBlank() || line.startsWith("#") || line.startsWith(" ")) {
        continue;
      }
      Matcher entry = ENTRY.matcher(line);
      boolean reason = i + 1 < lines.size() && lines.get(i + 1).matches(" +\\S.*");
      if (!entry.matches() || !reason) {
        throw new IllegalStateException(
            "line " + (i + 1) + " of the list must be FILE MISSED SOURCE, with a reason below");
      }
      listed.put(entry.group(1) + " " + entry.group(3), Integer.valueOf(entry.group(2)));
    }
    return listed;
  }

  private static void compare(
      Map<String, Integer> missed, Map<String, Integer> listed, int missedAll, int all) {
    List<String> problems = new ArrayList<>();
    missed.forEach((line, count) -> {
      int allowed = listed.getOrDefault(line, 0);
      if (count > allowed) {
        problems.add("needs a test (" + count + " missed, " + allowed + " listed): " + line);
      }
    });
    listed.forEach((line, allowed) -> {
      int count = missed.getOrDefault(line, 0);
      if (count < allowed) {
        problems.add("stale entry (" + count + " missed, " + allowed + " listed): " + line);
      }
    });
    System.out.println("branches of " + PACKAGE + " taken: " + (all - missedAll) + " of " + all);
    if (!problems.isEmpty()) {
      throw new IllegalStateException(
          "the missed branches differ from " + LIST + ":\n  " + String.join("\n  ", problems));
    }
  }
}
