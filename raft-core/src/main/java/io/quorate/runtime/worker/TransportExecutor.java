// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The thread that a transport has lent to the quick workers. It sends their messages anyway, so
 * they need to wake no further thread. One task of that thread runs all workers that wait for it,
 * in one {@link WakeupBatch}.
 *
 * <p>With Netty, the thread runs the waiting tasks and only one further one before it reads its
 * sockets, so that new commands do not keep acknowledgements waiting.
 *
 * <p>Sending from the log writer's thread was rejected, because Netty may close the socket
 * meanwhile, and another connection may get its descriptor.
 */
final class TransportExecutor {
  /** Number of waiting workers from which on further ones run on their own pool, in parallel. */
  static final int MAX_WAITING = 256;

  private final Runnable runWaiting = this::runWaiting;
  private final Runnable scheduleWaiting = this::scheduleWaiting;

  // Guarded by this.
  private final ReadyWorkers waiting = new ReadyWorkers();
  private int count;
  private @Nullable Executor thread;

  synchronized void lend(Executor newThread) {
    thread = newThread;
  }

  /** Runs a worker on the lent thread, or on its pool if that thread cannot take it. */
  void run(QueuedWorker<?> worker) {
    Executor target;
    boolean isFirst;
    synchronized (this) {
      target = count < MAX_WAITING ? thread : null;
      isFirst = count == 0;
      if (target != null) {
        waiting.add(worker);
        count++;
      }
    }
    if (target == null) {
      worker.wakePool();
    } else if (isFirst) {
      try {
        target.execute(runWaiting);
      } catch (Throwable _) {
        // The transport is closed, or there is no memory.
        giveToPools();
      }
    }
  }

  private void runWaiting() {
    try {
      WakeupBatch.run(true, scheduleWaiting);
    } catch (OutOfMemoryError _) {
      giveToPools();
    }
  }

  private synchronized void scheduleWaiting() {
    for (QueuedWorker<?> worker = waiting.poll(); worker != null; worker = waiting.poll()) {
      WakeupBatch.schedule(worker);
    }
    count = 0;
  }

  private synchronized void giveToPools() {
    for (QueuedWorker<?> worker = waiting.poll(); worker != null; worker = waiting.poll()) {
      worker.wakePool();
    }
    count = 0;
  }
}
