// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.FailedCommandAdvice;
import io.quorate.core.api.StopReason;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this server cannot do its work any more. Raft replaces only a leader that falls
 * silent. A leader whose state machine hangs still sends heartbeats, so no follower starts an
 * election, and every request times out. Such a leader must give up its role itself.
 *
 * <p>{@link #flush} runs five independent checks at the end of each batch:
 *
 * <pre>
 *   problem                       who      election timeouts   reaction
 *   the state machine hangs       any      none                ApplyStalled; a leader transfers
 *   it is marked as diverged      leader   1, then every 10    transfers its leadership
 *   it has no state to send       leader   1, repeatedly       sends TimeoutNow
 *   the cluster has removed it    any      none                Removed
 *   it has lost its disk          any      2                   DiskLost
 * </pre>
 *
 * <p>The third column is the time for which the problem must last. Each check has its own fields,
 * and passes through up to three states: <em>healthy</em> (its time is -1 and its flag is false),
 * <em>suspected</em> (its time is set), and <em>reported</em> (its flag is true, so that the effect
 * is not repeated). It is healthy again as soon as the problem is gone.
 *
 * <p>Only the first check of a leader has a {@link #deadline}. The others compare their times in
 * whichever batch comes next, so they are late by up to a heartbeat or, without a leader, an
 * election timeout. A leader with one of their problems never becomes {@link Quiescence quiescent}.
 * A quiescent follower reports its lost disk only when it wakes, but its leader reports that disk
 * too.
 *
 * <p>If a leader's state is beyond repair and no other voter can take over, {@link #cannotGoOn}
 * tells the core to stop.
 */
final class SelfCheck {
  private final NodeState state;
  private final LeadershipTransfer transfer;
  private final FailedCommandsLeftOut leftOut;

  // Whether the runtime has got the effect for a problem that still lasts.
  private boolean stalled;
  private boolean removed;
  private boolean diskLost;

  /** Time since which the configuration has named another disk for this server, or -1. */
  private long otherDiskSince = -1;

  /** Time at which this leader hands over because its state is marked as diverged, or -1. */
  private long handOverAt = -1;

  /** Time at which this leader sends TimeoutNow because it cannot copy its state, or -1. */
  private long askSuccessorAt = -1;

  SelfCheck(NodeState state, LeadershipTransfer transfer, FailedCommandsLeftOut leftOut) {
    this.leftOut = leftOut;
    this.state = state;
    this.transfer = transfer;
  }

  void flush() {
    checkStateMachine();
    state.digestStatus.checkJoining(); // not a check of this class, and it reports nothing
    checkDivergence();
    checkStateToSend();
    checkRemoval();
    checkDisk();
  }

  /**
   * Transfers the leadership if the state machine hangs. A leader with such a state machine answers
   * no request, and its heartbeats prevent the election of another one. If no other voter has
   * applied more, the command itself hangs, and another leader would not help.
   */
  private void checkStateMachine() {
    if (!state.applyStall.isStuck(state.now)) {
      stalled = false;
      return;
    }
    NodeId successor = state.role instanceof Leader leader && !transfer.isUnderWay()
        ? voterThatCameFurther(leader)
        : null;
    if (successor != null && state.role instanceof Leader leader) {
      transfer.handOver(leader, successor);
    }
    if (!stalled || successor != null) {
      stalled = true;
      state.outbox.add(new Effect.ApplyStalled(state.lastApplied + 1, successor));
    }
  }

  /**
   * Returns the voter that should lead instead, or null if no other state machine has come further.
   * A state machine that failed on the next command has come further than one that hangs on it. One
   * that waits for this leader may come further.
   *
   * <p>If this leader has applied its whole log, it hangs outside {@code apply}, and a voter that
   * has come equally far is enough. Should that voter hang too, it cannot apply the first entry of
   * its term, so the leadership does not go round.
   */
  private @Nullable NodeId voterThatCameFurther(Leader leader) {
    NodeId best = LeadershipTransfer.best(state, leader);
    Progress follower = best == null ? null : leader.follower(best);
    boolean hangsOutsideApply =
        state.applyStall.hangs(state.now) && state.lastApplied == state.log.lastIndex();
    long needed = hangsOutsideApply ? state.lastApplied : state.lastApplied + 1;
    boolean isBetter = follower != null
        && (follower.contact.reachedIndex() >= needed
            || follower.commit.waitsForLeaderAt(state.lastApplied + 1, state.log.outcomes()));
    return isBetter ? best : null;
  }

  /**
   * Returns the reason why this leader must stop, or null. It must stop if its state is wrong and
   * no other server can repair it.
   */
  @Nullable
  StopReason cannotGoOn() {
    String what = "its state contains a command that counts as failed, and no other server can send"
        + " a snapshot: ";
    return state.role instanceof Leader leader
            && state.applyStall.isBeyondRepair(state.now)
            && !transfer.isUnderWay()
            && voterThatCameFurther(leader) == null
            && !isAnyoneCatchingUp(leader)
        ? state.snapshot.isLightOnDisk()
            ? new StopReason(what + FailedCommandAdvice.NO_COPY)
            : FailedCommandAdvice.after(what, state.durableState)
        : null;
  }

  /**
   * Returns whether the state machine of another voter makes progress, so that this voter may soon
   * be able to lead.
   */
  private boolean isAnyoneCatchingUp(Leader leader) {
    for (NodeId voter : state.configuration().voters()) {
      Progress follower = leader.reliable(voter);
      if (follower != null
          && !follower.contact.report().needsSnapshot()
          && follower.contact.isHeardWithin(state.options.electionTimeout(), state.now)
          && follower.contact.isApplyingWithin(state.options.maxApplyStall(), state.now)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Transfers the leadership if the state of this leader is marked as diverged, because it gives
   * wrong answers and may send no snapshot. The leader first waits for an election timeout, in
   * which the digest of a slow voter may still form a majority that clears it.
   */
  private void checkDivergence() {
    if (!state.digestStatus.isDivergedAndNotChosen() || !(state.role instanceof Leader leader)) {
      handOverAt = -1;
    } else if (handOverAt < 0) {
      handOverAt = state.now + state.options.electionTimeout();
    } else if (state.now >= handOverAt && !transfer.isUnderWay()) {
      Progress successor = LeadershipTransfer.successor(state, leader);
      if (successor != null) {
        // Requests wait during a transfer, so one that fails is not repeated at once.
        handOverAt = state.now + 10 * state.options.electionTimeout();
        transfer.handOver(leader, successor.id);
      }
    }
  }

  /**
   * Asks another voter to lead if this one does not commit its log and has no state to send: its
   * newest snapshot is light, and it has applied a command that the log counts as failed, because
   * the command threw on another leader. The quorum may need a follower that needs a copy, and a
   * transfer would wait for the commit.
   *
   * <p>A light snapshot only refers to the database of a durable state machine, so a follower needs
   * a fresh copy of that database. This leader may make none, so the follower never catches up, and
   * nothing commits until a server with a correct state leads.
   */
  private void checkStateToSend() {
    if (!state.snapshot.isLight()
        || !(state.role instanceof Leader)
        || state.commitIndex == state.log.lastIndex()
        || !hasAppliedFailedCommand()) {
      askSuccessorAt = -1;
    } else if (askSuccessorAt < 0) {
      askSuccessorAt = state.now + state.options.electionTimeout();
    } else if (state.now >= askSuccessorAt) {
      askSuccessorAt = -1;
      askSuccessor();
    }
  }

  private boolean hasAppliedFailedCommand() {
    return leftOut.firstMissing(state.lastApplied) != 0;
  }

  /** Reports that the cluster has removed this server. */
  private void checkRemoval() {
    boolean isRemoved = state.isRemoved();
    if (isRemoved && !removed) {
      state.outbox.add(new Effect.Removed());
    }
    removed = isRemoved;
  }

  /**
   * Reports after two election timeouts that this server has lost its disk. Before that, it may
   * only be reading old configurations.
   */
  private void checkDisk() {
    if (!state.hasLostDisk()) {
      otherDiskSince = -1;
      diskLost = false;
    } else if (otherDiskSince < 0) {
      otherDiskSince = state.now;
    } else if (!diskLost && state.now - otherDiskSince >= 2 * state.options.electionTimeout()) {
      diskLost = true;
      state.outbox.add(new Effect.DiskLost(state.self));
    }
  }

  /** Asks the best voter to start an election at once, because this leader cannot go on. */
  void askSuccessor() {
    if (state.role instanceof Leader leader) {
      NodeId successor = LeadershipTransfer.best(state, leader);
      if (successor != null) {
        leader.leaseVoid = true;
        state.send(new TimeoutNow(state.logId, state.self, successor, state.currentTerm));
      }
    }
  }

  /** Returns the time of the next check of the state machine. */
  long deadline() {
    return state.applyStall.deadline(state.now);
  }
}
