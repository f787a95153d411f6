// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.runtime.worker.Failures;
import io.quorate.runtime.worker.RedirectableLogger;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Overdue requests that {@link UserCalls} could not fail in time, because a user's callback blocks
 * it. Another thread fails them.
 *
 * <p>One thread is enough as long as callbacks return. If a callback blocks for longer than
 * {@link #PATIENCE_NANOS}, another thread starts, so that the remaining requests still end.
 */
final class OverdueRequests {
  private static final RedirectableLogger LOG = RedirectableLogger.of(OverdueRequests.class);
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_THREADS = 64;

  private static final long MEMORY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Workers workers;
  private final ArrayDeque<PendingRequest<?>> waiting = new ArrayDeque<>();
  private int threads;

  /** Time at which the latest callback began. */
  private long begunAt;

  OverdueRequests(Workers workers) {
    this.workers = workers;
  }

  synchronized void add(PendingRequest<?> request) {
    waiting.addLast(request);
  }

  synchronized boolean isEmpty() {
    return waiting.isEmpty();
  }

  synchronized List<PendingRequest<?>> takeAll() {
    List<PendingRequest<?>> all = List.copyOf(waiting);
    waiting.clear();
    return all;
  }

  /** Starts a thread if requests wait and all threads are blocked. */
  synchronized void startThreadIfBlocked(long now) {
    boolean blocked = threads == 0 || now - begunAt >= PATIENCE_NANOS;
    if (!waiting.isEmpty() && blocked && threads < MAX_THREADS) {
      begunAt = now;
      try {
        workers.runAside(this::endAll);
        threads++;
      } catch (Throwable e) {
        // The system cannot start a thread now. The next call tries again.
        Failures.log(LOG, "no thread for " + waiting.size() + " overdue requests", e);
      }
    }
  }

  private void endAll() {
    for (PendingRequest<?> next = take(); next != null; next = take()) {
      while (!tryToEnd(next)) {
        LockSupport.parkNanos(MEMORY_PAUSE_NANOS);
      }
    }
  }

  /** Returns false if there is no memory for the exception. Nobody else would end the request. */
  private static boolean tryToEnd(PendingRequest<?> request) {
    try {
      request.fail(request.timeout());
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  private synchronized @Nullable PendingRequest<?> take() {
    begunAt = workers.nanoTime();
    if (waiting.isEmpty()) {
      threads--;
    }
    return waiting.pollFirst();
  }
}
