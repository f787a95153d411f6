// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.Map;

/**
 * The figures of one candidate in one round.
 *
 * @param isKept whether the round counts
 */
public record Sample(
    String part,
    String load,
    int round,
    String candidate,

    boolean isKept,
    Map<Metric, Double> figures) {
  /** The name of the candidate that equals the first one. */
  public static final String CONTROL = "control";

  /** Returns a figure, or NaN if it was not measured. */
  public double get(Metric metric) {
    return figures.getOrDefault(metric, Double.NaN);
  }

  Sample discarded() {
    return new Sample(part, load, round, candidate, false, figures);
  }
}
