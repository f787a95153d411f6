// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.core.api.CoreOptions;
import io.quorate.message.types.FollowerReport;
import org.jspecify.annotations.Nullable;

/**
 * The leader's knowledge of whether a follower's disk is full, and whether the follower can empty
 * its log by itself ({@code FullDiskCompaction}).
 *
 * <p>A follower compacts only what it has applied. Without further entries, it can never apply
 * those of a deposed leader, those whose commit the leader has compacted, or those behind a failed
 * command whose outcome it lacks. If they fill its disk, only a snapshot of the leader frees it.
 *
 * <p>The wait for that snapshot outlasts the term, because each term may be shorter than the wait.
 *
 * <p>The wait doubles after each failed transfer, up to five times, but is two election timeouts
 * while no quorum has room. A restart forgets the wait, and the transfer must fit into the
 * consecutive terms of one leader.
 *
 * <p>Announcing the commit in place of the snapshot would be unsafe, because the follower may lack
 * a command's outcome.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class FullDiskFollower {
  /** Number of election timeouts in which the follower's own snapshots may still free the disk. */
  private static final int TIMEOUTS_TO_FREE_DISK = 20;

  /** Number of times that the wait doubles after a failed snapshot. */
  private static final int MAX_DOUBLINGS = 5;

  /** Number of election timeouts after a failed snapshot, while no quorum has room. */
  private static final int URGENT_TIMEOUTS = 2;

  private static final long UNKNOWN = -1;

  /**
   * What a leader remembers of a full disk for its next term.
   *
   * @param lastApplied index at which the follower's state machine has stood since that time
   */
  public record Wait(long lastApplied, long since, int doublings) {}

  private final long electionTimeout;

  /** No quorum has room without the full disks. */
  private boolean isUrgent;

  /** Wait from an earlier term of this leader, until the follower's first report in this one. */
  private @Nullable Wait earlier;

  /** Newest report. It also counts after a snapshot, whose answer says nothing about the disk. */
  private FollowerReport report = FollowerReport.NONE;

  /** Time since which the disk has been full, and neither an entry nor a snapshot has helped. */
  private long unchangedSince;

  /** Index of the follower's last entry, whether or not it matches the leader's log. */
  private long lastIndex = UNKNOWN;

  /** Index of the last snapshot that the follower has stored. It may not be restored yet. */
  private long snapshotIndex;

  private int doublings;

  FullDiskFollower(CoreOptions options) {
    electionTimeout = options.electionTimeout();
  }

  /** Notes whether the leader refuses commands because no quorum has room. */
  public void setUrgent(boolean urgent) {
    isUrgent = urgent;
  }

  /** Goes on with the wait of an earlier term, unless the follower has applied entries since. */
  public void resume(@Nullable Wait wait) {
    earlier = wait;
  }

  public void onReport(FollowerReport newest, long now) {
    Wait wait = currentWait();
    if (wait == null || wait.lastApplied != newest.lastApplied()) {
      doublings = 0;
      waitAgain(now);
    } else {
      doublings = wait.doublings;
      unchangedSince = wait.since;
    }
    earlier = null;
    report = newest;
  }

  /** Returns the wait that goes on, or null if the disk had room at the last report. */
  public @Nullable Wait currentWait() {
    return isFull() ? new Wait(report.lastApplied(), unchangedSince, doublings) : earlier;
  }

  /** Notes that the follower has stored the snapshot of this index. */
  public void onSnapshot(long index, long now) {
    snapshotIndex = Math.max(snapshotIndex, index);
    waitAgain(now);
  }

  /** Puts off the next snapshot, which may not fit either, and can cost a copy of a database. */
  public void onSnapshotFailed(long now) {
    if (isOverdue(now)) {
      doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
      waitAgain(now);
    }
  }

  private void waitAgain(long now) {
    unchangedSince = now;
    lastIndex = UNKNOWN;
  }

  public boolean isFull() {
    return report.diskFull();
  }

  /** Returns whether the leader must find out where the follower's log ends. */
  public boolean needsLastIndex(long now) {
    return isOverdue(now) && lastIndex == UNKNOWN;
  }

  /** Notes where the follower's log ends. Earlier answers may precede entries in flight. */
  public void onLastIndex(long index, long now) {
    if (isOverdue(now)) {
      lastIndex = index;
    }
  }

  /** Notes an acknowledged entry. A full disk still gets those for which the quorum needs it. */
  public void onMatch(long index, long now) {
    if (lastIndex != UNKNOWN && index > lastIndex) {
      waitAgain(now);
    }
  }

  /** Returns whether the disk stays full, and has entries that the follower cannot compact. */
  public boolean isStuck(long now) {
    return isOverdue(now)
        && (report.needsSnapshot() || lastIndex > Math.max(report.lastApplied(), snapshotIndex));
  }

  private boolean isOverdue(long now) {
    int timeouts = isUrgent && doublings > 0 ? URGENT_TIMEOUTS : TIMEOUTS_TO_FREE_DISK << doublings;
    return isFull() && now - unchangedSince >= timeouts * electionTimeout;
  }
}
