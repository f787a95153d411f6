// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.api.WaitLimits;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.request.PendingRequest;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the requests of one kind wait, by following one of them at a time. The waits of
 * requests that time out in a row add up, so that callers with short timeouts count too. The wait
 * of a caller with a long timeout counts less in proportion. Only the loop uses an object.
 */
final class RequestSample {
  private final WaitLimits limits;

  private @Nullable PendingRequest<?> request;

  /** The request to follow next. At a low rate, no new one may come for a long time. */
  private @Nullable PendingRequest<?> newest;

  /** Wait of the request when it was last seen open, with that of the timeouts before it. */
  private long present;

  /** The same for the request before, which counts until another one has ended or none follows. */
  private long previous;

  private long endedAt = NEVER;
  private long timedOutAt = NEVER;

  RequestSample(WaitLimits limits) {
    this.limits = limits;
  }

  void offer(PendingRequest<?> next) {
    if (next.deadline - next.madeAt >= limits.prompt()) {
      newest = next;
      request = request == null ? next : request;
    }
  }

  /** Returns the wait in nanoseconds. */
  long measure(long now) {
    PendingRequest<?> open = request;
    if (open == null) {
      previous = now - endedAt < limits.prompt() ? previous : 0;
      return previous;
    }
    boolean isDone = isDone(open);
    if (!isDone) {
      double weight = Math.min(1, (double) limits.timeout() / (open.deadline - open.madeAt));
      present = timedOutAt == endedAt
          ? previous + (long) (weight * (now - Math.max(endedAt, open.madeAt)))
          : (long) (weight * (now - open.madeAt));
    }
    if (isDone || now >= open.deadline) {
      request = newest == null || isDone(newest) || now >= newest.deadline ? null : newest;
      newest = null;
      previous = present;
      present = 0;
      endedAt = now;
      timedOutAt = isDone ? timedOutAt : now;
    }
    return Math.max(previous, present);
  }

  /** The time of a query does not count: it is the application's own, and a hung one has a rule. */
  private static boolean isDone(PendingRequest<?> request) {
    return request.isOver() || (request instanceof PendingRead<?> read && read.isAtQuery());
  }

  boolean hasTimedOut(long now) {
    return now - timedOutAt < limits.timeout();
  }

  /** Returns whether the wait may change although nothing happens. */
  boolean isActive() {
    return request != null || previous >= limits.prompt();
  }
}
