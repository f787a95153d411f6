// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import io.quorate.core.api.SnapshotNeed;
import java.util.function.BooleanSupplier;

/**
 * The need of other servers for a snapshot with a copy of the state. The core repeats its request
 * with each heartbeat, but a copy can take minutes. Only the applier uses this class.
 */
public final class FullSnapshotDemand {
  /** Factor between the time of a failed copy and the pause after it. */
  private static final int PAUSE_FACTOR = 4;

  /** Index that a copy must reach, or 0. */
  private long wanted;

  /** Index of the newest copy that this node has written. */
  private long written;

  /** A stored copy is damaged, and must be replaced even at the same index. */
  private boolean isDamaged;

  private long begunAt;
  private long pausedUntil;

  /** End of the pause for an urgent request. */
  private long shortPauseUntil;

  /**
   * Notes a request, unless a copy has just failed.
   *
   * @param isUrgent returns whether the quorum or a new member may depend on the copy
   */
  public void add(SnapshotNeed need, long now, BooleanSupplier isUrgent) {
    if (now - pausedUntil >= 0 || (now - shortPauseUntil >= 0 && isUrgent.getAsBoolean())) {
      wanted = Math.max(wanted, need instanceof SnapshotNeed.Copy copy ? copy.index() : 0);
      isDamaged |= need instanceof SnapshotNeed.Replacement;
    }
  }

  public boolean isOpen() {
    return isDamaged || wanted > written;
  }

  /**
   * Returns whether a copy is wanted, and one at this index would be new or replace a damaged one.
   */
  public boolean isOpenAt(long index) {
    return isDamaged || (wanted > written && index > written);
  }

  /** Forgets the requests, because an attempt serves them or none can. */
  public void take(long now) {
    wanted = 0;
    isDamaged = false;
    begunAt = now;
  }

  public void onWritten(long index) {
    written = index;
  }

  /** Forgets the newest copy and the requests that it has served, if it has this index. */
  public void onReleased(long index) {
    if (index == written) {
      wanted = wanted > written ? wanted : 0;
      written = 0;
    }
  }

  /** Ignores requests for at least this time, in which light snapshots compact the log. */
  public void onFailed(long now, long pause) {
    wanted = 0;
    isDamaged = false;
    shortPauseUntil = now + pause;
    pausedUntil = now + Math.max(pause, PAUSE_FACTOR * (now - begunAt));
  }
}
