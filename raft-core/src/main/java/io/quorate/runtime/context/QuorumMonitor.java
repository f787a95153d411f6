// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;

/**
 * Tells whether a leader may depend on a follower that waits for a snapshot. A long pause after a
 * failure saves work only as long as the others commit without that follower. Each object belongs
 * to one thread.
 *
 * <p>Design: {@code docs/design/network.md}.
 */
public final class QuorumMonitor {
  private final long electionTimeout;

  /** First entry that was not committed at the last look, or 0. */
  private long uncommitted;

  private long uncommittedSince;

  public QuorumMonitor(long electionTimeout) {
    this.electionTimeout = electionTimeout;
  }

  /** Returns the longest pause before a retry while the quorum is short. */
  public long shortPause() {
    return electionTimeout;
  }

  /**
   * Returns whether this server leads, and writes wait or would wait: no quorum can store entries,
   * the commit index stands still, or the outcome of a command is open. Only the calls of this
   * method measure for how long the commit index has stood still, so the first call does not see a
   * stall.
   */
  public boolean isShort(CoreStatus status, long now) {
    long next = status.commitIndex() < status.last().index() ? status.commitIndex() + 1 : 0;
    if (next != uncommitted) {
      uncommitted = next;
      uncommittedSince = now;
    }
    return status.role() == RaftRole.LEADER
        && (status.diskFull()
            || status.stalledIndex() > 0
            || (uncommitted > 0 && now - uncommittedSince >= electionTimeout)
            || !Quorum.isReached(status.configuration(), voter -> canStore(voter, status, now)));
  }

  private boolean canStore(NodeId voter, CoreStatus status, long now) {
    for (FollowerStatus follower : status.progress()) {
      if (follower.id().equals(voter)) {
        return follower.heardAt() > now - electionTimeout
            && follower.matchIndex() >= status.base().index()
            && !follower.diskFull()
            && !follower.lostDisk();
      }
    }
    return voter.equals(status.self());
  }
}
