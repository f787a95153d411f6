// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import org.jspecify.annotations.Nullable;

/**
 * A stretch of work in which a thread wakes no other one. It collects the workers that get tasks,
 * and runs the quick ones itself. The others get their threads at the end, so each of these threads
 * wakes once and finds the tasks of all groups.
 *
 * <p>Nothing in a round may block, because the collected workers wait for its end.
 */
final class Round {
  private static final ThreadLocal<@Nullable Round> CURRENT = new ThreadLocal<>();

  private final ReadyWorkers toRun = new ReadyWorkers();
  private final ReadyWorkers toWake = new ReadyWorkers();

  /** Only the first tasks count. Otherwise workers could keep each other and this thread busy. */
  private boolean takesQuickWorkers;

  private Round(boolean takesQuickWorkers) {
    this.takesQuickWorkers = takesQuickWorkers;
  }

  /**
   * Runs an action in a round, or in the round that this thread has begun already.
   *
   * @param runsQuickWorkers false if this thread has other work, and only wakes threads
   */
  static void run(boolean runsQuickWorkers, Runnable posts) {
    if (CURRENT.get() != null) {
      posts.run();
      return;
    }
    Round round = new Round(runsQuickWorkers);
    CURRENT.set(round);
    try {
      posts.run();
    } finally {
      round.end();
    }
  }

  /** Finds a thread for a worker that has got a task. Needs no memory. */
  static void schedule(QueuedWorker<?> worker) {
    Round round = current();
    if (round == null) {
      worker.wakeThread();
    } else if (round.takesQuickWorkers && worker.isQuick()) {
      round.toRun.add(worker);
    } else {
      round.toWake.add(worker);
    }
  }

  static boolean isCurrent() {
    return current() != null;
  }

  private static @Nullable Round current() {
    try {
      return CURRENT.get();
    } catch (OutOfMemoryError e) {
      return null; // Only the first call of a thread needs memory, and that precedes its rounds.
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
