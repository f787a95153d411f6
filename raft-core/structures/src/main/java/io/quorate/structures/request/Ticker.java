// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.concurrent.MemoryRetry;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A monotonic clock with a timer, which tests replace by virtual time. */
public interface Ticker {
  /** The delay that ends the turns of {@link #repeat}. */
  long STOP = Long.MIN_VALUE;

  /** Returns the time of the clock. */
  long nanos();

  /** Runs a task that never blocks after a delay, unless the timer is closed by then. */
  void schedule(Runnable task, long delayNanos);

  /**
   * Returns an action that gives a task to the timer at once, and waits for memory if it must. Its
   * caller must hold no monitor.
   */
  default Runnable trigger(Runnable task) {
    return MemoryRetry.runnable(() -> schedule(task, 0));
  }

  /**
   * Runs a task until the next delay is {@link #STOP}. Each turn first plans the next one, so
   * neither a failure of the task nor a full heap ends the turns. The turn that gets {@link #STOP}
   * does not run the task.
   */
  default void repeat(Runnable task, long firstDelayNanos, LongSupplier nextDelayNanos) {
    class Turn implements Runnable {
      final Supplier<Boolean> planNext = MemoryRetry.supplier(() -> {
        long delay = nextDelayNanos.getAsLong();
        if (delay != STOP) {
          schedule(this, delay);
        }
        return delay != STOP;
      });

      @Override
      public void run() {
        if (planNext.get()) {
          task.run();
        }
      }
    }
    schedule(new Turn(), firstDelayNanos);
  }
}
