// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compares the entries that one process creates with the true time (K9, K10). A timer, a lease or a
 * key ends early only if its first entry lags, or if a later entry is ahead. So these two checks
 * cover every state machine. The <em>lead</em> of a time is its difference from the true time, in
 * milliseconds.
 *
 * <p>A process whose monotonic clock was ever wrong is not checked. A new leader beside a wrong
 * clock may lag as much as the last entry did that it has received or found on its disk, because it
 * cannot know more.
 */
public final class LeaderClockCheck {
  /** Each server rounds its clocks to milliseconds. */
  private static final long ROUNDING_MILLIS = 5;

  /** Lead of a clock on which a leader cannot rely. */
  private static final long UNRELIABLE = Long.MIN_VALUE / 2;

  private final EntryTimeCheck entryTimes;
  private final Function<NodeId, @Nullable Clock> clocks;
  private @Nullable CoreStatus last;

  /** Lead that the next entry must keep, unless the right clocks are behind it. */
  private long knownLead;

  /** True time at which this process entered its term. */
  private long termBegunAt;

  LeaderClockCheck(EntryTimeCheck entryTimes, Function<NodeId, @Nullable Clock> clocks) {
    this.entryTimes = entryTimes;
    this.clocks = clocks;
  }

  /**
   * Checks the state after a flush.
   *
   * @param entryTime latest time of all entries of this process
   */
  public void flushed(CoreStatus status, long entryTime, long now) {
    CoreStatus before = last;
    last = status;
    if (before == null || before.term() != status.term()) {
      termBegunAt = now;
    }
    if (before != null && before.last().equals(status.last())) {
      return;
    }
    long lead = entryTime - WallClock.exactMillis(now);
    if (before != null && status.role() == RaftRole.LEADER && hasRightTimer(status.self())) {
      requireNoLag(before, status, lead);
      requireNotAhead(before, status, entryTime, now);
    } else {
      knownLead = lead;
    }
    entryTimes.onEntry(status, entryTime, now);
  }

  private void requireNoLag(CoreStatus before, CoreStatus status, long lead) {
    if (before.role() != RaftRole.LEADER) {
      // If all clocks are right, a new leader knows the time, however late the votes are.
      long slowest = before.configuration().allVoters().stream()
          .mapToLong(this::leadOf)
          .reduce(leadOf(status.self()), Math::min);
      knownLead = Math.max(knownLead, slowest);
    }
    // One flush can append entries under two configurations.
    long limit = Math.min(limit(before.configuration()), limit(status.configuration()));
    long least = Math.min(knownLead, limit);
    if (lead < least - ROUNDING_MILLIS) {
      throw new InvariantViolation(
          Property.ENTRY_TIME,
          status.self() + " created entry " + status.last() + " with a time that lags by "
              + (least - lead) + " ms, so what begins with it can end that much too early");
    }
    knownLead = Math.max(least, lead);
  }

  /** Returns the lead beyond which the clocks of a majority may be behind the time. */
  private long limit(ClusterConfiguration configuration) {
    return -Quorum.committedIndex(configuration, voter -> -leadOf(voter));
  }

  private void requireNotAhead(CoreStatus before, CoreStatus status, long entryTime, long now) {
    if (!entryTimes.hasRightMajority(before.configuration())
        || !entryTimes.hasRightMajority(status.configuration())) {
      return;
    }
    // A time that is ahead may run on, until the leader knows that a majority is behind it.
    long most =
        Math.max(EntryTimeCheck.RIGHT_LEAD_MILLIS, entryTimes.highestLead() + ROUNDING_MILLIS);
    if (before.role() != RaftRole.LEADER) {
      // A new leader may then take a fast clock for the right one, if it is nearer to that time.
      // And it cannot notice that its own clock is fast by less than the duration of its election.
      long election = leadOf(status.self()) == UNRELIABLE ? (now - termBegunAt) / 1_000_000 : 0;
      most = EntryTimeCheck.RIGHT_LEAD_MILLIS + Math.max(2 * entryTimes.highestLead(), election);
    }
    long excess = entryTime - Math.max(entryTimes.latest(), WallClock.exactMillis(now) + most);
    if (excess > 0) {
      throw new InvariantViolation(
          Property.ENTRY_TIME,
          status.self() + " created entry " + status.last() + " " + excess
              + " ms ahead of all right clocks");
    }
  }

  private boolean hasRightTimer(NodeId server) {
    Clock clock = clocks.apply(server);
    return clock != null && clock.wasAlwaysRight();
  }

  /** Returns the lead of a right clock. A server uses its monotonic clock between two readings. */
  private long leadOf(NodeId server) {
    Clock clock = clocks.apply(server);
    return clock != null && clock.wasAlwaysRight() && clock.wallClock().isRight()
        ? clock.wallClock().errorMillis()
        : UNRELIABLE;
  }
}
