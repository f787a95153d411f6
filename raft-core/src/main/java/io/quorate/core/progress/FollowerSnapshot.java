// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Outbox;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.NodeId;

/** The snapshot that is on its way from the leader to one follower, if there is one. */
public final class FollowerSnapshot {
  /** Number of election timeouts for which the wait for a first snapshot counts as progress. */
  private static final int MAX_EXCUSES = 600;

  private final NodeId follower;
  private long index;
  private long receivedBytes;
  private long bytes;

  /** The snapshot lets the follower shorten its log. */
  private boolean isKept;

  /** The follower may begin with the first entry, because it cannot get a first snapshot. */
  private boolean isWaived;

  private int excuses;

  FollowerSnapshot(NodeId follower) {
    this.follower = follower;
  }

  /** Returns the index of the snapshot, or 0 if none is on its way. */
  public long index() {
    return index;
  }

  public boolean isUnderWay() {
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

  /** Notes how much of the snapshot has arrived. */
  public void onProgress(long received, long size) {
    if (isUnderWay()) {
      receivedBytes = received;
      bytes = size;
    }
  }

  public long receivedBytes() {
    return receivedBytes;
  }

  /** Returns the size of the snapshot on its way, or 0 if no part of one has arrived. */
  public long bytes() {
    return bytes;
  }

  public void onSent(long sentIndex) {
    index = sentIndex;
    isKept = false;
  }

  /** Notes that a snapshot was sent to shorten the log of a witness, or one on a full disk. */
  public void onSentToKeep(long sentIndex) {
    index = sentIndex;
    isKept = true;
  }

  public boolean isWaived() {
    return isWaived;
  }

  public void waive() {
    isWaived = true;
  }

  /** Counts an election timeout without a first snapshot. Returns false if there were too many. */
  public boolean excuseWait() {
    excuses = Math.min(excuses, MAX_EXCUSES) + 1;
    return excuses <= MAX_EXCUSES;
  }

  /** Forgets what held for the follower's earlier disk. */
  void onRestart() {
    isWaived = false;
    excuses = 0;
  }

  public void onFailed() {
    clear();
  }

  private void clear() {
    index = 0;
    receivedBytes = 0;
    bytes = 0;
  }

  /** Stops a snapshot that is on its way. */
  public void cancel(Outbox outbox) {
    if (isUnderWay()) {
      clear();
      outbox.add(new Effect.CancelSnapshot(follower));
    }
  }
}
