// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** One figure from each of several slices. A statistic of no figures is NaN. */
final class Figures {
  private final double[] sorted;

  /** Ignores NaN, which stands for a figure that was not measured. */
  Figures(double... values) {
    sorted =
        Arrays.stream(values).filter(value -> !Double.isNaN(value)).sorted().toArray();
  }

  static Figures of(List<Sample> samples, Metric metric) {
    return new Figures(
        samples.stream().mapToDouble(sample -> sample.get(metric)).toArray());
  }

  double median() {
    int count = sorted.length;
    return count == 0 ? Double.NaN : (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
  }

  double min() {
    return Arrays.stream(sorted).min().orElse(Double.NaN);
  }

  double max() {
    return Arrays.stream(sorted).max().orElse(Double.NaN);
  }

  double sum() {
    return Arrays.stream(sorted).sum();
  }

  /** Returns the median and the range, like {@code 1.25 (1.10..1.31)}. */
  String withRange() {
    return sorted.length == 0
        ? ""
        : String.format(Locale.ROOT, "%.2f (%.2f..%.2f)", median(), min(), max());
  }
}
