// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.quorate.text.LogQueue;
import io.quorate.text.SafeLogger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Real time and daemon threads. The timer has a thread of its own, so that no callback can delay a
 * renewal. That thread and three reserves for the process's limit of threads run until the close.
 * All others end when they are idle.
 */
public final class ThreadScheduler implements Scheduler {
  private static final SafeLogger LOG = SafeLogger.of(ThreadScheduler.class);

  private static final int CALLBACK_THREADS = 16;
  private static final int MAX_SPARE_THREADS = 1000;
  private static final int IDLE_SECONDS = 10;
  private static final long WALL_OFFSET_NANOS = SECONDS.toNanos(600);

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
      1,
      task -> daemon(new Thread(() -> LogQueue.run(task), "quorate-structures-timer")),
      new ThreadPoolExecutor.DiscardPolicy());

  @SuppressWarnings("ErroneousThreadPoolConstructorChecker") // resize raises the core size.
  private final ThreadPoolExecutor callbacks = new ThreadPoolExecutor(
      CALLBACK_THREADS,
      CALLBACK_THREADS + MAX_SPARE_THREADS,
      IDLE_SECONDS,
      SECONDS,
      new LinkedBlockingQueue<>(),
      task -> daemon(new CallbackThread(task, this)));

  private final ThreadPoolExecutor leaseCallbacks = new ThreadPoolExecutor(
      0,
      Integer.MAX_VALUE,
      IDLE_SECONDS,
      SECONDS,
      new SynchronousQueue<>(),
      task -> daemon(new CallbackThread(task, null)));

  /** The pools with one thread that must not end. */
  private final List<ThreadPoolExecutor> resident = new ArrayList<>(List.of(timer));

  private final Executor forListeners = withReserve(this::runListener);
  private final Executor forLeases = withReserve(leaseCallbacks);
  private final Executor forLosses = withReserve(leaseCallbacks);

  /** The threads for listeners that wait for the structures. */
  private int waiting;

  private boolean lacksSpares;

  private volatile long wallOffset;
  private volatile long wallOffsetValidUntil = System.nanoTime();

  private static final class CallbackThread extends Thread {
    /** The scheduler whose listeners this thread runs, or null if it runs none. */
    final @Nullable ThreadScheduler owner;

    CallbackThread(Runnable task, @Nullable ThreadScheduler owner) {
      super(task, "quorate-structures-callback");
      this.owner = owner;
    }
  }

  public ThreadScheduler() {
    timer.setKeepAliveTime(IDLE_SECONDS, SECONDS);
    callbacks.allowCoreThreadTimeOut(true);
    try {
      resident.forEach(ThreadPoolExecutor::prestartCoreThread);
    } catch (OutOfMemoryError e) {
      close();
      throw e;
    }
  }

  private Executor withReserve(Executor threads) {
    ThreadPoolExecutor pool = new ThreadPoolExecutor(
        1,
        1,
        1,
        NANOSECONDS,
        new LinkedBlockingQueue<>(),
        task -> daemon(new CallbackThread(task, null)));
    resident.add(pool);
    Executor reserve = turn -> {
      try {
        pool.execute(turn);
      } catch (OutOfMemoryError e) {
        if (pool.getPoolSize() == 0) {
          throw new RejectedExecutionException(e);
        }
        throw e;
      }
    };
    return new RetryingExecutor(threads, reserve, this);
  }

  private void runListener(Runnable turn) {
    try {
      callbacks.execute(turn);
    } catch (OutOfMemoryError e) {
      // Below its size, the pool starts a thread even if others are idle.
      if (callbacks.getQueue().isEmpty()) {
        callbacks.getQueue().add(turn);
      }
      throw e;
    }
  }

  /** Lets all idle threads end once they are not needed, because a user may close only the node. */
  public void keepThreadsWhile(BooleanSupplier areNeeded) {
    if (areNeeded.getAsBoolean()) {
      schedule(() -> keepThreadsWhile(areNeeded), MAX_DELAY_NANOS);
    } else {
      endIdleThreads();
    }
  }

  private void endIdleThreads() {
    resident.forEach(pool -> pool.allowCoreThreadTimeOut(true));
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  /** Reads the wall clock rarely, because a coarse or frozen one would otherwise move each tick. */
  @Override
  public long wallOffsetNanos() {
    if (nanos() - wallOffsetValidUntil >= 0) {
      Instant wall = Instant.now();
      wallOffset = wall.getEpochSecond() * 1_000_000_000 + wall.getNano() - nanos();
      wallOffsetValidUntil = nanos() + WALL_OFFSET_NANOS;
    }
    return wallOffset;
  }

  @Override
  public void schedule(Runnable task, long delayNanos) {
    Future<?> _ = timer.schedule(() -> runLogged(task), delayNanos, NANOSECONDS);
  }

  @Override
  public Executor callbacks() {
    return forListeners;
  }

  @Override
  public Executor leaseCallbacks() {
    return forLeases;
  }

  @Override
  public Executor losses() {
    return forLosses;
  }

  @Override
  public boolean isCallbackThread() {
    return Thread.currentThread() instanceof CallbackThread;
  }

  @Override
  public void beginWait() {
    countWaiting(1);
  }

  @Override
  public void endWait() {
    countWaiting(-1);
  }

  @Override
  public void expectWait(CompletableFuture<?> future) {
    if (!future.isDone()
        && Thread.currentThread() instanceof CallbackThread thread
        && thread.owner != null) {
      ThreadScheduler owner = thread.owner;
      owner.resize(1);
      CompletableFuture<?> _ = future.whenComplete((_, failure) -> owner.resize(-1));
    }
  }

  private static void countWaiting(int change) {
    if (Thread.currentThread() instanceof CallbackThread thread && thread.owner != null) {
      thread.owner.resize(change);
    }
  }

  private synchronized void resize(int change) {
    waiting += change;
    try {
      callbacks.setCorePoolSize(CALLBACK_THREADS + Math.min(waiting, MAX_SPARE_THREADS));
    } catch (OutOfMemoryError _) {
      startSparesLater();
    }
  }

  private synchronized void startSparesLater() {
    if (!lacksSpares) {
      lacksSpares = true;
      schedule(this::startSpares, RetryingExecutor.PAUSE_NANOS);
    }
  }

  private synchronized void startSpares() {
    lacksSpares = false;
    try {
      callbacks.prestartAllCoreThreads();
    } catch (OutOfMemoryError _) {
      startSparesLater();
    }
  }

  /** Lets the threads of the callbacks end, but still delivers late news, such as a lost lock. */
  @Override
  public void close() {
    timer.shutdownNow();
    endIdleThreads();
    callbacks.setKeepAliveTime(1, NANOSECONDS);
    leaseCallbacks.setKeepAliveTime(1, NANOSECONDS);
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      LOG.error("A timer of the structures has failed", e);
    }
  }

  private static Thread daemon(Thread thread) {
    thread.setDaemon(true);
    return thread;
  }
}
