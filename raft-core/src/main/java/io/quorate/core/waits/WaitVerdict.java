// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.waits;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.api.WaitLimits;

/**
 * Decides whether a slow leader causes the waits of a follower. Only a follower whose callers
 * suffer comes to that verdict alone, because slow commits may be a bulk load with long timeouts. A
 * short wait is enough to join the challenge of another voter.
 *
 * <p>A congested link need not show as one long wait. Flow control keeps most of the queue in the
 * client, where commands time out, and lets the rest go in bursts. The wait for a commit is then a
 * sawtooth that stays below the limit. So once callers suffer, the times of slow commits add up.
 *
 * <p>All groups of a server share its links. A rarely used group would find the same congestion
 * much later, and at the cost of its own callers, so it adopts the verdict of another group.
 *
 * <p>After an entry of 64 KiB or more, a follower tolerates a slow leader for one request timeout
 * plus the time that the entry took to arrive. A smaller command that needs ten seconds or more on
 * each link can move the leadership.
 */
public final class WaitVerdict {
  /** The waits of a follower as of the last flush, in nanoseconds. */
  public interface Meter {
    /** Returns the wait that a slow leader may have caused. */
    long forLeader();

    /** Returns the same for commits alone. */
    long forLeadersCommit();

    long ofRequests();

    boolean areRequestsFailing();

    /** Returns whether the disk or the state machine of this server has lately been slow. */
    boolean isSlowItself();

    /** Returns whether a group has replaced the leader's server, whose link is still congested. */
    boolean isLeaderDegraded();
  }

  /** Factor by which {@link #congestion} falls more slowly than it rises. */
  private static final int DECAY = 4;

  private final Meter meter;
  private final WaitLimits limits;

  /** Time since which the callers have waited too long for the leader, or NEVER. */
  private long lateSince = NEVER;

  /** Time for which commits have lately not been prompt, as a leaky bucket. */
  private long congestion;

  private long updatedAt;

  /** Last time at which callers suffered beside a slow commit, after a long congestion. */
  private long congestedAt = NEVER;

  /** Last time at which the leader was not prompt. */
  private long slowAt = NEVER;

  /** Last time at which another voter challenged the leader of this term. */
  private long challengedAt = NEVER;

  /** Time at which the leader last said that it waits for its state machine. */
  private long excusedAt = NEVER;

  public WaitVerdict(Meter meter, WaitLimits limits) {
    this.meter = meter;
    this.limits = limits;
  }

  public void onNewTerm() {
    challengedAt = NEVER;
    congestedAt = NEVER;
    congestion = 0;
  }

  public void onChallenge(long now) {
    challengedAt = now;
  }

  /** Leaves the decision to the leader, which knows whether another state machine is faster. */
  public void onLeaderApplying(long now) {
    excusedAt = now;
  }

  /** Takes the meter's newest waits. */
  public void update(long now) {
    long wait = meter.forLeader();
    slowAt = wait >= limits.prompt() ? now : slowAt;
    if (Math.min(wait, meter.ofRequests()) < limits.late() - limits.prompt()) {
      lateSince = NEVER;
    } else if (lateSince == NEVER) {
      lateSince = now;
    }
    updateCongestion(now);
  }

  private void updateCongestion(long now) {
    long wait = meter.forLeadersCommit();
    long elapsed = now - updatedAt;
    updatedAt = now;
    congestion = wait < limits.prompt()
        ? Math.max(0, congestion - elapsed / DECAY)
        : Math.min(limits.timeout(), congestion + Math.min(elapsed, limits.prompt()));
    // After a few quick writes of its uneven disk, a server must not blame the leader for the rest.
    congestion = meter.isSlowItself() ? 0 : congestion;
    // Load shedding can keep all timeouts away from the servers.
    boolean callersSuffer = meter.areRequestsFailing() || meter.ofRequests() >= limits.late();
    if (congestion >= limits.late() && wait >= limits.slow() && callersSuffer) {
      congestedAt = now;
    }
  }

  public boolean findsLeaderSlow(long now) {
    // After a pause of all servers, everything is late for a moment.
    boolean staysLate = lateSince != NEVER && now - lateSince >= limits.prompt();
    boolean isCongested = now - congestedAt < limits.slow();
    boolean joins = now - Math.min(slowAt, challengedAt) < limits.slow();
    return (staysLate || isCongested || joins || meter.isLeaderDegraded())
        && !meter.isSlowItself()
        && now - excusedAt >= limits.late();
  }
}
