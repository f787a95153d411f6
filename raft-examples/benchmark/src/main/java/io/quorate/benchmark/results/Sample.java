// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.Map;

/**
 * The figures of one candidate in one round.
 *
 * @param baseline candidate to which the ratios of this one refer, or an empty text
 * @param isPeer whether the library is not Quorate
 * @param isKept whether the round counts
 */
public record Sample(
    String part,
    String load,
    int round,
    String candidate,
    String baseline,
    boolean isPeer,
    boolean isKept,
    Map<Metric, Double> figures) {
  /** The name of the candidate that equals its baseline. */
  public static final String CONTROL = "control";

  /** Returns a figure, or NaN if it was not measured. */
  public double get(Metric metric) {
    return figures.getOrDefault(metric, Double.NaN);
  }

  Sample discarded() {
    return new Sample(part, load, round, candidate, baseline, isPeer, false, figures);
  }
}
