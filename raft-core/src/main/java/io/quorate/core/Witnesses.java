// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.FollowerReport;

/**
 * The rules for witnesses. A witness stores the log and votes like any other voter, but has no
 * state machine. Its newest snapshot takes the place of the state, so {@link NodeState#lastApplied}
 * is the index of that snapshot.
 *
 * <ul>
 *   <li>A witness lets other voters try first in an election. It can still win, because it may have
 *       committed entries that no other remaining voter has.
 *   <li>A witness that leads accepts no commands. It sends the others what they lack, and transfers
 *       its leadership as soon as one of them has all committed entries.
 *   <li>A leader sends each of its snapshots to the witnesses, so that they can shorten their logs.
 * </ul>
 *
 * <p>A witness cannot send a snapshot that contains a failed command, or take one that repairs a
 * voter which has applied such a command. That voter waits for another leader. The witness does not
 * hand over to it, because the voter would stop as leader. The rules W1 to W5 cover the leadership
 * of a witness.
 *
 * <p>A witness announces support for every command version, by which the others recognise it
 * without a new message format.
 *
 * <p>A witness with an empty state machine was rejected, because its opinion on failed commands
 * would count, and each start would replay its log. A witness that asks for snapshots would receive
 * fewer, but make the leader take more.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
final class Witnesses {
  private final NodeState state;
  private final LeadershipTransfer transfer;

  /** Term in which this witness last began to hand over, and the time of the next attempt. */
  private long handedOverIn;

  private long handOverAt;

  Witnesses(NodeState state, LeadershipTransfer transfer) {
    this.state = state;
    this.transfer = transfer;
  }

  /**
   * Transfers the leadership of a witness to the best voter that has all committed entries. If the
   * transfer fails, the witness waits before the next attempt, because membership changes and reads
   * have to wait during a transfer.
   */
  void flush(Leader leader) {
    if (!state.options.witness()
        || transfer.isUnderWay()
        || !state.hasCommittedInTerm()
        || (handedOverIn == state.currentTerm && state.now - handOverAt < 0)) {
      return;
    }
    Progress successor = LeadershipTransfer.successor(state, leader);
    if (successor != null) {
      handedOverIn = state.currentTerm;
      handOverAt = state.now + 2 * state.options.electionTimeout();
      transfer.handOver(leader, successor.id);
    }
  }

  /**
   * Returns whether a follower is a witness that lacks the newest snapshot. The witness already has
   * all entries up to the snapshot, and goes on to receive new ones. Or its disk is full, so that
   * it receives no entries before the snapshot has replaced its log.
   */
  static boolean lacks(NodeState state, Progress follower) {
    FollowerReport report = follower.contact.report();
    long index = state.snapshot.index();
    return report.lastApplied() < index
        && (follower.matchIndex() >= index || report.diskFull())
        && state.configuration().member(follower.id).isWitness()
        && !report.equals(FollowerReport.NONE);
  }
}
