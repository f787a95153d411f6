// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.concurrent.LibraryThread;
import io.quorate.text.LogQueue;
import org.jspecify.annotations.Nullable;

/** A thread of a {@link WorkerPool}, and what code can ask about the thread on which it runs. */
public final class WorkerThread extends Thread implements LibraryThread {
  private final WorkerPool pool;

  /** Exists before the start, because a thread that its pool has counted must not lack memory. */
  private final Runnable work;

  final IdleThreads.Sleeper sleeper = new IdleThreads.Sleeper(this);

  /** Number of futures whose callbacks this thread is running. */
  private int callbacks;

  /** Worker that this thread runs, or null between two workers. */
  private @Nullable QueuedWorker<?> running;

  WorkerThread(WorkerPool pool, String name, long stackBytes) {
    super(null, null, name, stackBytes);
    this.pool = pool;
    this.work = () -> pool.serve(this);
  }

  @Override
  public void run() {
    LogQueue.run(work);
  }

  /** Runs one turn of a worker, and returns whether the worker needs another one. */
  boolean runTurn(QueuedWorker<?> worker) {
    running = worker;
    boolean again = worker.run(true);
    running = null;
    return again;
  }

  /** Returns whether the calling thread belongs to the workers of any server. */
  public static boolean isCurrent() {
    return currentThread() instanceof WorkerThread;
  }

  /** Returns whether the calling thread has the {@link StackSize} of a state machine. */
  public static boolean hasLargeStack() {
    return currentThread() instanceof WorkerThread thread && thread.pool.size.stackBytes() > 0;
  }

  /** Returns whether the calling thread belongs to a pool in which further tasks wait. */
  static boolean hasFurtherWork() {
    return currentThread() instanceof WorkerThread thread
        && (thread.pool.hasReadyWorkers() || (thread.running != null && thread.running.hasTasks()));
  }

  /** Returns whether the caller is a thread of the pool that has run or rung this worker. */
  static boolean isAboutToLookAtAlarms(QueuedWorker<?> worker) {
    return currentThread() instanceof WorkerThread thread
        && (thread.running == null || thread.running == worker);
  }

  /** Notes that the calling thread begins (1) or ends (-1) to run the callbacks of a future. */
  public static void countCallbacks(int change) {
    if (currentThread() instanceof WorkerThread thread) {
      thread.callbacks += change;
    }
  }

  /** Returns whether the caller is a callback of a future, on a thread of any server. */
  public static boolean isInCallback() {
    return currentThread() instanceof WorkerThread thread && thread.callbacks > 0;
  }
}
