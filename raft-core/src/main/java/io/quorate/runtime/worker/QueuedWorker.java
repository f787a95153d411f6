// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A worker that shares its threads with others. Only one thread at a time runs it. Tasks that
 * arrive while a batch is handled form the next batch.
 */
final class QueuedWorker<T> implements Workers.Worker<T> {
  private static final SafeLogger LOG = SafeLogger.limited(QueuedWorker.class);

  /** Pause before a worker calls its failure handler again after that has failed. */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Number of queued tasks from which on no task waits. */
  private static final int MAX_WAITING = 1024;

  private final WorkerPool threads;

  /** Thread that runs this worker in place of its pool, or null if the handler may block. */
  private final @Nullable TransportExecutor transportExecutor;

  /** The next time at which to look at the deadline. Only {@link WorkerPool} uses it. */
  final WorkerAlarms.Alarm alarm = new WorkerAlarms.Alarm(this);

  /** The place among the workers that wait for a thread of the pool. */
  final FairQueue.Place<QueuedWorker<?>> place = new FairQueue.Place<>(this);

  /** The worker behind this one. Only {@link ReadyWorkers} uses it. */
  @Nullable
  QueuedWorker<?> nextReady;

  private final Object lock = new Object();

  // Guarded by lock.
  private List<T> queue = new ArrayList<>();
  private Workers.@Nullable Handler<T> handler;
  private Workers.@Nullable FailureHandler<T> onFailure;

  /** A thread runs this worker, or will as soon as it is free. */
  private boolean isScheduled;

  /** The queue has a task that cannot wait. */
  private boolean hasUrgentTask;

  /** Time until which the other queued tasks can wait. */
  private long queuedUntil = Long.MAX_VALUE;

  private long deadline = Long.MAX_VALUE;
  private boolean hasEnded;
  private @Nullable Thread thread;
  private List<Runnable> endActions = List.of();

  /** Changes only under the lock. */
  private volatile boolean isClosed;

  // Only the thread that runs this worker uses these fields.
  private List<T> batch = new ArrayList<>();
  private @Nullable Throwable failure;
  private long handledAt;
  private long turnEndsAt;
  private boolean isTurnOver;

  QueuedWorker(WorkerPool threads, @Nullable TransportExecutor transportExecutor) {
    this.threads = threads;
    this.transportExecutor = transportExecutor;
  }

  /** Returns whether any thread may run this worker, because its handler never blocks. */
  boolean isQuick() {
    return transportExecutor != null;
  }

  @Override
  public boolean post(T task) {
    synchronized (lock) {
      if (isClosed) {
        return false;
      }
      queue.add(task);
      hasUrgentTask = true;
      if (isScheduled || handler == null) {
        return true;
      }
      isScheduled = true;
    }
    WakeupBatch.schedule(this);
    return true;
  }

  @Override
  public boolean postLazily(T task, long latest) {
    boolean canWait;
    synchronized (lock) {
      canWait = !isClosed && queue.size() < MAX_WAITING;
      if (canWait) {
        queue.add(task);
        queuedUntil = Math.min(queuedUntil, latest);
        if (isScheduled || handler == null || deadline <= latest) {
          return true;
        }
        deadline = latest;
      }
    }
    if (!canWait) {
      return post(task);
    }
    threads.runAt(latest, this);
    return true;
  }

  /** Lets another thread run this worker, which counts as scheduled. */
  void wakeThread() {
    if (transportExecutor == null || isClosed) {
      wakePool();
    } else {
      transportExecutor.run(this);
    }
  }

  /** Lets another thread run this worker, and takes along the others that need the same pool. */
  void wakeThreadWith(ReadyWorkers others) {
    if (isQuick()) {
      wakeThread();
    } else {
      threads.runTogether(this, others);
    }
  }

  /** Returns whether only the threads of this pool may run this worker. */
  boolean needs(WorkerPool pool) {
    return !isQuick() && threads == pool;
  }

  void wakePool() {
    threads.run(this);
  }

  /** Returns the time at which the last batch ended. Only the thread that ran it may ask. */
  long handledAt() {
    return handledAt;
  }

  /** Returns whether tasks wait for the next batch. */
  boolean hasTasks() {
    synchronized (lock) {
      return hasUrgentTask;
    }
  }

  @Override
  public boolean isTurnOver() {
    if (!isTurnOver && threads.isShared()) {
      long now = threads.now();
      if (now - turnEndsAt >= 0) {
        isTurnOver = threads.isAwaited(now);
        turnEndsAt = now + Workers.TURN_NANOS;
      }
    }
    return isTurnOver;
  }

  @Override
  public long waitedNanos() {
    return threads.waitedNanos(this);
  }

  @Override
  public void start(Workers.Handler<T> newHandler, Workers.FailureHandler<T> newOnFailure) {
    threads.addWorker();
    synchronized (lock) {
      handler = newHandler;
      onFailure = newOnFailure;
      if (queue.isEmpty()) {
        return;
      }
      isScheduled = true;
    }
    threads.run(this);
  }

  /**
   * Returns whether this worker must run because its deadline has passed. If the deadline has
   * moved, sets another alarm.
   */
  boolean isDue(long now) {
    synchronized (lock) {
      if (isScheduled || hasEnded || deadline == Long.MAX_VALUE) {
        return false;
      }
      if (now - deadline < 0) {
        threads.runAt(deadline, this);
        return false;
      }
      isScheduled = true;
      return true;
    }
  }

  /**
   * Handles one batch. Called by one thread at a time. Never throws, because the worker would then
   * count as scheduled for ever.
   *
   * @param mayEnd false if this thread must not run the end actions, which may block
   * @return whether there is more to do, so that a thread must run this worker again
   */
  boolean run(boolean mayEnd) {
    synchronized (lock) {
      thread = Thread.currentThread();
      List<T> tasks = queue;
      queue = batch;
      batch = tasks;
      hasUrgentTask = false;
      queuedUntil = Long.MAX_VALUE;
    }
    long next = handle();
    List<Runnable> actions = List.of();
    boolean again;
    boolean ends;
    synchronized (lock) {
      thread = null;
      next = Math.min(next, queuedUntil);
      deadline = next;
      ends = mayEnd && isClosed && queue.isEmpty();
      again = !ends && (isClosed || hasUrgentTask || handledAt - next >= 0);
      isScheduled = again;
      if (ends) {
        actions = end();
      }
    }
    if (ends) {
      threads.removeWorker(this);
      runEndActions(actions);
    } else if (!again && next != Long.MAX_VALUE) {
      threads.runAt(next, this);
    }
    return again;
  }

  /** Runs each action, also if an earlier one fails. An iterator would need memory. */
  private void runEndActions(List<Runnable> actions) {
    for (int i = 0; i < actions.size(); i++) {
      try {
        actions.get(i).run();
      } catch (Throwable e) {
        threads.logSurvived(e);
      }
    }
  }

  /** Handles the batch. Returns the next deadline. */
  private long handle() {
    // Users' code may have interrupted this thread, for example in a callback. An interrupted
    // thread cannot sleep, and closes the files that it uses.
    Thread.interrupted();
    long next = Long.MAX_VALUE;
    if (failure == null) {
      try {
        next = isQuick() ? callHandler() : handleInTurn();
      } catch (Throwable e) {
        // The state of the handler may be inconsistent, so it never gets another batch.
        failure = e;
      }
    }
    if (failure != null) {
      next = Long.MAX_VALUE;
      callFailureHandler(failure);
    }
    batch.clear();
    return next;
  }

  private long callHandler() throws Exception {
    long next = handler().handle(batch);
    handledAt = threads.now();
    return next;
  }

  /** Counts the handler's time. Quick workers skip that, and so run in the order of arrival. */
  private long handleInTurn() throws Exception {
    long begunAt = threads.now();
    turnEndsAt = begunAt + Workers.TURN_NANOS;
    isTurnOver = false;
    long next = callHandler();
    place.onTurnEnded(handledAt - begunAt);
    return next;
  }

  private Workers.Handler<T> handler() {
    synchronized (lock) {
      if (handler == null) {
        throw new IllegalStateException(threads.name() + " has not been started");
      }
      return handler;
    }
  }

  /** Calls the failure handler with the batch until a call succeeds. */
  private void callFailureHandler(Throwable cause) {
    Workers.FailureHandler<T> target;
    synchronized (lock) {
      target = onFailure;
    }
    while (target != null) {
      try {
        target.onFailure(cause, batch);
        return;
      } catch (Throwable again) {
        // If memory is exhausted, the failure cannot even be logged. The next attempt may succeed.
        LockSupport.parkNanos(this, RETRY_NANOS);
      }
    }
  }

  private List<Runnable> end() {
    hasEnded = true;
    // A sleeping thread may still refer to its last worker, but must not keep a state machine.
    handler = null;
    onFailure = null;
    lock.notifyAll();
    List<Runnable> actions = endActions;
    endActions = List.of();
    return actions;
  }

  @Override
  public void whenEnded(Runnable action) {
    synchronized (lock) {
      if (!hasEnded) {
        endActions = new ArrayList<>(endActions);
        endActions.add(action);
        return;
      }
    }
    action.run();
  }

  @Override
  public boolean close(Duration limit) {
    List<Runnable> actions;
    boolean hasTasks;
    synchronized (lock) {
      isClosed = true;
      // Tasks that can wait have not woken a thread yet.
      hasTasks = !isScheduled && handler != null && !queue.isEmpty();
      isScheduled |= hasTasks;
    }
    if (hasTasks) {
      threads.run(this);
    }
    synchronized (lock) {
      if (hasEnded || isScheduled) {
        return hasEnded || (Thread.currentThread() != thread && awaitEnd(limit.toNanos()));
      }
      boolean wasStarted = handler != null;
      actions = end();
      if (!wasStarted) {
        return true;
      }
    }
    threads.removeWorker(this);
    actions.forEach(Runnable::run);
    return true;
  }

  /**
   * Waits until the worker has ended, even if the caller is interrupted. Otherwise open requests
   * would never end.
   */
  private boolean awaitEnd(long nanos) {
    boolean interrupted = false;
    long limit = threads.now() + nanos;
    synchronized (lock) {
      while (!hasEnded && threads.now() - limit < 0) {
        try {
          TimeUnit.NANOSECONDS.timedWait(lock, Math.max(1_000_000, limit - threads.now()));
        } catch (InterruptedException _) {
          interrupted = true;
        }
      }
      if (!hasEnded && nanos > 0) {
        LOG.warn("{} is still busy and will end after its current batch", threads.name());
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      return hasEnded;
    }
  }
}
