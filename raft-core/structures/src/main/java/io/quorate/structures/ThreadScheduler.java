// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.quorate.text.SafeLogger;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Real time and daemon threads, which end when they are idle. The timer has a thread of its own, so
 * that no callback can delay a renewal.
 */
final class ThreadScheduler implements Scheduler {
  private static final SafeLogger LOG = SafeLogger.of(ThreadScheduler.class);
  private static final int CALLBACK_THREADS = 16;
  private static final int MAX_SPARE_THREADS = 1000;
  private static final int IDLE_SECONDS = 10;

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
      1,
      task -> daemon(new Thread(task, "quorate-structures-timer")),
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

  /** The threads for listeners that wait for a lock or a leadership. */
  private int waiting;

  private static final class CallbackThread extends Thread {
    /** The scheduler whose listeners this thread runs, or null if it runs none. */
    final @Nullable ThreadScheduler owner;

    CallbackThread(Runnable task, @Nullable ThreadScheduler owner) {
      super(task, "quorate-structures-callback");
      this.owner = owner;
    }
  }

  ThreadScheduler() {
    timer.setKeepAliveTime(IDLE_SECONDS, SECONDS);
    timer.allowCoreThreadTimeOut(true);
    callbacks.allowCoreThreadTimeOut(true);
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public void schedule(Runnable task, long delayNanos) {
    Future<?> unused = timer.schedule(() -> runLogged(task), delayNanos, NANOSECONDS);
  }

  @Override
  public Executor callbacks() {
    return callbacks;
  }

  @Override
  public Executor leaseCallbacks() {
    return leaseCallbacks;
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

  private static void countWaiting(int change) {
    if (Thread.currentThread() instanceof CallbackThread thread && thread.owner != null) {
      thread.owner.resize(change);
    }
  }

  private synchronized void resize(int change) {
    waiting += change;
    callbacks.setCorePoolSize(CALLBACK_THREADS + Math.min(waiting, MAX_SPARE_THREADS));
  }

  /** Lets the threads of the callbacks end, but still delivers late news, such as a lost lock. */
  @Override
  public void close() {
    timer.shutdownNow();
    callbacks.setKeepAliveTime(1, NANOSECONDS);
    leaseCallbacks.setKeepAliveTime(1, NANOSECONDS);
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("A timer of the structures has failed", e);
    }
  }

  private static Thread daemon(Thread thread) {
    thread.setDaemon(true);
    return thread;
  }
}
