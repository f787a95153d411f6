// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.quorum;

import java.util.function.LongUnaryOperator;

/** The rule that says when a leader may commit entries (paper §5.4.2, dissertation §3.6.2). */
public final class CommitRule {
  private CommitRule() {}

  /**
   * Returns the new commit index of a leader.
   *
   * @param onQuorum highest index that is on the disks of a quorum
   * @param commitIndex commit index so far
   * @param currentTerm term of the leader
   * @param termAt returns the term of each entry in the leader's log
   */
  public static long advance(
      long onQuorum, long commitIndex, long currentTerm, LongUnaryOperator termAt) {
    // An entry of an earlier term can be on a majority of the disks, and a later leader can still
    // overwrite it (paper, figure 8). So the leader never commits such an entry by counting. The
    // entry commits together with the first entry of the leader's own term that reaches a majority.
    if (onQuorum <= commitIndex || termAt.applyAsLong(onQuorum) != currentTerm) {
      return commitIndex;
    }
    return onQuorum;
  }
}
