// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.examples.Directories;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Tests one cluster after the other for five minutes each, until the time is over or a run has a
 * problem. Each run has its own seed, so that a run with a problem can be repeated alone.
 */
final class Campaign {
  private static final long RUN_SECONDS = 300;

  /**
   * The options of a campaign.
   *
   * @param minutes duration of the campaign. The default is one minute.
   * @param seed seed of the first run. The default is 1.
   * @param leaderKills whether the only faults are kills of the leader. Then nearly all requests
   *     must succeed.
   * @param localReads whether clients read the local state of servers. The linearizability checker
   *     must then find a violation.
   */
  record Options(double minutes, long seed, boolean leaderKills, boolean localReads) {
    static Options parse(List<String> arguments) {
      double minutes = 1;
      long seed = 1;
      boolean leaderKills = false;
      boolean localReads = false;
      ArrayDeque<String> left = new ArrayDeque<>(arguments);
      while (!left.isEmpty()) {
        String option = left.remove();
        switch (option) {
          case "--minutes" -> minutes = Double.parseDouble(left.remove());
          case "--seed" -> seed = Long.parseLong(left.remove());
          case "--leader-kills" -> leaderKills = true;
          case "--local-reads" -> localReads = true;
          default -> throw new IllegalArgumentException("unknown option " + option);
        }
      }
      return new Options(minutes, seed, leaderKills, localReads);
    }
  }

  private Campaign() {}

  /**
   * Runs a campaign and prints its report.
   *
   * @param directory directory for the histories, and for the data and logs of the servers. Only
   *     the files of a run with a problem remain.
   * @return the problems, or an empty list
   */
  static List<String> run(List<String> arguments, Path directory, PrintStream out)
      throws IOException, InterruptedException {
    Options options = Options.parse(arguments);
    Files.createDirectories(directory);
    long left = Math.round(options.minutes * 60);
    long seed = options.seed;
    try (PrintStream diary = new PrintStream(directory.resolve("diary.log").toFile())) {
      Report report = new Report(diary);
      for (; left > 0 && report.problems().isEmpty(); left -= RUN_SECONDS, seed++) {
        Path data = directory.resolve("seed-" + seed);
        if (Files.exists(data)) {
          Directories.delete(data);
        }
        new Run(data, options, seed, report, out).run(Math.min(left, RUN_SECONDS));
        if (report.problems().isEmpty()) {
          Directories.delete(data);
        } else {
          out.println("The histories, and the data and logs of the servers, are in "
              + data.toAbsolutePath());
          out.println("Repeat this run with --seed " + seed + " --minutes "
              + Math.min(left, RUN_SECONDS) / 60.0
              + (options.leaderKills ? " --leader-kills" : "")
              + (options.localReads ? " --local-reads" : ""));
        }
      }
      report.print(out);
      out.println(report.problems().isEmpty() ? "verdict: no violation" : "verdict: VIOLATED");
      return report.problems();
    }
  }
}
