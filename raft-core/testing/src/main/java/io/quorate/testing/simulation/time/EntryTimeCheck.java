// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import java.time.Instant;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The time of a group's entries, compared with the true time. It stays with the right clocks, if a
 * majority of the voters has one. {@link LeaderClockCheck} checks each new entry.
 */
public final class EntryTimeCheck {
  /** Time that a message with a clock can take, and time between two looks at the clock. */
  private static final long TOLERANCE_MILLIS = 1000;

  /** Time by which right clocks can put an entry ahead of the true time. */
  static final long RIGHT_LEAD_MILLIS = WallClock.MAX_SKEW_MILLIS + TOLERANCE_MILLIS;

  private final Function<NodeId, @Nullable Clock> clocks;

  /** Latest time of all entries that any leader has created. */
  private long latest;

  /** Largest number of milliseconds by which an entry was ahead of the true time. */
  private long highestLead;

  /** Smallest such number, and its largest rise from one entry to a later one. */
  private long lowestLead = Long.MAX_VALUE / 2;

  private long largestGain;

  /** Last moment at which the time of entries moved on although it was ahead. */
  private long movedAheadAt = -1;

  /** Last moment at which a leader created entries without a majority of right clocks. */
  private long unreliableAt = -1;

  /** Creates the checks with the clocks of each server, which are null for an unknown one. */
  public EntryTimeCheck(Function<NodeId, @Nullable Clock> clocks) {
    this.clocks = clocks;
  }

  /** Returns the checks for a new process. */
  public LeaderClockCheck ofProcess() {
    return new LeaderClockCheck(this, clocks);
  }

  /** Notes that a server has appended entries, up to this time. */
  void onEntry(CoreStatus status, long entryTime, long now) {
    long lead = entryTime - WallClock.exactMillis(now);
    if (status.role() == RaftRole.LEADER) {
      lowestLead = Math.min(lowestLead, lead);
      largestGain = Math.max(largestGain, lead - lowestLead);
    }
    if (entryTime > latest) {
      latest = entryTime;
      highestLead = Math.max(highestLead, lead);
      movedAheadAt = isAhead(now) ? now : movedAheadAt;
    }
    if (status.role() == RaftRole.LEADER && !hasRightMajority(status.configuration())) {
      unreliableAt = now;
    }
  }

  long latest() {
    return latest;
  }

  /** Returns by how many milliseconds anything can have ended early so far, in true time. */
  public long largestGain() {
    return largestGain;
  }

  long highestLead() {
    return highestLead;
  }

  /** Returns whether the time of entries is ahead of all right clocks. */
  public boolean isAhead(long now) {
    return latest > WallClock.exactMillis(now) + RIGHT_LEAD_MILLIS;
  }

  /** Checks that the time of entries has waited for the right clocks since this moment. */
  public void requireStandstillSince(long moment) {
    if (movedAheadAt >= moment) {
      throw new InvariantViolation(
          Property.ENTRY_TIME, "the time of entries runs on, although it is ahead of the clocks");
    }
  }

  /** Checks that a command that was proposed at this time does not have a much earlier one. */
  public void requireCaughtUp(
      ClusterConfiguration configuration, Predicate<NodeId> runs, long now) {
    long least = earliestAt(now).toEpochMilli();
    if (latest < least && unreliableAt < now && isReliable(configuration, runs)) {
      throw new InvariantViolation(
          Property.ENTRY_TIME,
          "the newest entry is " + (least - latest) + " ms behind all right clocks");
    }
  }

  /** Returns the latest time that an entry can get until this moment. */
  public Instant latestAt(long moment, Collection<NodeId> servers) {
    long error = servers.stream().allMatch(this::hasRightClock)
        ? WallClock.MAX_SKEW_MILLIS
        : WallClock.MAX_ERROR_MILLIS;
    // A quiescent leader may not learn that its time is ahead.
    return Instant.ofEpochMilli(
        WallClock.exactMillis(moment) + Math.max(error, highestLead) + TOLERANCE_MILLIS);
  }

  /** Returns the time that a new entry has at least, if a majority of the clocks is right. */
  public static Instant earliestAt(long moment) {
    return Instant.ofEpochMilli(
        WallClock.exactMillis(moment) - WallClock.MAX_SKEW_MILLIS - TOLERANCE_MILLIS);
  }

  /** Returns whether a majority of the voters runs with a right clock. */
  public boolean isReliable(ClusterConfiguration configuration, Predicate<NodeId> runs) {
    return Quorum.isReached(configuration, node -> runs.test(node) && hasRightClock(node));
  }

  boolean hasRightMajority(ClusterConfiguration configuration) {
    return isReliable(configuration, node -> true);
  }

  private boolean hasRightClock(NodeId server) {
    Clock clock = clocks.apply(server);
    return clock != null && clock.wallClock().isRight();
  }
}
