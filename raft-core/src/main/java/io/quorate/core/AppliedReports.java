// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.message.FollowerReport;

/**
 * What a follower has ever told this leader that it has applied, also before a restart.
 *
 * <p>A command may succeed only because the state contains an earlier one that counts as failed.
 * The follower knows that once its log has the outcome of the earlier command, and then reports no
 * later one. So a report proves more if the follower's log was longer.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class AppliedReports {
  private long applied;

  /** Last applied entry in the strongest report that asks for no snapshot. */
  private long vouched;

  /** Last entry that the follower has confirmed with that report. */
  private long vouchedWith;

  /**
   * Notes a report.
   *
   * @param matchIndex last entry that the follower has confirmed in the same answer, or 0
   */
  void onReport(FollowerReport report, long matchIndex) {
    long reached = report.appliedBefore() ? report.failedIndex() : report.lastApplied();
    applied = Math.max(applied, reached);
    if (reached >= vouched && matchIndex >= vouchedWith && !report.needsSnapshot()) {
      vouched = reached;
      vouchedWith = matchIndex;
    }
  }

  /**
   * Returns whether the follower has applied this command, whose outcome is open. It may fail on
   * the command now, because it was started again with another release.
   */
  boolean contain(long command) {
    return applied >= command;
  }

  /** Returns whether the follower has applied this command to a state without failed commands. */
  boolean prove(long command, OutcomeHistory outcomes) {
    long outcome = outcomes.lastFailureAcross(command);
    return outcome == 0 ? contain(command) : vouched >= command && vouchedWith >= outcome;
  }
}
