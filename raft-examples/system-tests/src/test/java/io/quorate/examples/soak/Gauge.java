// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The measurements of one resource during a test, and the decision whether it stays level. */
final class Gauge {
  private static final int QUARTERS = 4;

  private final String name;
  private final long tolerance;
  private final List<List<Long>> quarters = new ArrayList<>();

  /**
   * Creates a gauge without measurements.
   *
   * @param tolerance number of bytes by which a level resource may grow
   */
  Gauge(String name, long tolerance) {
    this.name = name;
    this.tolerance = tolerance;
    while (quarters.size() < QUARTERS) {
      quarters.add(new ArrayList<>());
    }
  }

  /**
   * Adds a measurement.
   *
   * @param progress part of the test that has passed, from 0 to 1
   */
  void add(double progress, long bytes) {
    quarters.get(Math.min(QUARTERS - 1, (int) (progress * QUARTERS))).add(bytes);
  }

  /**
   * Describes the growth in the second half, or returns nothing if the resource is level. Compares
   * the medians of the last two quarters, because single measurements swing with the load.
   */
  Optional<String> growth() {
    if (quarters.get(2).isEmpty() || quarters.get(3).isEmpty()) {
      return Optional.of(name + " was not measured in each of the last two quarters");
    }
    long growth = median(quarters.get(3)) - median(quarters.get(2));
    return growth > tolerance
        ? Optional.of(name + " has grown by " + (growth >> 20) + " MiB in a quarter of the test")
        : Optional.empty();
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().skip(values.size() / 2).findFirst().orElse(0L);
  }

  /** Returns the median and the maximum of each quarter, in MiB. */
  @Override
  public String toString() {
    StringBuilder line = new StringBuilder(String.format("%-20s", name));
    for (List<Long> quarter : quarters) {
      long most = quarter.stream().max(Long::compare).orElse(0L);
      line.append(String.format(" %5d /%5d", median(quarter) >> 20, most >> 20));
    }
    return line.toString();
  }
}
