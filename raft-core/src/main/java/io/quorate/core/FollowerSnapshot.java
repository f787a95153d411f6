// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.message.FollowerReport;
import io.quorate.model.NodeId;

/** The snapshot that is on its way from the leader to one follower, if there is one. */
final class FollowerSnapshot {
  private final NodeId follower;
  private long index;

  /** The snapshot lets the follower shorten its log. */
  private boolean isKept;

  FollowerSnapshot(NodeId follower) {
    this.follower = follower;
  }

  /** Returns the index of the snapshot, or 0 if none is on its way. */
  long index() {
    return index;
  }

  boolean isUnderWay() {
    return index > 0;
  }

  /** Returns whether a snapshot is on its way for another reason than to shorten the log. */
  boolean isSentToRestore() {
    return isUnderWay() && !isKept;
  }

  /** Returns whether the follower has asked for a snapshot, or lacks the one that it must keep. */
  boolean isAwaited(FollowerReport report) {
    return report.needsSnapshot() || (isKept && report.lastApplied() < index);
  }

  void onSent(long sentIndex) {
    index = sentIndex;
    isKept = false;
  }

  /** Notes that a snapshot was sent to shorten the log of a witness, or one on a full disk. */
  void onSentToKeep(long sentIndex) {
    index = sentIndex;
    isKept = true;
  }

  void onFailed() {
    index = 0;
  }

  /** Stops a snapshot that is on its way. */
  void cancel(Outbox outbox) {
    if (isUnderWay()) {
      index = 0;
      outbox.add(new Effect.CancelSnapshot(follower));
    }
  }
}
