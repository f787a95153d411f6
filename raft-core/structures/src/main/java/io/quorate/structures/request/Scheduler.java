// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The clock and the threads of a session, which tests replace by virtual time. */
public interface Scheduler extends Ticker {
  /** A task cannot be cancelled, so a longer wait takes steps that let go of what has ended. */
  long MAX_DELAY_NANOS = 10_000_000_000L;

  /**
   * Returns what to add to {@link #nanos} for the time of the wall clock. It may be wrong, and may
   * jump.
   */
  long wallOffsetNanos();

  /**
   * Returns the last tick that is not after a deadline, or the next tick if that one has passed.
   *
   * <p>Ticks are the multiples of their length on the wall clock, so the periodic requests of all
   * processes arrive together, and share a commit or a round of heartbeats. The wall clock only
   * shifts the ticks, and can never put one later than the deadline or than one length from now.
   */
  default long tickBy(long deadline, long tickNanos) {
    long now = nanos();
    long latest = now + Math.max(deadline - now, tickNanos);
    return latest - Math.floorMod(latest + wallOffsetNanos(), tickNanos);
  }

  /** Returns the executor for listeners, which may block. It also works after the close. */
  Executor callbacks();

  /**
   * Returns the executor that starts services and completes futures. While threads can start, no
   * task waits for another. It also works after the close.
   */
  Executor leaseCallbacks();

  /**
   * Returns an executor like {@link #leaseCallbacks} that tells holders of their losses, and stops
   * the services of deposed leaders. If no thread can start, its tasks wait only for each other.
   */
  Executor losses();

  /** Returns whether the calling thread runs a callback. */
  boolean isCallbackThread();

  /**
   * Notes that the calling thread begins to wait for something that may need a listener. If it runs
   * a listener, another thread takes its place until {@link #endWait}.
   */
  default void beginWait() {}

  default void endWait() {}

  /** Works like {@link #beginWait}, but until a future completes. */
  default void expectWait(CompletableFuture<?> future) {}

  void close();
}
