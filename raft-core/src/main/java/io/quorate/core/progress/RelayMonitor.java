// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

/** The leader's judgement of the member that sends the entries to a learner in its place (N3). */
public final class RelayMonitor {
  /** Time since which the learner has lacked committed entries and received none, or -1. */
  private long lacksSince = -1;

  private boolean isNeglected;

  /**
   * Returns whether the source has left the learner without committed entries for this long. Once
   * this is so, it stays so until the learner has caught up.
   */
  public boolean neglects(Progress learner, long commitIndex, long timeoutNanos, long now) {
    if (learner.matchIndex() >= commitIndex) {
      lacksSince = -1;
      isNeglected = false;
    } else if (lacksSince < 0 || (!isNeglected && learner.progressAt() > lacksSince)) {
      lacksSince = now;
    } else {
      isNeglected |= now - lacksSince >= timeoutNanos;
    }
    return isNeglected;
  }
}
