// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.logs.BusyLog;
import io.quorate.compatibility.logs.QuietLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The log of 100 busy groups, after truncations, deleted groups and a kill during a merge. */
class BusyLogRollbackTest {
  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(strings = {"preview-4", "preview-5", "preview-6", "preview-7"})
  void rollsBackToAnEarlierRelease(String name, @TempDir(cleanup = ON_SUCCESS) Path directory)
      throws Exception {
    rollsBackAndForth(ReleaseRow.named(name), directory);
  }

  @ParameterizedTest
  @MethodSource("io.quorate.compatibility.ReleaseRow#recent")
  @DisplayName("a release reads, continues and cleans today's log, and today's code opens it again")
  void rollsBackAndForth(ReleaseRow row, @TempDir(cleanup = ON_SUCCESS) Path directory)
      throws Exception {
    Jars release = Jars.of(row);
    Path classes = release.compile(BusyLog.class, directory.resolve("classes"));
    Jars today = Jars.today().with(classes);

    String atKill = run(today, directory, "0", "kill");
    List<String> indexed = names(directory, ".index");
    assertThat(indexed).hasSizeGreaterThan(10);

    assertThat(run(release.with(classes), directory, atKill, "120")).isEqualTo("120");
    assertThat(names(directory, ".log")).as("cleaned segments").doesNotContain(indexed.get(0));

    assertThat(run(today, directory, "120", "140")).isEqualTo("140");
    assertThat(names(directory, ".index")).isSubsetOf(names(directory, ".log"));
  }

  @Test
  @Tag("nightly")
  @DisplayName("preview 4 reads less than a segment in one call when it moves today's quiet groups")
  void movesQuietGroups(@TempDir(cleanup = ON_SUCCESS) Path directory) throws Exception {
    Jars release = Jars.of(ReleaseRow.named("preview-4"));
    Path classes = release.compile(QuietLog.class, directory.resolve("classes"));
    String main = QuietLog.class.getName();

    Program.run("log", Jars.today().with(classes), directory, List.of(main, "write"));
    String largest = Program.run("log", release.with(classes), directory, List.of(main, "clean"));

    assertThat(Long.parseLong(largest)).isPositive().isLessThan(QuietLog.SEGMENT_BYTES);
  }

  private static String run(Jars jars, Path directory, String from, String to) throws Exception {
    return Program.run("log", jars, directory, List.of(BusyLog.class.getName(), from, to));
  }

  /** Returns the names of the log's files with a suffix, in order and without that suffix. */
  private static List<String> names(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("log"))) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(suffix))
          .map(name -> name.substring(0, name.length() - suffix.length()))
          .sorted()
          .toList();
    }
  }
}
