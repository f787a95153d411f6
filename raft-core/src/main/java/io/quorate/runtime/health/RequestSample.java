// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.api.WaitLimits;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.request.PendingRequest;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the requests of one kind wait, by following one of them at a time. The wait of
 * a caller with a long timeout counts less in proportion. Only the loop uses an object.
 */
final class RequestSample {
  private final WaitLimits limits;

  private @Nullable PendingRequest<?> request;

  /** The request to follow next. At a low rate, no new one may come for a long time. */
  private @Nullable PendingRequest<?> newest;

  /** Wait of the request when it was last seen open. */
  private long present;

  /** Wait of the request before, which counts until another one has ended or none follows. */
  private long previous;

  private long endedAt = NEVER;
  private boolean isTimingOut;

  /** Time since which all requests have timed out beside slow work, or NEVER. */
  private long failingSince = NEVER;

  RequestSample(WaitLimits limits) {
    this.limits = limits;
  }

  void offer(PendingRequest<?> next) {
    newest = next;
    request = request == null ? next : request;
  }

  /** Returns the wait in nanoseconds. */
  long measure(long now) {
    PendingRequest<?> open = request;
    if (open == null) {
      previous = now - endedAt < limits.prompt() ? previous : 0;
      return previous;
    }
    // A timeout sends a client's later commands back, so only a success ends a series.
    boolean continuesSeries = isTimingOut && open.future().isCompletedExceptionally();
    // On a slow loop, a request can time out before it is seen here for the first time.
    boolean isDone =
        isDone(open) && !(now >= open.deadline && (open.isExpired() || continuesSeries));
    if (!isDone) {
      double weight = Math.min(1, (double) limits.timeout() / (open.deadline - open.madeAt));
      present = (long) (weight * (now - open.madeAt));
    }
    if (isDone || now >= open.deadline) {
      request = newest == null || isDone(newest) || now >= newest.deadline ? null : newest;
      newest = null;
      previous = present;
      present = 0;
      endedAt = now;
      isTimingOut = !isDone || continuesSeries;
    }
    return Math.max(previous, present);
  }

  /**
   * Returns for how long all requests have timed out, counted from when their work was first slow.
   * Returns 0 unless it is slow now. A request has several steps, and none alone may reach a limit.
   */
  long failingFor(boolean isWorkSlow, long now) {
    if (!isTimingOut || now - endedAt >= limits.timeout()) {
      failingSince = NEVER;
    } else if (isWorkSlow && failingSince == NEVER) {
      failingSince = now;
    }
    return isWorkSlow && failingSince != NEVER ? endedAt - failingSince : 0;
  }

  /** The time of a query does not count: it is the application's own, and a hung one has a rule. */
  private static boolean isDone(PendingRequest<?> request) {
    return request.isOver() || (request instanceof PendingRead<?> read && read.isAtQuery());
  }

  /** Returns whether the wait may change although nothing happens. */
  boolean isActive() {
    return request != null || previous >= limits.prompt();
  }
}
