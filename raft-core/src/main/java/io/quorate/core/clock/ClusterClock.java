// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.clock;

import io.quorate.core.quorum.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The clocks of the servers, and the time of new entries.
 *
 * <p>The time of entries runs on with the leader's monotonic clock, between two limits. It steps
 * forward to the time that the clocks of a majority have reached for certain. It stands still while
 * the clocks of a majority are behind it for certain. So a minority of wrong clocks can neither
 * move it nor hold it back.
 *
 * <p>The first limit alone would not do. A slow clock and a missing server, or late answers, would
 * stop the time. A lease would begin at that old time, and end when the time catches up (K10).
 *
 * <p>A message tells what a clock shows. After that, this server lets the clock run on, so that it
 * knows all clocks at any moment. Each parameter {@code now} is in nanoseconds.
 *
 * <p>The leader knows each clock as a range. Votes and responses carry their sender's clock, which
 * was read between the request and the response. A response that shows too little may be late, or
 * its clock may have been set back. So if a range is wider than 100 ms, the next heartbeat begins a
 * round, as for a read, and the response to that round bounds the clock from above. The leader
 * ignores clocks heard before its election. A refusal may answer a request of an earlier term, so
 * it bounds the clock only from below. An unknown clock counts for neither limit, and an
 * unreachable voter counts with its last range. Witnesses count as voters, and a joint
 * configuration needs both majorities for each limit.
 *
 * <p>A new leader continues from the entries that it has seen. Each server lets their time run on
 * from their arrival, or from its own start ({@code MonotonicEntryTime}). That time lags after a
 * restart, so the new leader corrects it once. It takes its own clock if the votes confirm it
 * within a second. And if every known clock behind that time is more than a second behind, it takes
 * the next clock ahead, provided that this one is nearer.
 *
 * <p>A slow catch-up was rejected, because fencing tokens need the present time after a restore.
 * The leader's own clock was rejected, because nobody could take back a time that one wrong clock
 * has moved forward. Snapshots store only an upper bound, because the exact time would make the
 * core keep the times of all unapplied entries.
 *
 * <p>A jump of the leader's monotonic clock moves the time, and all clocks until the next round.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class ClusterClock {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Largest difference between two clocks that count as right. */
  private static final long SKEW_MILLIS = 1000;

  /** Width of a range from which it does not show that a clock is behind. */
  private static final long MAX_DOUBT_MILLIS = 3000;

  private final NodeId self;
  private final Map<NodeId, ClockEstimate> clocks = new TreeMap<>();
  private final MonotonicEntryTime monotonic;

  /** Start of this server's last election, in milliseconds. No request of its term is older. */
  private long campaignedAt;

  /** Time of the inputs, in milliseconds, for which {@link #next} was calculated last. */
  private long calculatedAt = -1;

  public ClusterClock(NodeId self, long entryTime, long now) {
    this.self = self;
    this.monotonic = new MonotonicEntryTime(entryTime, millis(now));
  }

  /** Notes what the clock of this server shows now, in milliseconds since 1970. */
  public void onOwnClock(long clock, long now) {
    if (clock > 0) {
      clocks.put(self, new ClockEstimate(clock, millis(now), millis(now)));
    }
  }

  /**
   * Notes the clock in the answer to a request of the current term.
   *
   * @param clock milliseconds since 1970, or 0 if the server does not know its clock
   */
  public void onHeard(NodeId server, long clock, long now) {
    if (clock <= 0) {
      clocks.remove(server);
      return;
    }
    ClockEstimate known = clocks.get(server);
    if (known == null || !known.hasUpperBound()) {
      clocks.put(server, new ClockEstimate(clock, campaignedAt, millis(now)));
    } else {
      known.onHeard(clock, millis(now));
    }
  }

  /**
   * Notes the clock in a refusal. It has the term of its sender even if the request had an earlier
   * one, so it may be older than this server's election.
   */
  public void onRefusal(NodeId server, long clock, long now) {
    if (clock <= 0) {
      clocks.remove(server);
      return;
    }
    clocks
        .computeIfAbsent(server, unknown -> ClockEstimate.atLeast(clock, millis(now)))
        .onHeard(clock, millis(now));
  }

  /** Returns whether only a new round can tell if a clock was set back. */
  public boolean needsRound() {
    for (ClockEstimate clock : clocks.values()) {
      if (clock.needsRound()) {
        return true;
      }
    }
    return false;
  }

  public void onRoundBegun(long round, long now) {
    clocks.values().forEach(clock -> clock.onRoundBegun(round, millis(now)));
  }

  /** Notes the round of the answer that {@link #onHeard} has just got. */
  public void onRoundAnswered(NodeId server, long round, long now) {
    ClockEstimate clock = clocks.get(server);
    if (clock != null) {
      clock.onRoundAnswered(round, millis(now));
    }
  }

  /**
   * Forgets the clocks of the other servers before an election. They may have been corrected since
   * this server heard them, and the votes tell them again.
   */
  public void onCampaign(long now) {
    clocks.keySet().removeIf(server -> !server.equals(self));
    campaignedAt = millis(now);
  }

  /**
   * Chooses the time from which a new leader continues. Its running time lags if it has restarted,
   * or has got its entries late, and the votes may be late too.
   */
  public void onElected(ClusterConfiguration configuration, long now) {
    long start = nearestClock(configuration, monotonic.at(millis(now)), now);
    // Only the leader's own clock is never late. It counts as far as the votes allow.
    long own = read(self, now);
    long possible = Quorum.committedIndex(configuration, voter -> latest(voter, 0, now));
    if (own - possible <= SKEW_MILLIS) {
      start = Math.max(start, Math.min(own, possible));
    }
    monotonic.set(start, millis(now));
    calculatedAt = -1;
  }

  /**
   * Returns the first clock after the expected time, if all clocks before that time are farther
   * away and too far to be right. Otherwise returns the expected time. The step cannot pass a right
   * clock, and is short if the expected time itself is ahead of the right clocks.
   */
  private long nearestClock(ClusterConfiguration configuration, long expected, long now) {
    long behind = Long.MAX_VALUE;
    long ahead = Long.MAX_VALUE;
    for (NodeId voter : configuration.allVoters()) {
      long earliest = read(voter, now);
      if (earliest > expected) {
        ahead = Math.min(ahead, earliest - expected);
      } else if (earliest > 0) {
        behind = Math.min(behind, expected - latest(voter, 0, now));
      }
    }
    return behind > Math.max(SKEW_MILLIS, ahead) ? expected + ahead : expected;
  }

  /** Returns what the clock of a server shows now at least, or 0 if it is unknown. */
  public long read(NodeId server, long now) {
    ClockEstimate clock = clocks.get(server);
    return clock == null ? 0 : clock.earliest(millis(now));
  }

  /** Returns what the clock of a server shows now at most. */
  private long latest(NodeId server, long ifUnknown, long now) {
    ClockEstimate clock = clocks.get(server);
    return clock == null || !clock.hasUpperBound() ? ifUnknown : clock.latest(millis(now));
  }

  /**
   * Returns by how many milliseconds the clock of each other server is ahead of that of this one.
   * Unknown clocks are missing, and so are those that may seem behind only because of late answers.
   */
  public Map<NodeId, Long> comparedWithOwn() {
    Map<NodeId, Long> ahead = new TreeMap<>();
    ClockEstimate own = clocks.get(self);
    if (own != null) {
      clocks.forEach((server, clock) -> {
        long least = clock.earliest(0) - own.earliest(0);
        if (least >= 0 || clock.isNarrowerThan(MAX_DOUBT_MILLIS)) {
          ahead.put(server, least);
        }
      });
      ahead.remove(self);
    }
    return ahead;
  }

  /** Notes the time of an entry or of a snapshot. No later entry can have an earlier time. */
  public void onEntry(long time, long now) {
    monotonic.onEntry(time, millis(now));
  }

  /** Returns the latest time of all entries so far. */
  public long entryTime() {
    return monotonic.entryTime();
  }

  /**
   * Returns the time for the next entry of this leader. Unlike {@link #peek}, this can raise
   * {@link #entryTime}, which the hard state stores.
   */
  public long next(ClusterConfiguration configuration, long now) {
    if (millis(now) != calculatedAt) {
      calculatedAt = millis(now);
      onEntry(peek(configuration, now), now);
      monotonic.set(entryTime(), calculatedAt);
    }
    return entryTime();
  }

  /** Returns the time that an entry would get now, and changes nothing. */
  public long peek(ClusterConfiguration configuration, long now) {
    // A majority has reached the commit index in the same sense. An unknown clock counts as 0.
    long reached = Quorum.committedIndex(configuration, voter -> read(voter, now));
    // With the signs reversed, this is the earliest time that no clock of some majority has passed.
    // An unknown clock may show anything. But without any clock, there is no time to run on.
    long unknown = clocks.isEmpty() ? 0 : Long.MAX_VALUE;
    long limit = -Quorum.committedIndex(configuration, voter -> -latest(voter, unknown, now));
    long continued = Math.min(monotonic.at(millis(now)), limit);
    return Math.max(entryTime(), Math.max(reached, continued));
  }

  private static long millis(long nanos) {
    return nanos / NANOS_PER_MILLI;
  }
}
