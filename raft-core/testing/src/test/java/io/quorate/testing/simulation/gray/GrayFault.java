// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import java.util.EnumSet;
import java.util.concurrent.TimeUnit;

/**
 * A planted fault.
 *
 * @param amount strength of the fault, in the unit of its kind
 * @param direction the links of the target that a fault of the network concerns
 * @param isUneven whether a write takes from a tenth of the amount to all of it, as on a throttled
 *     volume. Otherwise writes differ by only 10 %.
 */
record GrayFault(Kind kind, long amount, Target target, Direction direction, boolean isUneven) {
  GrayFault(Kind kind, long amount, Target target, Direction direction) {
    this(kind, amount, target, direction, false);
  }

  enum Kind {
    SLOW_DISK("ms for a write"),
    HUNG_DISK(""),
    SLOW_MACHINE("ms for a command"),
    HUNG_MACHINE(""),
    SLOW_CPU("ms for a batch of tasks"),
    HUNG_CPU(""),
    THIN_LINK("bytes a second"),
    LATE_LINK("ms of delay"),
    HUNG_LINK(""),
    LOSSY_LINK("bytes in the largest message"),

    /** The target is down, and the other servers create a group of which it is a seed. */
    MISSING_SEED("");

    private final String unit;

    Kind(String unit) {
      this.unit = unit;
    }

    boolean isOfLink() {
      return EnumSet.of(THIN_LINK, LATE_LINK, HUNG_LINK, LOSSY_LINK).contains(this);
    }

    boolean isSlowness() {
      return EnumSet.of(SLOW_DISK, SLOW_MACHINE, SLOW_CPU, THIN_LINK, LATE_LINK).contains(this);
    }
  }

  /** The sick servers, by their roles in the first group when the fault begins. */
  enum Target {
    LEADER,
    FOLLOWER,
    ALL
  }

  enum Direction {
    OUT,
    IN,
    BOTH
  }

  /** Returns the amount of a fault whose unit is milliseconds. */
  long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(amount);
  }

  GrayFault uneven(long longestWrite) {
    return new GrayFault(kind, longestWrite, target, direction, true);
  }

  boolean isShared() {
    return target == Target.ALL;
  }

  /** Returns the fault without its amount. */
  String name() {
    return kind + (direction == Direction.BOTH ? "" : "_" + direction) + " of " + target;
  }

  @Override
  public String toString() {
    String strength = (isUneven ? "unevenly up to " : "") + amount + " " + kind.unit;
    return name() + (kind.unit.isEmpty() ? "" : " (" + strength + ")");
  }
}
