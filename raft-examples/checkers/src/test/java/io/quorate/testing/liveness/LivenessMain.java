// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Plays the histories of some seeds, such as {@code 1..100000}, and exits with 1 if one fails. The
 * scenarios of the failures go into {@code target/liveness}. With {@code --fail-fast} as the second
 * argument, the first failure ends the search.
 */
public final class LivenessMain {
  /** Number of failures of each kind that are shrunk, which takes hundreds of plays. */
  private static final int MAX_SHRUNK = 3;

  final Map<Excuse, Long> excused = new EnumMap<>(Excuse.class);
  final Map<Verdict.Fault, List<Long>> failed = new EnumMap<>(Verdict.Fault.class);

  /** Numbers of the histories that were served, by the election timeouts that they needed. */
  final Map<Long, Long> served = new TreeMap<>();

  private long askedAgain;

  private LivenessMain() {}

  public static void main(String[] arguments) throws IOException {
    System.exit(search(arguments).failed.isEmpty() ? 0 : 1);
  }

  static LivenessMain search(String... arguments) throws IOException {
    boolean failsFast = List.of(arguments).contains("--fail-fast");
    String[] ends = arguments[0].split("\\.\\.", 2);
    long first = Long.parseLong(ends[0]);
    long last = Long.parseLong(ends[ends.length - 1]);
    LivenessMain search = new LivenessMain();
    for (long seed = first; seed <= last && (!failsFast || search.failed.isEmpty()); seed++) {
      search.play(seed);
      if (seed == last || (seed - first + 1) % 100_000 == 0) {
        search.printSummary(seed - first + 1);
      }
    }
    return search;
  }

  private void play(long seed) throws IOException {
    RandomHistory drawn = new RandomHistory(seed);
    Verdict verdict = drawn.play();
    if (verdict instanceof Verdict.Served success) {
      served.merge((success.millis() + 999) / 1000, 1L, Long::sum);
      askedAgain += success.hasAskedAgain() ? 1 : 0;
    } else if (verdict instanceof Verdict.Excused excuse) {
      excused.merge(excuse.excuse(), 1L, Long::sum);
    } else if (verdict instanceof Verdict.Failed failure) {
      List<Long> seeds = failed.computeIfAbsent(failure.fault(), _ -> new ArrayList<>());
      seeds.add(seed);
      String line = "FAILED " + failure.fault() + " of seed " + seed + ":";
      if (seeds.size() <= MAX_SHRUNK) {
        Verdict.Failed shortest =
            (Verdict.Failed) drawn.history().shrink(failure.fault()).play();
        Path file = Files.createDirectories(Path.of("target", "liveness"))
            .resolve("seed-" + seed + ".raft");
        line += " see " + Files.write(file, shortest.scenario());
      }
      System.out.println(line);
    }
  }

  private void printSummary(long histories) {
    long excuses = excused.values().stream().mapToLong(Long::longValue).sum();
    int failures = failed.values().stream().mapToInt(List::size).sum();
    System.out.println(histories + " histories, " + (histories - excuses) + " owed a leader, "
        + failures + " failed; excused: " + excused + "; asked again: " + askedAgain
        + "; served within timeouts: " + served);
  }
}
