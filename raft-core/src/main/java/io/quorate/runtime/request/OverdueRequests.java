// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Overdue requests that {@link CallbackExecutor} could not fail in time, because a user's callback
 * blocks it. Another thread fails them.
 *
 * <p>One thread is enough as long as callbacks return. If a callback blocks for longer than
 * {@link #GRACE_NANOS}, another thread starts, so that the remaining requests still end.
 */
final class OverdueRequests {
  private static final SafeLogger LOG = SafeLogger.limited(OverdueRequests.class);
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_THREADS = 64;

  private final Workers workers;
  private final Deadlines waiting = new Deadlines();
  private int threads;

  /** Time at which the latest callback began. */
  private long begunAt;

  OverdueRequests(Workers workers) {
    this.workers = workers;
  }

  synchronized void add(PendingRequest<?> request) {
    waiting.add(request);
  }

  synchronized boolean isEmpty() {
    return waiting.size() == 0;
  }

  synchronized void moveTo(List<PendingRequest<?>> target) {
    target.addAll(waiting.all());
    waiting.clear();
  }

  /** Starts a thread if requests wait and all threads are blocked. */
  synchronized void startThreadIfBlocked(long now) {
    boolean blocked = threads == 0 || now - begunAt >= GRACE_NANOS;
    if (!isEmpty() && blocked && threads < MAX_THREADS) {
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
      next.failSurely(null);
    }
  }

  private synchronized @Nullable PendingRequest<?> take() {
    begunAt = workers.nanoTime();
    PendingRequest<?> next = waiting.first();
    if (next == null) {
      threads--;
    } else {
      waiting.removeFirst();
    }
    return next;
  }
}
