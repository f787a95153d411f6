// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import static java.util.Objects.requireNonNull;

import io.quorate.benchmark.cluster.Candidate;
import io.quorate.benchmark.cluster.CatchUp;
import io.quorate.benchmark.cluster.Cluster;
import io.quorate.benchmark.cluster.Failover;
import io.quorate.benchmark.cluster.Launcher;
import io.quorate.benchmark.cluster.PerfStat;
import io.quorate.benchmark.cluster.Slice;
import io.quorate.benchmark.database.LargeState;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.results.Metric;
import io.quorate.benchmark.results.Report;
import io.quorate.benchmark.results.Results;
import io.quorate.benchmark.results.RoundSelection;
import io.quorate.benchmark.results.Sample;
import io.quorate.examples.bench.engine.Figures;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts the candidates of one part, warms them up, and lets them take turns. */
final class PartRunner {
  private final Part part;
  private final Options options;
  private final PrintWriter progress;
  private final List<Candidate> candidates;
  private final List<String> notes = new ArrayList<>();
  private final Map<Candidate, Cluster> clusters = new HashMap<>();
  private final List<RoundSelection> selections = new ArrayList<>();

  /** The receiver of all results of the part so far. */
  interface Checkpoint {
    void save(Results results) throws IOException;
  }

  private interface Turn {
    Map<Metric, Double> measure(Candidate candidate, Load load)
        throws IOException, InterruptedException;
  }

  PartRunner(Part part, Options options, PrintWriter progress) {
    this.part = part;
    this.options = options;
    this.progress = progress;
    this.candidates = options.candidates(part);
  }

  Results run(Checkpoint checkpoint) throws IOException, InterruptedException {
    try (Launcher launcher = new Launcher(options.directory(), options.jvmOptions())) {
      Turn turn = start(launcher);
      for (Stage stage : options.stages(part)) {
        List<Load> loads = part.loads(stage, options, baselineRate());
        if (stage != Stage.MAIN
            && stage != Stage.BACKUP
            && !options.warmUp(part).isZero()) {
          // The warm-up has not run these loads.
          var unused = measureRound(turn, loads.get(0), 0);
        }
        measure(turn, loads, checkpoint);
      }
      for (Cluster cluster : clusters.values()) {
        cluster.stop();
      }
      return results();
    }
  }

  private Turn start(Launcher launcher) throws IOException, InterruptedException {
    if (part == Part.START) {
      return (candidate, load) -> Slice.measureStart(candidate, launcher, load);
    }
    if (part == Part.CATCH_UP) {
      LargeState state = LargeState.fill(launcher.directory(), options.mebibytes());
      startClusters(launcher);
      return (candidate, load) -> CatchUp.measure(cluster(candidate), state, load);
    }
    Slice slice = new Slice(sliceKind(), options.slice(part));
    startClusters(launcher);
    return part == Part.FAILOVER
        ? (candidate, load) -> new Failover(cluster(candidate), slice.duration()).measure(load)
        : (candidate, load) -> slice.measure(cluster(candidate), load);
  }

  private Cluster cluster(Candidate candidate) {
    return requireNonNull(clusters.get(candidate));
  }

  private void startClusters(Launcher launcher) throws IOException, InterruptedException {
    for (Candidate candidate : candidates) {
      Cluster cluster = new Cluster(candidate, launcher);
      clusters.put(candidate, cluster);
      String warmUp = WarmUp.run(cluster, part.warmUpLoads(options), options.warmUp(part));
      note("warm-up of " + candidate.name() + ": " + warmUp);
      cluster.endTurn();
    }
  }

  /** Returns the median rate of the first load: of the other build, or of the first candidate. */
  private int baselineRate() {
    Candidate baseline = candidates.stream()
        .filter(candidate -> !candidate.build().isEmpty())
        .findFirst()
        .orElse(candidates.get(0));
    List<Sample> samples = selections.stream()
        .limit(1)
        .flatMap(selection -> selection.samples().stream())
        .filter(sample -> sample.isKept() && sample.candidate().equals(baseline.name()))
        .toList();
    return (int) Figures.of(samples, sample -> sample.get(Metric.RATE)).median();
  }

  private Results results() {
    return new Results(
        notes, selections.stream().flatMap(each -> each.samples().stream()).toList());
  }

  private Slice.Kind sliceKind() {
    if (part.layout() != Report.Layout.COUNTS) {
      return Slice.Kind.TIMES;
    }
    note("wake-ups are the servers' voluntary context switches in /proc, also those for the disk");
    if (PerfStat.isAvailable()) {
      note("system calls and sched_waking are the servers' tracepoints in perf stat");
      return Slice.Kind.COUNTS_WITH_PERF;
    }
    note("system calls are NOT COUNTED, because perf is missing or may not read tracepoints");
    return Slice.Kind.COUNTS;
  }

  /** Spreads the rounds of each load over the whole time, so that no bad minute decides a load. */
  private void measure(Turn turn, List<Load> loads, Checkpoint checkpoint)
      throws IOException, InterruptedException {
    List<RoundSelection> stage =
        loads.stream().map(load -> options.newSelection()).toList();
    selections.addAll(stage);
    for (int round = 1; stage.stream().anyMatch(RoundSelection::needsRound); round++) {
      progress.println(part + ": round " + round);
      for (int i = 0; i < loads.size(); i++) {
        if (stage.get(i).needsRound()) {
          stage.get(i).add(measureRound(turn, loads.get(i), round));
          checkpoint.save(results());
        }
      }
    }
  }

  /** Shuffles the turns, so that no candidate always follows the same other one. */
  private List<Sample> measureRound(Turn turn, Load load, int round)
      throws IOException, InterruptedException {
    List<Candidate> turns = new ArrayList<>(candidates);
    turns.removeIf(candidate -> load.kind() == Load.Kind.BACKUP && !candidate.measuresQuorate());
    Collections.shuffle(turns);
    Map<Candidate, Sample> samples = new HashMap<>();
    for (Candidate candidate : turns) {
      samples.put(
          candidate,
          new Sample(
              part.toString(),
              load.title(),
              round,
              candidate.name(),
              candidate.baseline(),
              candidate.library() != Library.QUORATE,
              true,
              turn.measure(candidate, load)));
    }
    return candidates.stream().filter(turns::contains).map(samples::get).toList();
  }

  private void note(String text) {
    notes.add(part + ": " + text);
    progress.println(part + ": " + text);
  }
}
