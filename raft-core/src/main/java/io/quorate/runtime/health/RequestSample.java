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
    if (request == null && next.deadline - next.madeAt >= limits.prompt()) {
      request = next;
      present = 0;
    }
  }

  /** Returns the wait in nanoseconds. */
  long measure(long now) {
    PendingRequest<?> open = request;
    if (open == null) {
      previous = now - endedAt < limits.prompt() ? previous : 0;
      return previous;
    }
    // The time of a query is the application's own, and a hung one has its own rule.
    boolean isDone = open.isOver() || (open instanceof PendingRead<?> read && read.isAtQuery());
    if (!isDone) {
      double weight = Math.min(1, (double) limits.timeout() / (open.deadline - open.madeAt));
      present = (timedOutAt == endedAt ? previous : 0) + (long) (weight * (now - open.madeAt));
    }
    if (isDone || now >= open.deadline) {
      request = null;
      previous = present;
      endedAt = now;
      timedOutAt = isDone ? timedOutAt : now;
    }
    return Math.max(previous, present);
  }

  boolean hasTimedOut(long now) {
    return now - timedOutAt < limits.timeout();
  }

  /** Returns whether the wait may change although nothing happens. */
  boolean isActive() {
    return request != null || previous >= limits.prompt();
  }
}
