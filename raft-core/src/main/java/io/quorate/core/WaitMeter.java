// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Input;
import io.quorate.core.api.WaitFacts;
import io.quorate.core.api.WaitLimits;
import io.quorate.core.clock.WaitTimer;
import io.quorate.core.waits.WaitBackoff;
import io.quorate.core.waits.WaitVerdict;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long work waits on this server, whatever the cause. A follower takes the leader's
 * last index and commit index also from the requests that it refuses. So it can tell a group that
 * commits nothing from one that commits without it.
 */
final class WaitMeter implements WaitFacts, WaitVerdict.Meter {
  /** Weight from which an entry may need long on a link that is fast enough for the usual load. */
  private static final int LARGE_BYTES = 64 << 10;

  private final NodeState state;
  private final WaitLimits limits;
  private final WaitBackoff backoff;
  private final WaitTimer commits;
  private final WaitTimer ownLog;
  private final WaitTimer nextCommit;
  private final WaitTimer arrivals;
  private final WaitTimer applies;

  // What the last leader has told, and the times of its first and its last message.
  private long term;
  private long leaderLast;
  private long leaderCommit;
  private long followedAt;
  private long heardAt;
  private boolean expectsHeartbeat;

  /** Time that the leader gets besides, because of large entries since the wait began. */
  private long allowance;

  /** Wait for a commit of the entries that the leader has named. This log may have others. */
  private long forCommit;

  private long committed;
  private long inOwnLog;
  private long forEntries;
  private long forApply;
  private Input.RequestsWaiting requests = Input.RequestsWaiting.NONE;

  private long groupSlowAt = NEVER;
  private long selfSlowAt = NEVER;
  private long waitedAt = NEVER;
  private long committedAt = NEVER;
  private long otherServedAt = NEVER;

  // The times of the first offer that the leader has not answered, or NEVER, and of the last one.
  private long unansweredAt = NEVER;
  private long offeredAt = NEVER;

  WaitMeter(NodeState state, WaitLimits limits, WaitBackoff backoff) {
    this.backoff = backoff;
    this.state = state;
    this.limits = limits;
    this.commits = new WaitTimer(limits.timeout());
    this.ownLog = new WaitTimer(limits.timeout());
    this.nextCommit = new WaitTimer(limits.timeout());
    this.arrivals = new WaitTimer(limits.timeout());
    this.applies = new WaitTimer(limits.timeout());
  }

  /** Notes a request of the current leader. */
  void onAppendEntries(AppendEntries request) {
    if (term != request.term()) {
      term = request.term();
      leaderLast = 0;
      leaderCommit = 0;
      followedAt = state.now;
      unansweredAt = NEVER;
      heardAt = state.now;
    }
    noteGroupWait(silence());

    for (LogEntry entry : request.entries()) {
      if (entry.weight() >= LARGE_BYTES) {
        allowance = Math.max(allowance, limits.late() + silence());
      }
    }
    leaderCommit = Math.max(leaderCommit, request.leaderCommit());
    leaderLast = Math.max(leaderLast, request.lastIndex());
    heardAt = state.now;
    expectsHeartbeat = !request.silence();
  }

  void onRequests(Input.RequestsWaiting waiting) {
    requests = waiting;
  }

  void onOtherServed() {
    otherServedAt = state.now;
  }

  void onOffered() {
    unansweredAt = forAnswer() == 0 ? state.now : unansweredAt;
    offeredAt = state.now;
  }

  void onLeaderAnswered(long askedAt) {
    unansweredAt = askedAt >= unansweredAt ? NEVER : unansweredAt;
  }

  /** Returns the wait for the leader's answer, which shows a clogged link without any callers. */
  private long forAnswer() {
    return unansweredAt == NEVER || state.now - offeredAt >= limits.slow()
        ? 0
        : state.now - unansweredAt;
  }

  void measure() {
    if (state.role instanceof Leader) {
      leaderLast = state.log.lastIndex();
      leaderCommit = 0;
      expectsHeartbeat = false;
    }
    long before = committed;
    committed = Math.max(state.commitIndex, leaderCommit);
    committedAt = committed > before ? state.now : committedAt;
    forCommit = commits.update(committed, leaderLast, state.now);
    if (leaderLast <= committed && requests.nanos() == 0) {
      allowance = 0;
    }
    inOwnLog = measureOwnLog();
    forEntries = arrivals.update(state.commitIndex, leaderCommit, state.now);
    forApply = state.options.witness()
        ? 0
        : applies.update(state.lastApplied, state.commitIndex, state.now);
    noteGroupWait(Math.max(forCommit, silence()));
    if (state.role.leader() == null) {
      groupSlowAt = state.now;
    }
    long forDisk = state.now - state.persistence.waitingSince(state.now);
    if (Math.max(forApply, forDisk) >= limits.prompt() || state.diskFull) {
      selfSlowAt = state.now;
    }
    if (Math.max(longest(), forApply) >= limits.prompt()) {
      waitedAt = state.now;
    }
  }

  /** A new leader may overwrite the waiting entries, but only a commit ends an outage. */
  private long measureOwnLog() {
    long last = state.log.lastIndex();
    long stalled = nextCommit.update(committed, Math.min(last, committed + 1), state.now);
    return Math.max(stalled, ownLog.update(committed, last, state.now));
  }

  private long silence() {
    return expectsHeartbeat ? state.now - heardAt : 0;
  }

  private void noteGroupWait(long wait) {
    if (wait >= limits.slow()) {
      groupSlowAt = state.now;
      waitedAt = state.now;
    }
  }

  /** Returns the longest wait that another server may have caused. */
  long longest() {
    return Math.max(requests.nanos(), Math.max(forCommit, forEntries));
  }

  /**
   * Returns the wait that a slow leader may have caused. It ends at the leader's last whole
   * message, because the next one may be a large command. Requests count only once they fail,
   * because they also wait in their own queue when a healthy group works at its highest rate.
   */
  @Override
  public long forLeader() {
    long wait = Math.max(forCommit, requests.areFailing() ? requests.nanos() : 0);
    long unanswered = forAnswer() - limits.prompt();
    return leadersPart(Math.max(wait, unanswered));
  }

  @Override
  public long forLeadersCommit() {
    return leadersPart(forCommit);
  }

  private long leadersPart(long wait) {
    long sinceMessage = state.now - Math.max(heardAt, requests.leaderHeardAt());
    return Math.min(wait, state.now - followedAt) - sinceMessage - allowance;
  }

  @Override
  public boolean areRequestsFailing() {
    return requests.areFailing();
  }

  @Override
  public long ofRequests() {
    return requests.nanos();
  }

  /** Returns the time for which all work has been prompt. */
  long calmFor() {
    return state.now - waitedAt;
  }

  @Override
  public boolean isSlowItself() {
    return state.now - selfSlowAt < limits.slow();
  }

  @Override
  public boolean isLeaderDegraded() {
    NodeId degraded = requests.degradedLeader();
    return degraded != null && degraded.equals(state.role.leader());
  }

  /**
   * Returns whether commits are prompt, but the state machine is not. Only the leader can tell,
   * because a follower with callers learns of a commit when the leader has applied it.
   */
  boolean waitsOnlyForApply() {
    return forApply >= limits.prompt() && forCommit < limits.prompt();
  }

  @Override
  public long forCommit() {
    return inOwnLog;
  }

  @Override
  public long forEntries() {
    return forEntries;
  }

  @Override
  public long ofSlowestStep() {
    return Math.max(forCommit, Math.max(forEntries, forApply));
  }

  @Override
  public long groupSlowAt() {
    return groupSlowAt;
  }

  @Override
  public long committedAt() {
    return committedAt;
  }

  @Override
  public long otherServedAt() {
    return otherServedAt;
  }

  @Override
  public @Nullable NodeId leaderReplacedAt(long time) {
    return backoff.leaderReplacedAt(time);
  }
}
