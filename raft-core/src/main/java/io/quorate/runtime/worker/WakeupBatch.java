// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import org.jspecify.annotations.Nullable;

/**
 * A stretch of work in which a thread wakes no other one. It collects the workers that get tasks,
 * and runs the quick ones itself. The others get their threads at the end, so each of these threads
 * wakes once and finds the tasks of all groups.
 *
 * <p>Nothing in a batch may block, because the collected workers wait for its end.
 */
final class WakeupBatch {
  private static final ThreadLocal<@Nullable WakeupBatch> CURRENT = new ThreadLocal<>();

  private final ReadyWorkers toRun = new ReadyWorkers();
  private final ReadyWorkers toWake = new ReadyWorkers();

  /** Only the first tasks count. Otherwise workers could keep each other and this thread busy. */
  private boolean takesQuickWorkers;

  private WakeupBatch(boolean takesQuickWorkers) {
    this.takesQuickWorkers = takesQuickWorkers;
  }

  /**
   * Runs an action in a batch, or in the batch that this thread has begun already.
   *
   * @param runsQuickWorkers false if this thread has other work, and only wakes threads
   */
  static void run(boolean runsQuickWorkers, Runnable posts) {
    if (CURRENT.get() != null) {
      posts.run();
      return;
    }
    WakeupBatch batch = new WakeupBatch(runsQuickWorkers);
    CURRENT.set(batch);
    try {
      posts.run();
    } finally {
      batch.end();
    }
  }

  /** Finds a thread for a worker that has got a task. Needs no memory. */
  static void schedule(QueuedWorker<?> worker) {
    WakeupBatch batch = current();
    if (batch == null) {
      worker.wakeThread();
    } else if (batch.takesQuickWorkers && worker.isQuick()) {
      batch.toRun.add(worker);
    } else {
      batch.toWake.add(worker);
    }
  }

  static boolean isCurrent() {
    return current() != null;
  }

  private static @Nullable WakeupBatch current() {
    try {
      return CURRENT.get();
    } catch (OutOfMemoryError _) {
      return null; // Only the first call of a thread needs memory, and that precedes its batches.
    }
  }

  @SuppressWarnings("ThreadLocalUsage") // An empty entry keeps no class alive, and is reused.
  private void end() {
    takesQuickWorkers = false;
    for (QueuedWorker<?> worker = toRun.poll(); worker != null; worker = toRun.poll()) {
      if (worker.run(false)) {
        toWake.add(worker);
      }
    }
    CURRENT.set(null);
    for (QueuedWorker<?> worker = toWake.poll(); worker != null; worker = toWake.poll()) {
      worker.wakeThreadWith(toWake);
    }
  }
}
