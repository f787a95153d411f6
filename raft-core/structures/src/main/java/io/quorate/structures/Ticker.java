// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

/** A monotonic clock with a timer, which tests replace by virtual time. */
interface Ticker {
  /** Returns the time of the clock. */
  long nanos();

  /** Runs a task that never blocks after a delay, unless the timer is closed by then. */
  void schedule(Runnable task, long delayNanos);
}
