// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.core.api.SnapshotNeed.Compaction;
import io.quorate.core.api.SnapshotNeed.Copy;
import io.quorate.core.progress.FullDiskFollower;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.model.NodeId;

/**
 * Empties the log on a full disk, because the log may be what has filled it.
 *
 * <ul>
 *   <li>The server takes a snapshot at once, and another one when it has applied the commands that
 *       were still in flight, or has waited for them in vain.
 *   <li>It keeps no trailing entries.
 *   <li>A witness cannot take a snapshot, so its leader takes one for it.
 *   <li>The leader's snapshot replaces entries that a follower cannot apply
 *       ({@link FullDiskFollower}).
 * </ul>
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
final class FullDiskCompaction {
  /** Number of election timeouts after which a snapshot that has not come is requested again. */
  private static final int TIMEOUTS_BETWEEN_REQUESTS = 10;

  private final NodeState state;

  /** Last applied index and time of the last request for a snapshot. */
  private long requestedIndex;

  private long requestedAt;

  FullDiskCompaction(NodeState state) {
    this.state = state;
  }

  /** Notes that the disk of this server has just become full. */
  void onFull() {
    wakeLeader();
    if (!state.options.witness()
        && (state.snapshot.metadata() == null || state.snapshot.index() < state.lastApplied)) {
      request(new Compaction());
    }
  }

  /**
   * Ends the quiescence of the group, in which no heartbeat asks about the disk. If the message is
   * lost, a voter's election timer repeats the call.
   */
  private void wakeLeader() {
    NodeId leader = state.role.leader();
    if (leader != null && state.quiescentFollower.isQuiescent()) {
      state.send(new WakeUp(state.logId, state.self, leader, state.currentTerm, state.diskId));
      if (state.isVoter()) {
        state.timer.restart();
      }
    }
  }

  /** Removes the entries that a snapshot contains, and requests a snapshot of the others. */
  void flush(SnapshotRules snapshots) {
    if (state.diskFull) {
      if (state.snapshot.index() > state.log.base().index()) {
        snapshots.onCompact(state.snapshot.index());
      }
      // A leader that has compacted the last entry of this log cannot tell of its commit.
      requestUpTo(hasRequestedRecently() ? state.log.lastIndex() : state.commitIndex, false);
    }
    if (state.role instanceof Leader leader) {
      for (Progress follower : leader.followers) {
        if (follower.contact.report().diskFull()
            && state.configuration().member(follower.id).isWitness()) {
          requestUpTo(follower.matchIndex(), true);
        }
      }
    }
  }

  /** Requests a snapshot that contains this index, as soon as the state machine has reached it. */
  private void requestUpTo(long index, boolean isForWitness) {
    long usable = isForWitness && state.snapshot.isLight() ? 0 : state.snapshot.index();
    if (usable < index && index <= state.lastApplied && !isRequested(index)) {
      request(isForWitness ? new Copy(Math.max(index, state.snapshot.index())) : new Compaction());
    }
  }

  private boolean isRequested(long index) {
    return index <= requestedIndex && hasRequestedRecently();
  }

  private boolean hasRequestedRecently() {
    return state.now - requestedAt < TIMEOUTS_BETWEEN_REQUESTS * state.options.electionTimeout();
  }

  private void request(SnapshotNeed need) {
    requestedIndex = state.lastApplied;
    requestedAt = state.now;
    state.requestSnapshot(need);
  }
}
