// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.api.WaitLimits;

/**
 * Decides whether the leader is to blame for the waits of a follower. Only a follower whose callers
 * suffer comes to that verdict alone, because slow commits may be a bulk load with long timeouts. A
 * short wait is enough to join the challenge of another voter.
 */
final class WaitVerdict {
  private final WaitMeter meter;
  private final WaitLimits limits;

  /** Time since which the callers have waited too long for the leader, or NEVER. */
  private long lateSince = NEVER;

  /** Last time at which the leader was not prompt. */
  private long slowAt = NEVER;

  /** Last time at which another voter challenged the leader of this term. */
  private long challengedAt = NEVER;

  /** Time at which the leader last said that it waits for its state machine. */
  private long excusedAt = NEVER;

  WaitVerdict(WaitMeter meter, WaitLimits limits) {
    this.meter = meter;
    this.limits = limits;
  }

  void onNewTerm() {
    challengedAt = NEVER;
  }

  void onChallenge(long now) {
    challengedAt = now;
  }

  /** Leaves the decision to the leader, which knows whether another state machine is faster. */
  void onLeaderApplying(long now) {
    excusedAt = now;
  }

  /** Takes the meter's newest waits. */
  void update(long now) {
    long wait = meter.forLeader();
    slowAt = wait >= limits.prompt() ? now : slowAt;
    if (Math.min(wait, meter.ofRequests()) < limits.late() - limits.prompt()) {
      lateSince = NEVER;
    } else if (lateSince == NEVER) {
      lateSince = now;
    }
  }

  boolean blamesLeader(long now) {
    // After a pause of all servers, everything is late for a moment.
    boolean staysLate = lateSince != NEVER && now - lateSince >= limits.prompt();
    boolean joins = now - Math.min(slowAt, challengedAt) < limits.slow();
    return (staysLate || joins) && !meter.isSlowItself() && now - excusedAt >= limits.late();
  }
}
