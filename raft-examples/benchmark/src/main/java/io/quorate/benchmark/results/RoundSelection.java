// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decides which rounds of one load count. A round has one slice of each candidate, and is kept or
 * discarded as a whole. The decision never looks at the performance of a candidate.
 */
public final class RoundSelection {
  /** A round is disturbed if the hypervisor and other programs took more cores from a slice. */
  public static final double CALM_CORES = 0.2;

  private final int wanted;
  private final int repeats;
  private final List<List<Sample>> rounds = new ArrayList<>();

  /**
   * Creates a selection without rounds.
   *
   * @param wanted number of rounds that count
   * @param repeats greatest number of further rounds
   */
  public RoundSelection(int wanted, int repeats) {
    this.wanted = wanted;
    this.repeats = repeats;
  }

  public void add(List<Sample> round) {
    rounds.add(round);
  }

  public boolean needsRound() {
    long calm = rounds.stream().filter(round -> !isDisturbed(round)).count();
    return calm < wanted && rounds.size() < wanted + repeats;
  }

  /** Returns the samples of all rounds. Only those of the calmest rounds are kept. */
  public List<Sample> samples() {
    List<List<Sample>> calmest = rounds.stream()
        .sorted(Comparator.comparingDouble(RoundSelection::disturbance))
        .limit(wanted)
        .toList();
    return rounds.stream()
        .flatMap(
            round -> round.stream().map(each -> calmest.contains(round) ? each : each.discarded()))
        .toList();
  }

  static boolean isDisturbed(List<Sample> round) {
    return disturbance(round) > CALM_CORES;
  }

  private static double disturbance(List<Sample> round) {
    return round.stream()
        .mapToDouble(sample -> sample.get(Metric.STOLEN_CORES) + sample.get(Metric.FOREIGN_CORES))
        .filter(cores -> !Double.isNaN(cores)) // A failed turn has no figures.
        .max()
        .orElse(0);
  }
}
