// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.RaftNode;
import io.quorate.benchmark.engine.LoadLoop;
import io.quorate.benchmark.results.Metric;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rate of group 0 during a whole round of its leader's log cleaner, and while no server cleans.
 * The other groups are idle, so the round lasts from the first copy of their entries to the last.
 */
final class CleanerRound {
  /** Size of each idle log. A round copies about 70 MB, whatever the earlier loads have written. */
  static final int IDLE_ENTRIES = 2500;

  private static final Duration STEP = Duration.ofMillis(50);
  private static final Duration LEAD_IN = Duration.ofMillis(250);
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** Number of steps without a copy that separate two rounds. */
  private static final int GAP_STEPS = 20;

  /** A short part of the measurement. */
  record Step(long commands, long nanos, boolean hasLeaderCopied, boolean hasAnyCopied) {}

  private CleanerRound() {}

  /** Fills or compacts the log of each group on this server to {@link #IDLE_ENTRIES}. */
  static void levelLogs(List<RaftNode<Bytes, Bytes>> nodes, Load load) {
    Bytes command = Bytes.wrap(new byte[load.commandBytes()]);
    for (RaftNode<Bytes, Bytes> node : nodes) {
      if (node.status().snapshotIndex() < node.status().lastIndex()) {
        Stream.generate(() -> node.propose(command))
            .limit(Math.max(0, IDLE_ENTRIES - node.status().lastIndex()))
            .toList()
            .forEach(CompletableFuture::join);
        node.snapshot().join();
      }
    }
  }

  static Map<Metric, Double> measure(HostSettings settings, RaftNode<Bytes, Bytes> node, Load load)
      throws IOException, InterruptedException {
    List<LogTail> logs = new ArrayList<>();
    for (int server = 0; server < Scenario.SERVERS; server++) {
      logs.add(new LogTail(settings.directory(server).resolve("log")));
    }
    Supplier<LoadLoop> loops = () -> LoadLoop.closed(
        command -> node.propose(Bytes.wrap(command)), load.amount(), load.commandBytes());
    List<Step> steps = new ArrayList<>();
    long failed = run(loops.get(), logs, steps, () -> !round(steps).isEmpty());
    List<Step> round = List.copyOf(round(steps));
    // The rounds of the three servers can follow each other without a gap, but end in a pause.
    while (calm(steps).size() < GAP_STEPS) {
      Thread.sleep(STEP.multipliedBy(2 * GAP_STEPS).toMillis());
      int end = steps.size() + GAP_STEPS;
      failed += run(loops.get(), logs, steps, () -> steps.size() == end);
    }
    double calm = rate(calm(steps));
    return Map.of(
        Metric.RATE,
        calm,
        Metric.CLEANING_RATE,
        rate(round),
        Metric.CLEANING_SHARE,
        rate(round) / calm,
        Metric.CLEANING_SECONDS,
        seconds(round),
        Metric.FAILED,
        (double) failed);
  }

  /** Adds steps until there are enough, and returns the number of failed commands. */
  private static long run(
      LoadLoop loop, List<LogTail> logs, List<Step> steps, BooleanSupplier isEnough)
      throws IOException, InterruptedException {
    long commands = loop.run(LEAD_IN);
    long nanos = System.nanoTime();
    while (!isEnough.getAsBoolean()) {
      if (steps.size() > LIMIT.dividedBy(STEP)) {
        throw new IllegalStateException("the log cleaner did not work and rest in " + LIMIT);
      }
      long more = loop.run(STEP) - commands;
      List<Boolean> copies = new ArrayList<>();
      for (LogTail log : logs) {
        copies.add(log.hasNewCopies());
      }
      Step step = new Step(more, System.nanoTime() - nanos, copies.get(0), copies.contains(true));
      steps.add(step);
      commands += step.commands();
      nanos += step.nanos();
    }
    return loop.finish().failed();
  }

  /** Returns the steps in and beside which no server has copied. A single one may be a stall. */
  static List<Step> calm(List<Step> steps) {
    return IntStream.range(1, steps.size() - 1)
        .filter(i -> steps.subList(i - 1, i + 2).stream().noneMatch(Step::hasAnyCopied))
        .mapToObj(steps::get)
        .toList();
  }

  /** Returns the steps of the first round that has a gap on both sides, or none. */
  static List<Step> round(List<Step> steps) {
    int first = -1;
    int last = -1;
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).hasLeaderCopied()) {
        first = i - last > GAP_STEPS ? i : first;
        last = i;
      } else if (first >= 0 && i - last >= GAP_STEPS) {
        return steps.subList(first, last + 1);
      }
    }
    return List.of();
  }

  private static double rate(List<Step> steps) {
    return steps.stream().mapToLong(Step::commands).sum() / seconds(steps);
  }

  private static double seconds(List<Step> steps) {
    return steps.stream().mapToLong(Step::nanos).sum() / 1e9;
  }
}
