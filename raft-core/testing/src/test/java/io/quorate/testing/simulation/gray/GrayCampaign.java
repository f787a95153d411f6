// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.testing.simulation.gray.Verdict.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays and judges plans, and counts the verdicts. */
final class GrayCampaign {
  private static final int RUNS_PER_PROGRESS_LINE = 50;

  private final Consumer<String> out;
  private final Timeline.Detail detail;
  private final Map<Enum<?>, List<Verdict>> verdicts = new LinkedHashMap<>();

  /** The failed seeds, by the kind of fault and the oracle. */
  private final Map<String, List<Long>> failures = new TreeMap<>();

  private int runs;

  GrayCampaign(Consumer<String> out, Timeline.Detail detail) {
    this.out = out;
    this.detail = detail;
  }

  void play(Trial plan) {
    Timeline timeline = new Timeline(detail);
    timeline.add(0, plan.toString());
    try {
      plan.judge(timeline).forEach((oracle, verdict) -> {
        verdicts.computeIfAbsent(oracle, _ -> new ArrayList<>()).add(verdict);
        if (verdict.result() == Result.FAILED) {
          fail(plan, oracle.name(), verdict.text());
        }
      });
    } catch (RuntimeException | AssertionError e) {
      fail(plan, "RUN", e + " at " + Stream.of(e.getStackTrace()).limit(3).toList());
    }
    timeline.lines().forEach(out);
    runs++;
    if (runs % RUNS_PER_PROGRESS_LINE == 0) {
      out.accept("played " + runs + " runs");
    }
  }

  private void fail(Trial plan, String oracle, String violation) {
    failures
        .computeIfAbsent(plan.name() + ", " + oracle, _ -> new ArrayList<>())
        .add(plan.seed());
    out.accept("FAILED " + oracle + " of seed " + plan.seed() + ": " + violation + "; " + plan);
    out.accept("  mvn -q -pl raft-core/testing -am test -Dtest=GrayCampaignTest -Dgray='"
        + plan.arguments() + " --trace'");
  }

  Map<String, List<Long>> failures() {
    return failures;
  }

  boolean hasFailed() {
    return !failures.isEmpty();
  }

  /** Returns the number of runs in which an oracle had this result. */
  long count(Enum<?> oracle, Result result) {
    return having(oracle, result).count();
  }

  private Stream<Verdict> having(Enum<?> oracle, Result result) {
    return verdicts.getOrDefault(oracle, List.of()).stream()
        .filter(verdict -> verdict.result() == result);
  }

  void printSummary() {
    long failedRuns =
        failures.values().stream().flatMap(List::stream).distinct().count();
    out.accept(runs + " runs, " + failedRuns + " failed");
    for (Enum<?> oracle : verdicts.keySet()) {
      long failed = count(oracle, Result.FAILED);
      out.accept(String.format(
          Locale.ROOT,
          "%-16s judged %4d, failed %4d",
          oracle,
          count(oracle, Result.HELD) + failed,
          failed));
      having(oracle, Result.EXCUSED)
          .collect(Collectors.groupingBy(Verdict::text, TreeMap::new, Collectors.counting()))
          .forEach(
              (situation, count) -> out.accept("    excused " + count + " more: " + situation));
    }
    failures.forEach(
        (kind, seeds) -> out.accept(kind + ": " + seeds.size() + " failed, seeds " + seeds));
  }
}
