// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.spi.RequestFuture;

/** A monotonic clock with a timer, which tests replace by virtual time. */
public interface Ticker {
  /** Returns the time of the clock. */
  long nanos();

  /** Runs a task that never blocks after a delay, unless the timer is closed by then. */
  void schedule(Runnable task, long delayNanos);

  /**
   * Repeats the step that plans a timer's next turn until the heap has room for it. The caller must
   * hold no monitor, and must have created the step earlier, because that needs memory too.
   */
  static void planSurely(Runnable step) {
    while (true) {
      try {
        step.run();
        return;
      } catch (OutOfMemoryError e) {
        RequestFuture.awaitMemory();
      }
    }
  }
}
