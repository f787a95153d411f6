// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import java.util.concurrent.TimeUnit;

/**
 * Notices that a connection spends most of its time in the middle of frames. That is so if a frame
 * is large for the speed of the link, or if many frames queue up in front of the link. Confined to
 * the event loop.
 */
final class BusyLinkDetector {
  /** Shortest time that is judged, and so the shortest time between two reports. */
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  private boolean isMeasuring;
  private boolean wasInFrame;
  private long periodStart;
  private long readAt;
  private long busy;

  /** Returns whether {@link #onRead} needs to be called although the last frame is complete. */
  boolean isMeasuring() {
    return isMeasuring;
  }

  /**
   * Notes that bytes have arrived. Returns whether a period ends in which the connection was busy.
   *
   * @param isInFrame whether the bytes end in the middle of a frame
   */
  boolean onRead(boolean isInFrame, long now) {
    if (!isMeasuring) {
      periodStart = now;
      busy = 0;
    } else if (wasInFrame) {
      busy += now - readAt;
    }
    isMeasuring = true;
    wasInFrame = isInFrame;
    readAt = now;
    long period = now - periodStart;
    if (period < PERIOD_NANOS) {
      return false;
    }
    boolean wasBusy = busy >= period / 2;
    isMeasuring = isInFrame;
    periodStart = now;
    busy = 0;
    return wasBusy;
  }
}
