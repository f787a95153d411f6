// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;

/**
 * The rules for servers whose disks are full. Such a server has room for votes, configurations and
 * other small entries, but not for further commands.
 *
 * <ul>
 *   <li>A leader with a full disk hands over to a voter that has room.
 *   <li>A follower with a full disk receives no entries while a quorum has room without it.
 *   <li>If no quorum has room, the leader refuses new commands. Then the followers with full disks
 *       receive the commands that are already in the log and not committed yet. Otherwise, nothing
 *       behind these commands could be committed: neither a new leader's first entry nor a
 *       membership change. The number of their bytes is limited, because their callers still wait.
 * </ul>
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
final class FullDisks {
  /** Number of election timeouts between two attempts to hand over. */
  private static final int TIMEOUTS_BETWEEN_TRANSFERS = 10;

  private final NodeState state;
  private final LeadershipTransfer transfer;
  private final FullDiskCompaction compaction;

  /** Time before which this leader does not try to hand over again. */
  private long handOverAt;

  FullDisks(NodeState state, LeadershipTransfer transfer) {
    this.state = state;
    this.transfer = transfer;
    this.compaction = new FullDiskCompaction(state);
    this.handOverAt = state.now;
  }

  /** Notes whether the disk of this server is full. */
  void onOwnDisk(boolean full) {
    if (full && !state.diskFull) {
      compaction.onFull();
    }
    state.diskFull = full;
  }

  /** Shortens the logs on full disks; see {@link FullDiskCompaction}. */
  void makeRoom(SnapshotRules snapshots) {
    compaction.flush(snapshots);
  }

  /** Returns whether this leader and a quorum have room for further commands. */
  boolean allowCommands(Leader leader) {
    return !state.diskFull && (!isAnyFull(state, leader) || hasQuorumRoom(leader));
  }

  /** Returns whether any follower that answers says that its disk is full. */
  static boolean isAnyFull(NodeState state, Leader leader) {
    for (Progress follower : leader.followers) {
      if (follower.fullDisk.isFull()
          && follower.contact.isHeardWithin(state.options.electionTimeout(), state.now)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a quorum of servers that answer has room. A server that does not answer cannot
   * replace one whose disk is full.
   */
  private boolean hasQuorumRoom(Leader leader) {
    return Quorum.isReached(state.configuration(), voter -> {
      Progress follower = leader.reliable(voter);
      return follower == null
          ? voter.equals(state.self)
          : !follower.fullDisk.isFull()
              && follower.contact.isHeardWithin(state.options.electionTimeout(), state.now);
    });
  }

  /** Returns whether the follower may receive entries that it does not have yet. */
  boolean allowEntries(Leader leader, Progress follower) {
    return !follower.fullDisk.isFull()
        || (follower.matchIndex() >= state.commitIndex && !allowCommands(leader));
  }

  /**
   * Transfers the leadership if the disk of this leader is full and the best successor has room. If
   * the transfer fails, the leader waits before the next attempt, because it answers no reads
   * during a transfer.
   */
  void flush(Leader leader) {
    for (Progress follower : leader.followers) {
      follower.fullDisk.setUrgent(follower.fullDisk.isFull() && !allowCommands(leader));
    }
    if (!state.diskFull
        || transfer.isUnderWay()
        || !state.hasCommittedInTerm()
        || state.now - handOverAt < 0) {
      return;
    }
    Progress successor = LeadershipTransfer.successor(state, leader);
    if (successor != null && !successor.fullDisk.isFull()) {
      handOverAt = state.now + TIMEOUTS_BETWEEN_TRANSFERS * state.options.electionTimeout();
      transfer.handOver(leader, successor.id);
    }
  }
}
