// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The entries that a leader keeps for followers that are catching up (S10). New entries pile up
 * while a follower receives a snapshot. If the leader's next snapshot removed them, the follower
 * would need that snapshot too, and might never catch up.
 *
 * <p>The log must not grow without a limit either. So the leader keeps nothing for a follower that
 * receives nothing, or whose backlog does not shrink, and nothing at all if its own disk is full.
 */
final class BacklogLogRetention {
  /** Number of election timeouts for which a follower may receive nothing, or gain nothing. */
  private static final int MAX_IDLE_TIMEOUTS = 10;

  /** Number of compactions in a row at which a follower may have gained nothing. */
  private static final int MAX_COMPACTIONS_WITHOUT_GAIN = 1;

  /** The committed entries that one follower lacks. */
  private static final class Backlog {
    /** Time since which the follower has lacked committed entries. */
    final long since;

    /** Smallest number of missing entries at the compactions that the follower has held up. */
    long smallest = Long.MAX_VALUE;

    /** Time of the compaction that found this number. */
    long gainedAt;

    int compactionsWithoutGain;

    Backlog(long since) {
      this.since = since;
    }
  }

  private final NodeState state;
  private final Map<NodeId, Backlog> backlogs = new TreeMap<>();

  BacklogLogRetention(NodeState state) {
    this.state = state;
  }

  /** Notes which followers lack committed entries now. */
  void update() {
    if (!(state.role instanceof Leader leader)) {
      backlogs.clear();
      return;
    }
    for (Progress follower : leader.followers) {
      if (follower.matchIndex() >= state.commitIndex) {
        backlogs.remove(follower.id);
      } else if (!backlogs.containsKey(follower.id)) {
        backlogs.put(follower.id, new Backlog(state.now));
      }
    }
  }

  /** Notes which followers have gained since the last attempt to remove entries. */
  void onCompaction(Leader leader, long upTo) {
    backlogs.keySet().retainAll(state.configuration().members());
    for (Progress follower : leader.followers) {
      Backlog backlog = backlogs.get(follower.id);
      if (backlog == null) {
        continue;
      }
      long missing = state.commitIndex - follower.matchIndex();
      boolean holdsUp = follower.matchIndex() < upTo && isReceiving(follower, backlog);
      if (holdsUp && missing >= backlog.smallest) {
        backlog.compactionsWithoutGain++;
      } else {
        backlog.smallest = holdsUp ? missing : Long.MAX_VALUE;
        backlog.gainedAt = state.now;
        backlog.compactionsWithoutGain = 0;
      }
    }
  }

  /** Returns the index of the last entry that no follower needs, or Long.MAX_VALUE. */
  long lastNotNeeded(Leader leader) {
    long index = Long.MAX_VALUE;
    if (state.diskFull) {
      return index;
    }
    for (Progress follower : leader.followers) {
      if (follower.snapshot.isUnderWay()) {
        index = Math.min(index, follower.snapshot.index());
      }
      if (follower.isHeld() || isCatchingUp(follower)) {
        index = Math.min(index, follower.matchIndex());
      }
    }
    return index;
  }

  private boolean isCatchingUp(Progress follower) {
    Backlog backlog = backlogs.get(follower.id);
    return backlog != null
        && isReceiving(follower, backlog)
        && (backlog.compactionsWithoutGain <= MAX_COMPACTIONS_WITHOUT_GAIN
            || isRecent(backlog.gainedAt));
  }

  /**
   * Returns whether a follower works through its backlog. One that has just failed has made recent
   * progress too, but none since it fell behind.
   */
  private boolean isReceiving(Progress follower, Backlog backlog) {
    return follower.matchIndex() >= state.log.base().index()
        && follower.progressAt() - backlog.since >= state.options.heartbeatInterval()
        && isRecent(follower.progressAt());
  }

  private boolean isRecent(long time) {
    return state.now - time < MAX_IDLE_TIMEOUTS * state.options.electionTimeout();
  }
}
