// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.text.SafeLogger;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * An executor that loses no task if no thread can start. Such a task runs on the reserved thread,
 * on a thread that has finished another task, or on a new one when the limit has passed, whichever
 * comes first. Safe for use by any thread.
 *
 * <p>The threads get turns instead of tasks, because a pool can queue what it seems to refuse.
 */
final class PatientExecutor implements Executor {
  private static final SafeLogger LOG = SafeLogger.queued(PatientExecutor.class);

  /** Time without another attempt, because the JVM prints a warning for each one that fails. */
  static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Executor threads;
  private final Executor reserve;
  private final Ticker ticker;
  private final Runnable turn = this::runTurn;

  // Guarded by this.
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  /** Number of tasks for which no thread has accepted a turn. */
  private int owed;

  private boolean isPaused;
  private boolean isReserveCalled;
  private long nextWarningAt;

  /**
   * Creates an executor.
   *
   * @param reserve has a running thread until the structures are closed
   */
  PatientExecutor(Executor threads, Executor reserve, Ticker ticker) {
    this.threads = threads;
    this.reserve = reserve;
    this.ticker = ticker;
    this.nextWarningAt = ticker.nanos();
  }

  @Override
  public void execute(Runnable task) {
    boolean mayTry;
    synchronized (this) {
      tasks.add(task);
      mayTry = !isPaused;
    }
    if (!mayTry || !offerTurn()) {
      owe();
    }
  }

  private boolean offerTurn() {
    try {
      threads.execute(turn);
      return true;
    } catch (OutOfMemoryError | RejectedExecutionException e) {
      if (isWarningDue()) {
        LOG.warn(
            "No thread can start, so callbacks of the structures wait for one: {}", e.toString());
      }
      return false;
    }
  }

  private synchronized boolean isWarningDue() {
    boolean isDue = ticker.nanos() - nextWarningAt >= 0;
    if (isDue) {
      nextWarningAt = ticker.nanos() + WARNING_NANOS;
    }
    return isDue;
  }

  private void owe() {
    try {
      if (noteDebt()) {
        reserve.execute(this::runOnReserve);
      }
    } catch (OutOfMemoryError | RejectedExecutionException e) {
      runOnReserve(); // The structures are closed, so only this thread is left.
    }
  }

  /** Returns whether the reserve must be called. */
  private synchronized boolean noteDebt() {
    owed++;
    if (!isPaused) {
      ticker.schedule(this::retry, PAUSE_NANOS);
      isPaused = true;
    }
    boolean isFirst = !isReserveCalled;
    isReserveCalled = true;
    return isFirst;
  }

  private void retry() {
    synchronized (this) {
      isPaused = false;
    }
    while (takeDebt()) {
      if (!offerTurn()) {
        owe();
        return;
      }
    }
  }

  /** Runs one task at a time, because another executor may share the reserve. */
  private void runOnReserve() {
    synchronized (this) {
      isReserveCalled = false;
    }
    if (takeDebt()) {
      if (takeDebt()) {
        owe();
      }
      runNext();
    }
  }

  private void runTurn() {
    runNext();
    while (takeDebt()) {
      boolean unused = Thread.interrupted();
      runNext();
    }
  }

  private synchronized boolean takeDebt() {
    if (owed == 0) {
      return false;
    }
    owed--;
    return true;
  }

  private void runNext() {
    Runnable task;
    synchronized (this) {
      task = tasks.poll();
    }
    try {
      if (task != null) {
        task.run();
      }
    } catch (RuntimeException | VirtualMachineError e) {
      // A thread that ends here could not be replaced.
      LOG.error("A callback of the structures has failed", e);
    }
  }
}
