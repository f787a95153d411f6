// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import org.jspecify.annotations.Nullable;

/**
 * The workers that have got tasks, in the order of their arrival. The workers are the links of the
 * list, so it works even if the heap is full. Not thread-safe.
 */
final class ReadyWorkers {
  private @Nullable QueuedWorker<?> first;
  private @Nullable QueuedWorker<?> last;

  /** Adds a worker that is not in the list. */
  void add(QueuedWorker<?> worker) {
    if (last == null) {
      first = worker;
    } else {
      last.nextReady = worker;
    }
    last = worker;
  }

  /** Removes and returns the first worker, or returns null if there is none. */
  @Nullable
  QueuedWorker<?> poll() {
    QueuedWorker<?> worker = first;
    if (worker != null) {
      first = worker.nextReady;
      worker.nextReady = null;
      if (first == null) {
        last = null;
      }
    }
    return worker;
  }

  /** Moves the workers that need this pool to its queue. The others keep their order. */
  void moveTo(FairQueue<QueuedWorker<?>> target, WorkerPool pool, long now) {
    QueuedWorker<?> worker = first;
    first = null;
    last = null;
    while (worker != null) {
      QueuedWorker<?> next = worker.nextReady;
      worker.nextReady = null;
      if (worker.needs(pool)) {
        target.add(worker.place, now);
      } else {
        add(worker);
      }
      worker = next;
    }
  }
}
