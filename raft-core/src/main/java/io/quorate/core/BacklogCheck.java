// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.Effect;
import io.quorate.core.clock.BacklogApplyRate;
import io.quorate.core.clock.BacklogThreadWait;
import io.quorate.core.progress.ForwardedCommands;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.BacklogResponse;
import io.quorate.message.types.CheckMessage.BacklogResponse.Backlogs;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the backlog of this server outlasts the request timeout, and finds out whether the
 * other servers could serve instead. A follower asks its leader, which knows how far each one has
 * come. A slow leader transfers its leadership.
 *
 * <pre>
 *   state      begins when                           ends when
 *   backlog    the wait exceeds the timeout          it is below half of the timeout
 *   lagging    besides, a majority has at most a     the backlog ends, or every voter has more
 *              quarter of this server's entries      than half of this server's entries
 * </pre>
 *
 * <p>The gaps between the limits keep both states from flapping. The voter that has come furthest
 * never lags. A server also has a backlog while a command would wait for its
 * {@link BacklogThreadWait} for longer than the timeout, but so few entries cannot show that it
 * lags.
 *
 * <p>Only a slow follower asks for the backlogs of the others ({@link BacklogRequest}), so a
 * healthy group sends nothing more. A witness counts like the best voter.
 *
 * <p>A follower with callers waits for the leader's state machine, so it cannot show that it is
 * faster. A slow leader hands over to it on a guess, and refuses forwarded commands if it stays. It
 * does not guess about the backlog of an earlier term, or within 60 timeouts after a backlog that
 * the others shared or that it has inherited. So an overload of all servers can cost each group one
 * transfer in that time, but the leadership does not go round. A server with unapplied entries
 * stays ready during a transfer, because the transfers of hundreds of groups would otherwise take
 * all servers from a load balancer again and again.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
final class BacklogCheck {
  /** Number of windows of the {@link BacklogApplyRate} in a request timeout. */
  private static final int WINDOWS = 10;

  /** The same for the first windows of a leader that has taken over a busy group. */
  private static final int FIRST_WINDOWS = 50;

  /** Number of election timeouts between two attempts to hand over. */
  private static final int TIMEOUTS_BETWEEN_TRANSFERS = 10;

  /** Number of request timeouts for which a server remembers that the others were slow too. */
  private static final int MEMORY = 60;

  private final NodeState state;
  private final Applying applying;
  private final Election election;
  private final LeadershipTransfer transfer;
  private final long timeout;
  private final BacklogApplyRate applyRate;
  private final BacklogThreadWait threadWait;

  private boolean isLong;
  private long wait;

  /** Last index of the log while this server did not lead. */
  private long received;

  /** Time that a new command would wait for shared threads. */
  private long waitForTurns;

  /** Time since which a snapshot has been replacing the state, or -1. */
  private long restoringSince = -1;

  // The times before which this server does not ask, hand over, or hand over on a guess.
  private long askAt;
  private long handOverAt;
  private long guessAt;

  /** Time before which an election makes this server the leader of a busy group. */
  private long busyFollowerUntil;

  BacklogCheck(NodeState state, Applying applying, Election election, LeadershipTransfer transfer) {
    this.state = state;
    this.applying = applying;
    this.election = election;
    this.transfer = transfer;
    this.timeout = state.options.requestTimeout();
    this.applyRate = new BacklogApplyRate(timeout / WINDOWS);
    this.threadWait = new BacklogThreadWait(timeout);
    this.askAt = state.now;
    this.handOverAt = state.now;
    this.guessAt = state.now;
    this.busyFollowerUntil = state.now;
  }

  /** Returns the backlog of this server, or null if a request would not wait too long. */
  @Nullable
  Backlog backlog() {
    return hasBacklog()
        ? new Backlog(
            entriesAhead(), longestWait(), state.applyStall.isLagging(), restoringSince >= 0)
        : null;
  }

  /** See {@link RaftCore#backlogWith}. */
  Backlog backlogWith(long commands) {
    long all = entriesAhead() + commands;
    return new Backlog(all, applyRate.leastTime(all), false, false);
  }

  private boolean hasBacklog() {
    return isLong || waitForTurns > timeout;
  }

  private long longestWait() {
    return Math.max(wait, waitForTurns);
  }

  private long entries() {
    return state.commitIndex - state.lastApplied;
  }

  /**
   * Returns the number of entries that a new request would wait for. On a follower with callers,
   * most of them are not known to be committed. If it counted only the others, its own delay would
   * add to the backlog that the leader admits, and the commands would time out.
   */
  private long entriesAhead() {
    return Math.max(state.commitIndex, received) - state.lastApplied;
  }

  void onThreadAwaited(long nanos) {
    threadWait.onThreadAwaited(nanos, state.now);
  }

  void flush() {
    if (timeout == 0 || state.options.witness()) {
      return;
    }
    measure();
    measureTurns();
    noteInheritedBacklog();
    if (!hasBacklog()) {
      return;
    }
    NodeId known = state.role.leader();
    if (state.role instanceof Leader leader) {
      if (knowsFollowers(leader)) {
        compare(backlogs(leader));
      }
      handOver(leader);
    } else if (known != null && state.now >= askAt) {
      askAt = state.now + state.options.heartbeatInterval();
      state.outbox.add(new Effect.SendCheck(
          new BacklogRequest(state.logId, state.self, known, state.currentTerm)));
    }
  }

  private void measure() {
    received = state.role instanceof Leader ? received : state.log.lastIndex();
    applyRate.update(
        state.lastApplied,
        state.commitIndex,
        state.lastApplied + entriesAhead(),
        state.now,
        window());
    if (applying.isRestoring()) {
      restoringSince = restoringSince < 0 ? state.now : restoringSince;
      wait = Math.max(wait, state.now - restoringSince);
    } else {
      restoringSince = -1;
      wait = isLong ? applyRate.mostTime(entriesAhead()) : applyRate.leastTime(entriesAhead());
    }
    if (wait > timeout) {
      isLong = true;
    } else if (isLong && wait < timeout / 2) {
      isLong = false;
      guessAt = state.applyStall.isLagging() ? state.now : state.now + MEMORY * timeout;
      state.applyStall.setLagging(false);
    }
  }

  /**
   * Returns the length of the next measurement. A follower with callers has no backlog to measure
   * while it keeps pace with its leader. If it takes over, it gets the whole backlog at once.
   */
  private long window() {
    boolean isNew = state.role instanceof Leader leader
        && hasInherited(leader)
        && state.now - leader.since < 2 * timeout / WINDOWS;
    return timeout / (isNew ? FIRST_WINDOWS : WINDOWS);
  }

  /**
   * Estimates the wait for threads. A leader with a follower that has nothing to do lets its
   * backlog grow instead, until that shows whether it lags and must hand over.
   */
  private void measureTurns() {
    threadWait.update(state.lastApplied, state.commitIndex, state.now);
    waitForTurns = threadWait.time(entries());
    if (waitForTurns > timeout
        && state.role instanceof Leader leader
        && backlogs(leader).smallest() == 0) {
      waitForTurns = 0;
    }
  }

  /**
   * Notes that this server has entries of another leader to apply. That one may hand over on a
   * guess, which this one must not repeat if the rest shows that it is no faster.
   */
  private void noteInheritedBacklog() {
    if (state.lastApplied == state.log.lastIndex()) {
      return;
    }
    if (!(state.role instanceof Leader leader)) {
      busyFollowerUntil = state.now + state.options.electionTimeout();
    } else if (hasInherited(leader)
        && state.now - leader.since > timeout / 2
        && state.log.termAt(state.lastApplied + 1) != state.currentTerm) {
      guessAt = state.now + MEMORY * timeout;
    }
  }

  /** Returns whether a transfer has made this server the leader of a busy group. */
  private boolean hasInherited(Leader leader) {
    return election.isByTransfer() && leader.since < busyFollowerUntil;
  }

  /** Handles a request of the current term. */
  void onRequest(BacklogRequest request) {
    if (state.role instanceof Leader leader && knowsFollowers(leader)) {
      state.outbox.add(new Effect.SendCheck(new BacklogResponse(
          state.logId, state.self, request.from(), state.currentTerm, backlogs(leader))));
    }
  }

  /** Compares this server with the backlogs that the leader of the current term knows. */
  void compare(Backlogs others) {
    if (others.smallest() > entries() / 2) {
      state.applyStall.setLagging(false);
    } else if (isFaster(others.ofMajority(), 0)) {
      state.applyStall.setLagging(true);
    }
  }

  /** Returns whether this server is too slow, and one with this backlog is not ahead by chance. */
  private boolean isFaster(long otherEntries, long headStart) {
    return wait > timeout
        && isWellAhead(otherEntries)
        && entries() - otherEntries > headStart + threadWait.chanceLead();
  }

  /** Returns the lead that a former leader can have, because its followers have waited for it. */
  private long headStart() {
    return state.log.termAt(state.lastApplied) == state.currentTerm ? 0 : threadWait.chanceLead();
  }

  private boolean isWellAhead(long otherEntries) {
    return otherEntries <= entries() / 4;
  }

  /** Returns whether all followers that run have had the time to report to this leader. */
  private boolean knowsFollowers(Leader leader) {
    return state.now - leader.since >= state.options.electionTimeout();
  }

  /** Returns the backlogs of the voters. A witness counts like the best voter, as it has none. */
  private Backlogs backlogs(Leader leader) {
    ClusterConfiguration configuration = state.configuration();
    long furthest = configuration.allVoters().stream()
        .filter(voter -> !configuration.member(voter).isWitness())
        .mapToLong(voter -> reached(leader, voter))
        .max()
        .orElse(0);
    long ofMajority = Quorum.committedIndex(
        configuration,
        voter -> configuration.member(voter).isWitness() ? furthest : reached(leader, voter));
    return new Backlogs(state.commitIndex - ofMajority, state.commitIndex - furthest);
  }

  /** Returns the last entry that a voter has applied, or 0 if that voter cannot serve. */
  private long reached(Leader leader, NodeId voter) {
    Progress follower = leader.follower(voter);
    if (follower == null) {
      return state.digestStatus.isDivergedAndNotChosen() ? 0 : state.lastApplied;
    }
    return follower.isIntact()
            && follower.contact.isHeardWithin(state.options.electionTimeout(), state.now)
        ? follower.readyIndex()
        : 0;
  }

  /**
   * Transfers the leadership to a voter that is well ahead, because the callers of all servers wait
   * for the state machine of the leader ({@link ForwardedCommands}).
   */
  private void handOver(Leader leader) {
    if (longestWait() <= timeout || transfer.isUnderWay() || state.now < handOverAt) {
      return;
    }
    Progress successor = LeadershipTransfer.successor(state, leader);
    if (successor != null
        && !successor.fullDisk.isFull()
        && (isFaster(state.commitIndex - successor.readyIndex(), headStart())
            || mayBeFaster(leader, successor))) {
      // Requests wait during a transfer, so one that fails is not repeated at once.
      handOverAt = state.now + TIMEOUTS_BETWEEN_TRANSFERS * state.options.electionTimeout();
      transfer.handOver(leader, successor.id);
    }
  }

  /**
   * Returns whether a follower keeps pace with this leader, and cannot show more because its
   * callers make it wait for this leader. Only a transfer tells whether it is faster. If all
   * servers are slow, the leadership must not go round. So a leader does not guess about a backlog
   * of an earlier term, or if the others have lately been as slow as this server.
   */
  private boolean mayBeFaster(Leader leader, Progress follower) {
    boolean mayGuess = state.now >= guessAt
        && !mayRepeatGuess(leader)
        && state.log.termAt(state.lastApplied) == state.currentTerm;
    return (mayGuess || state.applyStall.isLagging())
        && follower.commit.hasCallers()
        && isWellAhead(state.lastApplied - follower.readyIndex())
        && isWellAhead(follower.commit.sent() - follower.readyIndex());
  }

  /**
   * Returns whether this leader has lately taken over a busy group, and waits for its turns. The
   * backlog that it has inherited is then too short to show its speed.
   */
  private boolean mayRepeatGuess(Leader leader) {
    return threadWait.areRare()
        && hasInherited(leader)
        && state.now - leader.since < MEMORY * timeout;
  }

  /** Returns the time of the next measurement of a leader that no heartbeat wakes. */
  long deadline() {
    return timeout > 0 && entries() > 0 ? state.now + timeout / WINDOWS + 1 : Long.MAX_VALUE;
  }
}
