// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.core.log.FailedCommandOutcomes;
import io.quorate.message.types.FollowerReport;

/**
 * What a follower has ever told this leader that it has applied, also before a restart.
 *
 * <p>A command may succeed only because the state contains an earlier one that counts as failed.
 * The follower knows that once its log has the outcome of the earlier command, and then reports no
 * later one. So a report proves more if the follower's log was longer.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class FailedCommandEvidence {
  private long applied;

  /** Last applied entry in the strongest report that asks for no snapshot. */
  private long vouched;

  /** Last entry that the follower has confirmed with that report. */
  private long vouchedWith;

  /** Last entry that the follower has applied to a state which it knew to be wrong. */
  private long wrong;

  /**
   * Notes a report.
   *
   * @param matchIndex last entry that the follower has confirmed in the same answer, or 0
   */
  public void onReport(FollowerReport report, long matchIndex) {
    long reached = report.appliedBefore() ? report.failedIndex() : report.lastApplied();
    applied = Math.max(applied, reached);
    if (report.needsSnapshot()) {
      wrong = Math.max(wrong, reached);
      vouched = 0; // A wrong state proves nothing about the commands that it has applied.
    } else if (reached >= vouched && matchIndex >= vouchedWith) {
      vouched = reached;
      vouchedWith = matchIndex;
    }
  }

  /**
   * Returns whether the follower has applied this command, whose outcome is open, to a state
   * without failed commands. It may fail on the command now, because it was started again with
   * another release.
   */
  public boolean prove(long command, FailedCommandOutcomes outcomes) {
    long outcome = outcomes.lastFailureAcross(command);
    return outcome == 0 ? applied >= command : vouched >= command && vouchedWith >= outcome;
  }

  /** Returns whether the reports prove that, or may still turn out to. */
  public boolean suggest(long command, FailedCommandOutcomes outcomes) {
    return prove(command, outcomes) || (applied >= command && wrong < command);
  }
}
