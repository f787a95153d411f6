// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The same figure from each of several measurements. A statistic of no figures is NaN. */
public final class Figures {
  private final double[] sorted;

  /** Ignores NaN, which stands for a figure that was not measured. */
  public Figures(double... values) {
    sorted =
        Arrays.stream(values).filter(value -> !Double.isNaN(value)).sorted().toArray();
  }

  public static <T> Figures of(List<T> measurements, ToDoubleFunction<T> figure) {
    return new Figures(measurements.stream().mapToDouble(figure).toArray());
  }

  public int count() {
    return sorted.length;
  }

  public double median() {
    return count() == 0 ? Double.NaN : (sorted[(count() - 1) / 2] + sorted[count() / 2]) / 2;
  }

  /** Returns the figure at this share of the sorted ones. 0 gives the least, and 1 the greatest. */
  public double quantile(double share) {
    return count() == 0 ? Double.NaN : sorted[(int) Math.min(count() - 1, count() * share)];
  }

  public double min() {
    return quantile(0);
  }

  public double max() {
    return quantile(1);
  }

  public double sum() {
    return Arrays.stream(sorted).sum();
  }

  /** Returns the median and the range, like {@code 1.25 (1.10..1.31)}. */
  public String withRange() {
    return count() == 0
        ? ""
        : String.format(Locale.ROOT, "%.2f (%.2f..%.2f)", median(), min(), max());
  }

  /** Returns the median and the range in words. */
  public String summary(String unit) {
    return String.format(
        Locale.ROOT,
        "median %,.0f %s, from %,.0f to %,.0f %s in %d rounds",
        median(),
        unit,
        min(),
        max(),
        unit,
        count());
  }
}
