// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import io.quorate.benchmark.engine.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The samples of one part as Markdown. A figure is the median of the kept rounds. */
public final class Report {

  /** Explains the tables and the notes of all parts. */
  public static final String LEGEND = """
      - A figure is the median of the kept rounds. Parentheses hold the lowest and the highest value.
      - A ratio is the median of the ratios within each round, so it can differ from the ratio of two figures.
      - "256 B x 16" is a load of 16 commands in flight, each of 256 bytes unless it is a ledger's transfer.
      - "256 B at 1000/s" is an open loop. Its latencies count from the time at which a command was due.
      - "3 x 16 threads" is a load of 16 threads on each server, which wait for their results.
      - "control" is a second cluster equal to the first candidate. Its ratio to that one shows the noise.
      - "TLS", "lease" and "bytes" are Quorate with mutual TLS, with lease reads, and with commands that are only counted.
      - "CPU us" is the CPU time of servers and load generators for each request, in microseconds.
      - "syncs/s" counts the syncs of the three logs of Quorate together. "disk alone" shows what the disk does without a library.
      - "HIT THE LIMIT": the JIT compiler was still busy when the warm-up ended, so the candidate may look too slow. Raise --warm-up or --rewarm.
      """;

  private static final List<Metric> ROWS = List.of(
      Metric.RATE,
      Metric.P50_MILLIS,
      Metric.P99_MILLIS,
      Metric.CPU_MICROS,
      Metric.SYNC_RATE,
      Metric.CLEANING_RATE,
      Metric.CLEANING_SHARE,
      Metric.CLEANING_SECONDS,
      Metric.MEBIBYTES_PER_SECOND,
      Metric.SECONDS,
      Metric.CAPTURE_SECONDS,
      Metric.TRANSFER_SECONDS,
      Metric.RESTORE_SECONDS,
      Metric.REPLAY_SECONDS,
      Metric.CHECKPOINTS,
      Metric.LEADER_WRITTEN,
      Metric.LEADER_LOGGED,
      Metric.LEADER_DISK,
      Metric.LEADER_MEMORY,
      Metric.RECEIVER_MEMORY,
      Metric.PAUSE_SECONDS);

  private final List<Sample> samples;
  private final List<Comparison> comparisons;

  public Report(List<Sample> samples) {
    this.samples = samples;
    this.comparisons = Comparison.of(samples);
  }

  /** Returns a column for each candidate, and a row for each figure of each load. */
  public String toMarkdown() {
    return table() + "\n" + conditions();
  }

  /** Returns that table without the conditions of the machine. */
  public String table() {
    List<String> all = samples.stream().map(Sample::candidate).distinct().toList();
    String first = all.get(0);
    List<String> others = all.subList(1, all.size());
    List<String> header = new ArrayList<>(List.of("load", "figure"));
    header.addAll(all);
    others.forEach(other -> header.add(first + " / " + other));
    Table table = new Table(header);
    for (Comparison comparison : comparisons) {
      for (Metric metric : ROWS) {
        if (all.stream()
            .anyMatch(candidate -> comparison.figures(candidate, metric).count() > 0)) {
          List<String> row = new ArrayList<>(List.of(comparison.load(), metric.title()));
          all.forEach(candidate -> row.add(median(comparison, candidate, metric)));
          others.forEach(
              other -> row.add(comparison.ratios(first, other, metric).withRange()));
          table.add(row);
        }
      }
    }
    return table.toString();
  }

  private static String median(Comparison comparison, String candidate, Metric metric) {
    Figures figures = comparison.figures(candidate, metric);
    return metric == Metric.SECONDS || metric == Metric.PAUSE_SECONDS
        ? figures.withRange()
        : metric.format(figures.median());
  }

  private String conditions() {
    List<Sample> kept = samples.stream().filter(Sample::isKept).toList();
    List<List<Sample>> keptRounds = rounds(kept);
    String cores = Stream.of(
            Metric.STOLEN_CORES, Metric.FOREIGN_CORES, Metric.IDLE_CORES, Metric.COMPILER_CORES)
        .filter(metric -> metric.figures(kept).count() > 0)
        .map(metric -> metric.title() + " " + metric.figures(kept).withRange())
        .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        """
        - Rounds: %d kept, %d discarded. Kept although disturbed: %d.
        - Cores in the kept slices: %s.
        - Failed requests and turns: %.0f. Slices whose background work outlasted the wait: %.0f.
        """,
        keptRounds.size(),
        rounds(samples).size() - keptRounds.size(),
        keptRounds.stream().filter(RoundSelection::isDisturbed).count(),
        cores,
        Metric.FAILED.figures(samples).sum(),
        Metric.UNSETTLED.figures(samples).sum());
  }

  private static List<List<Sample>> rounds(List<Sample> samples) {
    return List.copyOf(Comparison.group(samples, sample -> sample.load() + "/" + sample.round())
        .values());
  }
}
