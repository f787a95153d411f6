// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

/**
 * A range of numbers that includes both ends: {@code 5}, {@code 5..9}, {@code 5..}, {@code ..9}.
 */
public record Range(long from, long to) {
  /** All numbers from 1. */
  public static final Range SOME = new Range(1, Long.MAX_VALUE);

  /** All numbers from 0. */
  public static final Range ALL = new Range(0, Long.MAX_VALUE);

  public Range {
    if (from > to) {
      throw new IllegalArgumentException("a range from " + from + " to " + to + " is empty");
    }
  }

  /** Returns whether the range contains the number. */
  public boolean contains(long number) {
    return from <= number && number <= to;
  }

  /** Returns whether the range contains any number from {@code first} to {@code last}. */
  public boolean touches(long first, long last) {
    return from <= last && first <= to;
  }

  @Override
  public String toString() {
    if (from == to) {
      return Long.toString(from);
    }
    return (from == 0 ? "" : from) + ".." + (to == Long.MAX_VALUE ? "" : to);
  }
}
