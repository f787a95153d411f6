// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.logs.BusyLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of 100 busy groups, after truncations, deleted groups and a kill during a merge. */
class BusyLogRollbackTest {
  @Test
  @DisplayName(
      "the last release reads, continues and cleans today's log, and today's code opens it again")
  void rollsBackAndForth(@TempDir(cleanup = ON_SUCCESS) Path directory) throws Exception {
    Jars release = Jars.lastRelease().withPrograms();
    Jars today = Jars.today().withPrograms();

    String atKill = run(today, directory, "0", "kill");
    List<String> indexed = names(directory, ".index");
    assertThat(indexed).hasSizeGreaterThan(10);

    assertThat(run(release, directory, atKill, "120")).isEqualTo("120");
    assertThat(names(directory, ".log")).as("cleaned segments").doesNotContain(indexed.get(0));

    assertThat(run(today, directory, "120", "140")).isEqualTo("140");
    assertThat(names(directory, ".index")).isSubsetOf(names(directory, ".log"));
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
