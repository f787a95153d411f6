// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.Directories;
import io.quorate.examples.torture.Report;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the soak test for one minute, or for the number of minutes in {@code -Dsoak.minutes}. From
 * 20 minutes on, disks and heaps must also be level in the second half. {@code -Dsoak.seed} draws
 * other loads and faults.
 */
@Tag("thorough")
class SoakTest {
  private static final Path DIRECTORY =
      Path.of(System.getProperty("basedir", "."), "target", "soak");

  @Test
  @DisplayName("200 changing groups lose nothing, need no operator, and fit into disks and heaps")
  void soaks() throws IOException, InterruptedException {
    Duration duration = Duration.ofMinutes(Long.parseLong(System.getProperty("soak.minutes", "1")));
    long seed = Long.parseLong(System.getProperty("soak.seed", "1"));
    assertThat(duration).as("soak.minutes").isPositive();
    if (Files.exists(DIRECTORY)) {
      Directories.delete(DIRECTORY);
    }
    Files.createDirectories(DIRECTORY);

    try (PrintStream diary = new PrintStream(DIRECTORY.resolve("diary.log").toFile())) {
      Report report = new Report(diary);
      try (Machine first = new Machine("n1", DIRECTORY, report);
          Machine second = new Machine("n2", DIRECTORY, report);
          Machine witness = new Machine(SoakMain.WITNESS, DIRECTORY, report)) {
        System.out.println(
            first.hasOwnFileSystem()
                ? "each disk is a file system of 1 GiB"
                : "each disk is a directory whose files must stay below 1 GiB");
        new Soak(List.of(first, second, witness), seed, report, System.out).run(duration);
      }
      report.print(System.out);
      assertThat(report.problems()).as("problems; the logs are in " + DIRECTORY).isEmpty();
    }
    Directories.delete(DIRECTORY);
  }
}
