// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.waits;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.WaitLimits;
import io.quorate.message.types.CheckMessage.Wait;

/**
 * The rules for a third voter's offer to lead. If only one follower has callers, nobody can tell
 * which end of its link to the leader is degraded. A leader on a third server helps in one case,
 * and does no harm in the other. If the leader does not answer the offer, two of its links are
 * degraded, and the third voter joins the challenge.
 */
public final class WaitOffers {
  private final CoreOptions options;
  private final WaitLimits limits;

  /** Time at which this server last began to hand over because of an offer. */
  private long handedOverAt = NEVER;

  // The commit index at a recent challenge, and its time.
  private long recentCommit;
  private long recentCommitAt = NEVER;

  public WaitOffers(CoreOptions options, WaitLimits limits) {
    this.options = options;
    this.limits = limits;
  }

  /**
   * Returns whether this server would lead for a challenger. It would not if the challenger lacks
   * older entries and so seems to be the degraded one, or if it has handed over for it in vain. A
   * call may also sample the commit index with which the next challenges are compared.
   */
  public boolean wouldLeadFor(Wait challenge, long commitIndex, long now) {
    if (now - recentCommitAt >= limits.slow()) {
      recentCommit = commitIndex;
      recentCommitAt = now;
    }
    return !options.witness()
        && options.electionTimers()
        && now - handedOverAt >= limits.longestBackoff()
        && challenge.lastIndex() >= recentCommit;
  }

  /** Returns whether this leader may hand over for an offer now, and notes it if so. */
  public boolean tryHandOver(long now) {
    boolean isDue = now - handedOverAt >= limits.timeout();
    handedOverAt = isDue ? now : handedOverAt;
    return isDue;
  }
}
