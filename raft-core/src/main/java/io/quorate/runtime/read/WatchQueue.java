// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.runtime.worker.Workers;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Watches whose conditions must run again, in turn. Conditions that do not hold get only a share of
 * the applier's time, so many watches delay each other, and hardly the commands.
 */
final class WatchQueue {
  /** Longest time for which conditions run before the next batch of commands. */
  private static final long TURN_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /**
   * Length of the pause after a turn, as a multiple of the time that was spent in vain. So such
   * conditions get a sixteenth of the time.
   */
  private static final int PAUSE_FACTOR = 15;

  /** A turn may only seem long, for example because of the garbage collector. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The watch that has been due for the longest time is the first. */
  final ArrayDeque<PendingWatch<?>> due = new ArrayDeque<>(1);

  private final Workers workers;
  private final BooleanSupplier isClosed;
  private final Predicate<PendingWatch<?>> look;
  private long pausedUntil;

  /**
   * Creates an empty queue.
   *
   * @param look runs the condition of a watch, and returns whether the watch goes on waiting
   */
  WatchQueue(Workers workers, BooleanSupplier isClosed, Predicate<PendingWatch<?>> look) {
    this.workers = workers;
    this.isClosed = isClosed;
    this.look = look;
  }

  /** Runs conditions, if it is their turn. Returns the time of the next call, or Long.MAX_VALUE. */
  long onTime(long now) {
    if (!due.isEmpty() && now - pausedUntil >= 0) {
      takeTurn(workers.nanoTime());
    }
    return due.isEmpty() ? Long.MAX_VALUE : pausedUntil;
  }

  private void takeTurn(long begin) {
    long now = begin;
    long inVain = 0;
    while (!due.isEmpty() && now - begin < TURN_NANOS && !isClosed.getAsBoolean()) {
      long before = now;
      boolean waits = look.test(due.removeFirst());
      now = workers.nanoTime();
      inVain += waits ? now - before : 0;
    }
    pausedUntil = now + Math.min(PAUSE_FACTOR * inVain, MAX_PAUSE_NANOS);
  }
}
