// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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

/** The table of releases, which the guards read. */
class ReleasesTest {
  private static final Path PAGE = Repository.ROOT.resolve("docs/operate/upgrades.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\| `([0-9a-f]{7,})` \\|$");
  private static final Pattern FROZEN =
      Pattern.compile("(.*)/src/test/resources/formats/([^/]+)/(?!\\.DS_Store)([^/]+)");

  /** The commits by the names of the releases' folders, from the oldest to the newest. */
  private final Map<String, String> commits = new LinkedHashMap<>();

  ReleasesTest() {
    ROW.matcher(Repository.read(PAGE))
        .results()
        .forEach(row -> commits.put(row.group(1).replace(' ', '-'), row.group(2)));
  }

  @Test
  @DisplayName("only the table names a release by its commit")
  void hashes() {
    assertThat(commits).isNotEmpty();
    List<String> found = new ArrayList<>();
    Stream.of(".md", ".java", ".proto", "pom.xml")
        .flatMap(suffix -> Repository.files(suffix).stream())
        .filter(file -> !frozen(file).matches())
        .forEach(file -> {
          String text = Repository.read(file);
          String rest = file.equals(PAGE) ? ROW.matcher(text).replaceAll("") : text;
          commits.forEach((release, commit) -> {
            if (rest.contains(commit.substring(0, 7))) {
              found.add(Repository.ROOT.relativize(file) + " has the commit of " + release);
            }
          });
        });
    assertThat(found).as("files that should name the release instead").isEmpty();
  }

  @Test
  @DisplayName("each release in the table is frozen, with every file that its predecessor has")
  void frozenFiles() {
    Map<String, Set<String>> files = new TreeMap<>();
    Repository.files("").stream()
        .map(ReleasesTest::frozen)
        .filter(Matcher::matches)
        .forEach(path -> files
            .computeIfAbsent(path.group(2), release -> new TreeSet<>())
            .add(path.group(1) + ": " + path.group(3)));
    assertThat(files.keySet())
        .as("the releases that .ci/freeze-release has frozen")
        .containsExactlyInAnyOrderElementsOf(commits.keySet());

    // Only preview 3 has written this JSON, and the releases up to preview 9 have copies of it.
    files.values().forEach(names -> names.removeIf(name -> name.endsWith(" json-jdk-25.txt")));

    // The files of the first release are samples for its conversion.
    List<String> releases = List.copyOf(commits.keySet());
    for (int i = 2; i < releases.size(); i++) {
      assertThat(files.get(releases.get(i)))
          .as("the files of %s", releases.get(i))
          .containsAll(files.get(releases.get(i - 1)));
    }
  }

  private static Matcher frozen(Path file) {
    return FROZEN.matcher(
        Repository.ROOT.relativize(file).toString().replace(File.separatorChar, '/'));
  }
}
