// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.core.CoreStatus;
import io.quorate.core.Effect;
import io.quorate.core.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** The time of new entries stays with the right clocks, if a majority of the voters has one. */
final class TimeSpan {
  /** Time that a message with a clock can take, and time between two looks at the clock. */
  private static final long TOLERANCE_MILLIS = 1000;

  private final Predicate<NodeId> hasRightClock;

  /** Latest time of all entries that any leader has created. */
  private long latest;

  /** Last moment at which a leader created entries without a majority of right clocks. */
  private long unreliableAt = -1;

  TimeSpan(Predicate<NodeId> hasRightClock) {
    this.hasRightClock = hasRightClock;
  }

  /**
   * Checks the entries that a leader has created. A later leader may have to continue from a time
   * that an earlier majority of wrong clocks has chosen.
   *
   * @param timerIsRight whether the leader measures the time between two messages correctly
   */
  void created(CoreStatus status, List<Effect> effects, boolean timerIsRight, long now) {
    if (status.role() != RaftRole.LEADER) {
      return;
    }
    long limit = WallClock.exactMillis(now) + WallClock.MAX_SKEW_MILLIS + TOLERANCE_MILLIS;
    boolean isReliable = hasRightMajority(status.configuration(), hasRightClock);
    boolean isLimited = timerIsRight && isReliable;
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist && !persist.entries().isEmpty()) {
        LogEntry last = persist.entries().get(persist.entries().size() - 1);
        if (last.term() == status.term()) {
          if (isLimited && last.time() > Math.max(latest, limit)) {
            throw new InvariantViolation(
                Property.ENTRY_TIME,
                status.self() + " created entry " + last + " " + (last.time() - limit)
                    + " ms ahead of all right clocks");
          }
          latest = Math.max(latest, last.time());
          unreliableAt = isReliable ? unreliableAt : now;
        }
      }
    }
  }

  /** Checks that a command that was proposed at this time does not have a much earlier one. */
  void requireCaughtUp(ClusterConfiguration configuration, Predicate<NodeId> runs, long now) {
    long least = earliestAt(now).toEpochMilli();
    if (latest < least && unreliableAt < now && isReliable(configuration, runs)) {
      throw new InvariantViolation(
          Property.ENTRY_TIME,
          "the newest entry is " + (least - latest) + " ms behind all right clocks");
    }
  }

  /** Returns the latest time that an entry can get until this moment. */
  Instant latestAt(long moment, Collection<NodeId> servers) {
    long error = servers.stream().allMatch(hasRightClock)
        ? WallClock.MAX_SKEW_MILLIS
        : WallClock.MAX_ERROR_MILLIS;
    return Instant.ofEpochMilli(
        Math.max(latest, WallClock.exactMillis(moment) + error) + TOLERANCE_MILLIS);
  }

  /** Returns the time that a new entry has at least, if a majority of the clocks is right. */
  static Instant earliestAt(long moment) {
    return Instant.ofEpochMilli(
        WallClock.exactMillis(moment) - WallClock.MAX_SKEW_MILLIS - TOLERANCE_MILLIS);
  }

  /** Returns whether a majority of the voters runs with a right clock. */
  boolean isReliable(ClusterConfiguration configuration, Predicate<NodeId> runs) {
    return hasRightMajority(configuration, node -> runs.test(node) && hasRightClock.test(node));
  }

  private static boolean hasRightMajority(
      ClusterConfiguration configuration, Predicate<NodeId> isRight) {
    return Quorum.isReached(configuration, isRight);
  }
}
