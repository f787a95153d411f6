// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.log.FailedCommandOutcomes;
import io.quorate.core.progress.Progress;

/**
 * The answers to a leader's questions about what it may send to a follower. In the paper, a leader
 * sends its whole log and its commit index at once. These are the exceptions, in the order in which
 * they are checked:
 *
 * <pre>
 *   question              exception
 *   now?                  thrift holds new entries back for a moment
 *   up to which entry?    none, if another member relays the entries
 *                         none, if the follower's disk is full
 *                         none for a learner, before an entry of this term is committed
 *                         a voter does not get its own removal before that is committed
 *   which commit index?   none before an entry of this term is committed
 *                         none beyond a command that may still count as failed
 * </pre>
 */
record SendLimits(NodeState state, FullDisks fullDisks, Thrift thrift) {
  /**
   * Returns whether the follower gets its messages in this flush. Also notes in the follower
   * whether its entries are held, because {@link #deadline} must include their release.
   */
  boolean maySendNow(Leader leader, Progress follower) {
    follower.setHeld(thrift.holdsBack(leader, follower));
    return !follower.isHeld();
  }

  /** Returns the time at which the follower must get the commit index or held entries. */
  long deadline(Progress follower) {
    long deadline = follower.commitDeadline(commitFor(follower, follower.nextIndex() - 1));
    return follower.isHeld() ? Math.min(deadline, thrift.releaseTime(follower)) : deadline;
  }

  /**
   * Returns the index of the last entry that a follower may receive. A server that cannot campaign
   * must never have a better log than all that can, because a candidate may need its vote (M41):
   *
   * <ul>
   *   <li>A learner receives nothing before an entry of this term is committed. An earlier leader
   *       may have appended its promotion, and would be refused for the sake of that entry.
   *   <li>A voter does not receive the entry that takes its vote away, nor any later one, before
   *       that entry is committed (§4.2.3).
   * </ul>
   */
  long lastFor(Leader leader, Progress follower) {
    boolean isEarly = !state.hasCommittedInTerm() && !state.configuration().isVoter(follower.id);
    if (isEarly || isRelayed(follower) || !fullDisks.allowEntries(leader, follower)) {
      return follower.nextIndex() - 1;
    }
    boolean losesVote = !state.configuration().isVoter(follower.id)
        && state.settledConfiguration().isVoter(follower.id);
    return losesVote ? state.log.configurationIndex() - 1 : state.log.lastIndex();
  }

  /**
   * Returns whether another member sends the entries to this follower (N1). A learner that becomes
   * a voter does not know that yet. It needs the entry that says so before it is committed (N5).
   */
  private boolean isRelayed(Progress follower) {
    return follower.contact.report().copies()
        && !state.configuration().isVoter(follower.id)
        && !follower.isLeaving()
        && !follower.relay.neglects(
            follower, state.commitIndex, state.options.electionTimeout(), state.now);
  }

  /**
   * Returns the commit index for a message that lets the follower commit up to its last entry. No
   * follower commits beyond that entry, but a higher index tells it that the group goes on.
   */
  long commitBeyond(Progress follower, long through) {
    return state.options.requestTimeout() == 0
        ? through
        : Math.max(through, commitFor(follower, state.log.lastIndex()));
  }

  /** Returns the commit index for a follower that has the log up to this index. */
  long commitFor(Progress follower, long through) {
    if (!state.hasCommittedInTerm()) {
      // An earlier leader may have counted a command as failed, in an entry that this log lacks.
      // Until this term has a committed entry, that leader can return and commit its decision. The
      // sender of the command must not report a success before.
      return 0;
    }
    long commit =
        Math.min(follower.commit.knownCommit(state.commitIndex, state.lastApplied), through);
    FailedCommandOutcomes outcomes = state.log.outcomes();
    if (outcomes.isEmpty()) {
      return commit;
    }
    // The follower must not report a success before it knows that the command has failed. Any
    // follower may have sent a command of an earlier term.
    for (long failed : outcomes.failedAcross(commit)) {
      if (follower.commit.awaits(failed) || state.log.termAt(failed) != state.currentTerm) {
        return failed - 1;
      }
    }
    return commit;
  }
}
