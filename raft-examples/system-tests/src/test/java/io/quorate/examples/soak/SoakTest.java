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
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the soak test for up to a minute with each load, or for the number of minutes in
 * {@code -Dsoak.minutes}. From 20 minutes on, disks and heaps must also be level in the second
 * half. {@code -Dsoak.seed} draws other loads and faults.
 *
 * <p>The logs must reach their steady size in the first half, so a machine that is too busy for
 * that fails the test. The report's longest time without a write is not a failover time, because
 * the writers can wait for a new group.
 *
 * <p>In {@code soaksBusyGroups}, all groups are busy and one disk after the other is filled, which
 * needs root.
 */
@Tag("thorough")
class SoakTest {
  private static final Path DIRECTORY =
      Path.of(System.getProperty("basedir", "."), "target", "soak");

  @Test
  @DisplayName("200 changing groups lose nothing, need no operator, and fit into disks and heaps")
  void soaks() throws IOException, InterruptedException {
    soak(Load.SKEWED, Duration.ofMinutes(1));
  }

  @Test
  @DisplayName("200 busy groups lose nothing and need no operator after kills and full disks")
  void soaksBusyGroups() throws IOException, InterruptedException {
    soak(Load.BUSY, Duration.ofSeconds(30));
  }

  private static void soak(Load load, Duration sample) throws IOException, InterruptedException {
    Path directory = DIRECTORY.resolve(load.name().toLowerCase(Locale.ROOT));
    String minutes = System.getProperty("soak.minutes");
    Duration duration = minutes == null ? sample : Duration.ofMinutes(Long.parseLong(minutes));
    long seed = Long.parseLong(System.getProperty("soak.seed", "1"));
    assertThat(duration).as("soak.minutes").isPositive();
    if (Files.exists(directory)) {
      Directories.delete(directory);
    }
    Files.createDirectories(directory);

    try (PrintStream diary = new PrintStream(directory.resolve("diary.log").toFile())) {
      Report report = new Report(diary);
      try (Machine first = new Machine("n1", directory, report);
          Machine second = new Machine("n2", directory, report);
          Machine witness = new Machine(SoakMain.WITNESS, directory, report)) {
        System.out.println(
            first.hasOwnFileSystem()
                ? "each disk is a file system of 1 GiB"
                : "each disk is a directory whose files must stay below 1 GiB, and is never filled");
        new Soak(List.of(first, second, witness), load, seed, report, System.out).run(duration);
      }
      report.print(System.out);
      assertThat(report.problems()).as("problems; the logs are in " + directory).isEmpty();
    }
    Directories.delete(directory);
  }
}
