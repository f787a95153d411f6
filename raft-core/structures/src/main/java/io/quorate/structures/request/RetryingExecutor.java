// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.text.SafeLogger;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An executor that loses no task if no thread can start. Such a task runs on the reserved thread,
 * on a thread that has finished another task, or on a new one when the limit has passed, whichever
 * comes first. Safe for use by any thread.
 *
 * <p>The threads get turns instead of tasks, because a pool can queue what it seems to refuse. If
 * the heap is full, a caller waits for memory.
 */
public final class RetryingExecutor implements Executor {
  private static final SafeLogger LOG = SafeLogger.queued(RetryingExecutor.class);

  /** Time without another attempt, because the JVM prints a warning for each one that fails. */
  public static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Executor threads;
  private final Ticker ticker;
  private final Runnable turn = this::runTurn;
  private final Consumer<Runnable> enqueue = MemoryRetry.consumer(this::add);
  private final Runnable callReserve;

  // Guarded by this. An ArrayDeque would lose its content if it could not grow.
  private final Queue<Runnable> tasks = new LinkedBlockingQueue<>();

  /** Number of tasks for which no thread has accepted a turn. */
  private int owed;

  private volatile boolean isPaused;
  private boolean isReserveCalled;
  private long nextWarningAt;

  /**
   * Creates an executor.
   *
   * @param reserve has a running thread, and rejects tasks only after the structures have ended
   */
  public RetryingExecutor(Executor threads, Executor reserve, Ticker ticker) {
    this.threads = threads;
    Runnable turnOfReserve = this::runOnReserve;
    this.callReserve = MemoryRetry.runnable(() -> reserve.execute(turnOfReserve));
    this.ticker = ticker;
    this.nextWarningAt = ticker.nanos();
  }

  @Override
  public void execute(Runnable task) {
    enqueue.accept(task);
    if (isPaused || !offerTurn()) {
      owe();
    }
  }

  private synchronized void add(Runnable task) {
    tasks.add(task);
  }

  private boolean offerTurn() {
    try {
      threads.execute(turn);
      return true;
    } catch (OutOfMemoryError | RejectedExecutionException e) {
      warn(e);
      return false;
    }
  }

  private synchronized void warn(Throwable refusal) {
    try {
      if (ticker.nanos() - nextWarningAt >= 0) {
        LOG.warn(
            "No thread can start, so callbacks of the structures wait for one: {}",
            refusal.toString());
        nextWarningAt = ticker.nanos() + WARNING_NANOS;
      }
    } catch (OutOfMemoryError _) {
      // The task matters more than the line.
    }
  }

  private void owe() {
    if (noteDebt()) {
      try {
        callReserve.run();
      } catch (RejectedExecutionException _) {
        runOnReserve(); // The structures have ended, so only this thread is left.
      }
    }
  }

  /** Returns whether the reserve must be called. */
  private synchronized boolean noteDebt() {
    owed++;
    if (!isPaused) {
      try {
        ticker.schedule(this::retry, PAUSE_NANOS);
        isPaused = true;
      } catch (OutOfMemoryError _) {
        // The reserve runs the task, and the next refusal plans the retry.
      }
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

  private void runOnReserve() {
    synchronized (this) {
      isReserveCalled = false;
    }
    runOwed();
  }

  private void runTurn() {
    runNext();
    runOwed();
  }

  private void runOwed() {
    while (takeDebt()) {
      var _ = Thread.interrupted();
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
      io.quorate.text.Failures.log(LOG, "A callback of the structures has failed", e);
    }
  }
}
