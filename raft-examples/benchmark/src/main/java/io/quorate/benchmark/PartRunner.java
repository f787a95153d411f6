// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.Candidate;
import io.quorate.benchmark.cluster.CatchUp;
import io.quorate.benchmark.cluster.Cluster;
import io.quorate.benchmark.cluster.Failover;
import io.quorate.benchmark.cluster.Slice;
import io.quorate.benchmark.database.LargeState;
import io.quorate.benchmark.engine.Figures;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.results.Metric;
import io.quorate.benchmark.results.Results;
import io.quorate.benchmark.results.RoundSelection;
import io.quorate.benchmark.results.Sample;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts the candidates of one part, warms them up, and lets them take turns. */
final class PartRunner {
  /** Number of failures in a row after which a peer gets no further turn. */
  private static final int MAX_FAILURES = 3;

  private final Part part;
  private final Options options;
  private final PrintWriter progress;
  private final List<Candidate> candidates;
  private final List<String> notes = new ArrayList<>();
  private final Clusters clusters;
  private final Map<Candidate, Integer> failures = new HashMap<>();
  private final List<RoundSelection> selections = new ArrayList<>();

  /** The receiver of all results of the part so far. */
  interface Checkpoint {
    void save(Results results) throws IOException;
  }

  private interface Turn {
    Map<Metric, Double> measure(Cluster cluster, Load load)
        throws IOException, InterruptedException;
  }

  PartRunner(Part part, Options options, Clusters clusters, PrintWriter progress) {
    this.part = part;
    this.options = options;
    this.clusters = clusters;
    this.progress = progress;
    this.candidates = options.candidates(part);
  }

  Results run(Checkpoint checkpoint) throws IOException, InterruptedException {
    clusters.keepOnly(candidates);
    Turn turn = newTurn();
    for (Candidate candidate : candidates) {
      try {
        warmUp(candidate);
      } catch (IOException | RuntimeException e) {
        onFailure(candidate, e);
      }
    }
    for (Stage stage : options.stages(part)) {
      List<Load> loads = part.loads(stage, options, baselineRate());
      if (stage != Stage.MAIN && stage != Stage.BACKUP && !options.warmUp(part).isZero()) {
        // The warm-up has not run these loads.
        var _ = measureRound(turn, loads.get(0), 0);
      }
      measure(turn, loads, checkpoint);
    }
    return results();
  }

  private Turn newTurn() throws IOException {
    if (part == Part.CATCH_UP) {
      LargeState state = LargeState.fill(clusters.directory(), options.mebibytes());
      return (cluster, load) -> CatchUp.measure(cluster, state, load);
    }
    Duration slice = options.slice(part);
    return part == Part.FAILOVER
        ? (cluster, load) -> new Failover(cluster, slice).measure(load)
        : new Slice(slice)::measure;
  }

  private void warmUp(Candidate candidate) throws IOException, InterruptedException {
    Duration limit = clusters.isRunning(candidate) ? options.rewarm(part) : options.warmUp(part);
    Cluster cluster = clusters.get(candidate);
    cluster.beginTurn();
    note("warm-up of " + candidate.name() + ": "
        + WarmUp.run(cluster, part.warmUpLoads(options), limit));
    cluster.endTurn();
  }

  /** Measures one turn. A peer that has failed begins it with a new cluster. */
  private Map<Metric, Double> take(Turn turn, Candidate candidate, Load load)
      throws IOException, InterruptedException {
    if (failures.getOrDefault(candidate, 0) < MAX_FAILURES) {
      try {
        if (!clusters.isRunning(candidate)) {
          warmUp(candidate);
        }
        Map<Metric, Double> figures = turn.measure(clusters.get(candidate), load);
        failures.remove(candidate);
        return figures;
      } catch (IOException | RuntimeException e) {
        onFailure(candidate, e);
      }
    }
    return Map.of(Metric.FAILED, 1.0);
  }

  /** Ends the cluster of a peer, or the whole run if Quorate has failed. */
  private void onFailure(Candidate candidate, Exception failure) throws IOException {
    clusters.requireOpen(); // Ctrl-C kills the servers too, and is no failure of theirs.
    String reason = candidate.name() + " FAILED: " + failure;
    if (candidate.library() == Library.QUORATE) {
      throw new IOException(reason, failure);
    }
    note(reason);
    failures.merge(candidate, 1, Integer::sum);
    clusters.kill(candidate);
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

  /** Spreads the rounds of each load over the whole time, so that no bad minute decides a load. */
  private void measure(Turn turn, List<Load> loads, Checkpoint checkpoint)
      throws IOException, InterruptedException {
    List<RoundSelection> stage =
        loads.stream().map(load -> options.newSelection(part)).toList();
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
              true,
              take(turn, candidate, load)));
    }
    return candidates.stream().filter(turns::contains).map(samples::get).toList();
  }

  private void note(String text) {
    notes.add(part + ": " + text);
    progress.println(part + ": " + text);
  }
}
