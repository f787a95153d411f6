// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Counts the operations and faults of a campaign, and collects its problems. Thread-safe. */
public final class Report {
  /** Time without an acknowledged write that gets a line in the diary, beside the faults. */
  private static final long NOTED_GAP_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final long start = System.nanoTime();
  private final PrintStream diary;
  private final Map<String, Map<Outcome, Integer>> operations = new TreeMap<>();
  private final Map<String, Integer> faults = new TreeMap<>();
  private final Map<String, Integer> forced = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private long lastWrite;
  private long longestGap;

  /** Starts an empty report. The diary gets a line for each fault and each note. */
  public Report(PrintStream diary) {
    this.diary = diary;
  }

  /** Counts an operation. */
  public synchronized void operation(String kind, Outcome outcome) {
    operations
        .computeIfAbsent(kind, key -> new EnumMap<>(Outcome.class))
        .merge(outcome, 1, Integer::sum);
  }

  /** Reports a problem if more than one request in a hundred has failed. */
  synchronized void requireSuccess() {
    long failed = 0;
    long all = 0;
    for (Map.Entry<String, Map<Outcome, Integer>> counts : operations.entrySet()) {
      if (!counts.getKey().equals("throw")) {
        int succeeded = counts.getValue().getOrDefault(Outcome.OK, 0);
        int sum =
            counts.getValue().values().stream().mapToInt(Integer::intValue).sum();
        failed += sum - succeeded;
        all += sum;
      }
    }
    if (100 * failed > all) {
      problem(failed + " of " + all + " requests have failed");
    }
  }

  /** Starts the measurement of the longest time without an acknowledged write. */
  public synchronized void writesBegin() {
    lastWrite = System.nanoTime();
  }

  public synchronized void writeAcknowledged() {
    long now = System.nanoTime();
    if (now - lastWrite >= NOTED_GAP_NANOS) {
      note("the first acknowledged write for " + (now - lastWrite) / 1_000_000 + " ms");
    }
    longestGap = Math.max(longestGap, now - lastWrite);
    lastWrite = now;
  }

  /** Counts a fault and writes it to the diary. */
  public synchronized void fault(String kind, Object target) {
    faults.merge(kind, 1, Integer::sum);
    note(kind + ": " + target);
  }

  /** Counts a process in which one of the {@link ForcedHeuristics} has delayed something. */
  synchronized void forced(String heuristic) {
    forced.merge(heuristic, 1, Integer::sum);
  }

  synchronized List<String> forcedHeuristics() {
    return List.copyOf(forced.keySet());
  }

  /** Adds a problem, which ends the campaign after the present run. */
  public synchronized void problem(String text) {
    problems.add(text);
    note("PROBLEM: " + text);
  }

  /** Writes a line to the diary. */
  public synchronized void note(String text) {
    diary.printf("%.3f %s%n", (System.nanoTime() - start) / 1e9, text);
  }

  public synchronized List<String> problems() {
    return List.copyOf(problems);
  }

  /** Returns one line about the state of the campaign. */
  public synchronized String progress() {
    int all = operations.values().stream()
        .flatMap(counts -> counts.values().stream())
        .mapToInt(Integer::intValue)
        .sum();
    int broken = faults.values().stream().mapToInt(Integer::intValue).sum();
    return all + " operations, " + broken + " faults, " + problems.size() + " problems";
  }

  /** Prints operations and faults by kind. */
  public synchronized void print(PrintStream out) {
    out.printf("%-12s %9s %9s %9s%n", "operation", "ok", "refused", "unknown");
    operations.forEach((kind, counts) -> {
      out.printf("%-12s", kind);
      for (Outcome outcome : Outcome.values()) {
        out.printf(" %9d", counts.getOrDefault(outcome, 0));
      }
      out.println();
    });
    out.println();
    faults.forEach((kind, count) -> out.printf("%-32s %5d%n", kind, count));
    out.println();
    forced.forEach((name, count) -> out.printf("forced %s: in %d processes%n", name, count));
    out.printf("longest time without an acknowledged write: %.1f s%n", longestGap / 1e9);
    problems.forEach(problem -> out.println("PROBLEM: " + problem));
  }
}
