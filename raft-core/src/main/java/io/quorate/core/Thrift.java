// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.Member;
import io.quorate.model.NodeId;

/**
 * Thrifty replication. A busy leader sends new entries at once only to the voters that a quorum
 * needs. It holds them back from the others until {@link CoreOptions#commitDelay} after their last
 * entries, so these take many batches with one message and one sync.
 *
 * <p>To the protocol, a held message is a slow one, so safety does not depend on this class. If a
 * chosen server stalls, the others get the entries after the delay, overtake it, and are chosen.
 *
 * <p>Nothing waits for a follower with callers or a heartbeat due, for learners, or during a
 * transfer or a membership change. A read that needs held entries counts as a caller.
 *
 * <p>Nothing waits while the log has outcomes of failed commands, because each failure needs the
 * votes of the state machines.
 *
 * <p>A chosen voter must be fit to lead, because a held one has the shorter log in the next
 * election. So it is no witness, has no lower priority, no full disk, no state that is marked as
 * diverged or awaits a repair, and its state machine makes progress.
 *
 * <p>Held entries stay in the cache and the log, so they cost no disk read and no snapshot.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
record Thrift(NodeState state, LeadershipTransfer transfer) {
  /** Returns whether the follower lacks new entries that can wait. */
  boolean holdsBack(Leader leader, Progress follower) {
    return follower.nextIndex() <= state.log.lastIndex()
        && state.now - releaseTime(follower) < 0
        && isAllowed(leader)
        && canWait(follower)
        && Quorum.isReached(state.configuration(), voter -> replaces(leader, voter, follower));
  }

  /** Returns the time until which entries for this follower can wait. */
  long releaseTime(Progress follower) {
    return follower.entriesSentAt() + state.options.commitDelay();
  }

  /** Changes of the leader or the members, and votes on failed commands, wait for all servers. */
  private boolean isAllowed(Leader leader) {
    return leader.thriftTrial.isThrifty()
        && !transfer.isUnderWay()
        && leader.change == null
        && state.log.outcomes().isEmpty()
        // A leader with a full disk keeps no entries for its followers.
        && !state.diskFull
        // Entries that leave the cache would have to be read from the disk.
        && state.log.isCacheHalfEmpty();
  }

  /** A heartbeat may belong to a read on that follower, which needs the entries. */
  private boolean canWait(Progress follower) {
    return follower.isReplicating()
        && !follower.isPaused()
        && !follower.isHeartbeatDue()
        && !follower.commit.isAwaited()
        && state.log.isInMemory(follower.nextIndex())
        && state.configuration().isVoter(follower.id);
  }

  /** Returns whether a voter will probably store new entries before the follower would. */
  private boolean replaces(Leader leader, NodeId voter, Progress follower) {
    if (voter.equals(state.self)) {
      return state.persistence.durableIndex() >= follower.matchIndex();
    }
    Progress other = leader.reliable(voter);
    return other != null
        && isAhead(other, follower)
        && other.isReplicating()
        && mayLeadInsteadOf(other, follower);
  }

  /** If the leader fails, a held follower has the shorter log, and loses the election. */
  private boolean mayLeadInsteadOf(Progress chosen, Progress held) {
    Member member = state.configuration().member(chosen.id);
    return !member.isWitness()
        && member.priority() >= state.configuration().member(held.id).priority()
        && !chosen.fullDisk.isFull()
        && chosen.isIntact()
        && chosen.contact.isApplyingWithin(state.options.heartbeatInterval(), state.now);
  }

  /** Orders the followers strictly, so that no two of them wait for each other. */
  private static boolean isAhead(Progress one, Progress other) {
    if (one.matchIndex() != other.matchIndex()) {
      return one.matchIndex() > other.matchIndex();
    }
    if (one.commit.hasCallers()) {
      return true;
    }
    if (one.nextIndex() != other.nextIndex()) {
      return one.nextIndex() > other.nextIndex();
    }
    return one.progressAt() - other.progressAt() < 0;
  }
}
