// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.Candidate;
import io.quorate.benchmark.cluster.Cluster;
import io.quorate.benchmark.cluster.Launcher;
import io.quorate.benchmark.cluster.PerfStat;
import io.quorate.benchmark.cluster.Slice;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.results.Report;
import io.quorate.benchmark.results.Results;
import io.quorate.benchmark.results.RoundSelection;
import io.quorate.benchmark.results.Sample;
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
  private final List<Load> loads;
  private final List<String> notes = new ArrayList<>();
  private final List<Cluster> clusters = new ArrayList<>();

  PartRunner(Part part, Options options, PrintWriter progress) {
    this.part = part;
    this.options = options;
    this.progress = progress;
    this.loads = part.loads(options);
  }

  Results run() throws IOException, InterruptedException {
    Slice slice = new Slice(sliceKind(), options.slice(part));
    try (Launcher launcher = new Launcher(options.directory(), options.jvmOptions())) {
      for (Candidate candidate : options.candidates(part)) {
        Cluster cluster = new Cluster(candidate, launcher);
        clusters.add(cluster);
        String warmUp = WarmUp.run(cluster, loads, options.warmUp(part));
        note("warm-up of " + candidate.name() + ": " + warmUp);
        cluster.endTurn();
      }
      List<Sample> samples = measure(slice);
      for (Cluster cluster : clusters) {
        cluster.stop();
      }
      return new Results(notes, samples);
    }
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
  private List<Sample> measure(Slice slice) throws IOException, InterruptedException {
    List<RoundSelection> selections =
        loads.stream().map(load -> options.newSelection()).toList();
    for (int round = 1; selections.stream().anyMatch(RoundSelection::needsRound); round++) {
      progress.println(part + ": round " + round);
      for (int i = 0; i < loads.size(); i++) {
        if (selections.get(i).needsRound()) {
          selections.get(i).add(measureRound(slice, loads.get(i), round));
        }
      }
    }
    return selections.stream()
        .flatMap(selection -> selection.samples().stream())
        .toList();
  }

  /** Shuffles the turns, so that no candidate always follows the same other one. */
  private List<Sample> measureRound(Slice slice, Load load, int round)
      throws IOException, InterruptedException {
    List<Cluster> turns = new ArrayList<>(clusters);
    Collections.shuffle(turns);
    Map<Cluster, Sample> samples = new HashMap<>();
    for (Cluster cluster : turns) {
      Candidate candidate = cluster.candidate();
      samples.put(
          cluster,
          new Sample(
              part.toString(),
              load.title(),
              round,
              candidate.name(),
              candidate.baseline(),
              candidate.library() != Library.QUORATE,
              true,
              slice.measure(cluster, load)));
    }
    return clusters.stream().map(samples::get).toList();
  }

  private void note(String text) {
    notes.add(part + ": " + text);
    progress.println(part + ": " + text);
  }
}
