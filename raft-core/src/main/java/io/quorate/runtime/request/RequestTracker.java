// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.RaftException;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The open requests of a node. Each one ends at its deadline at the latest, and all end when the
 * node stops.
 *
 * <p>Any step can lack memory, which stops the node. So a request leaves {@link #open} only after
 * {@link CallbackExecutor} has got its failure.
 */
public final class RequestTracker {
  /** Minimum time between two sweeps, so that one wake-up serves many deadlines. */
  private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Time within which {@link CallbackExecutor} must have failed a request after its deadline. */
  private static final long HELD_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Requests before their deadline. Some may have ended since the last purge. */
  private final Deadlines open = new Deadlines();

  /** Requests after their deadline that {@link CallbackExecutor} must fail. */
  private final List<PendingRequest<?>> overdue = new ArrayList<>();

  private final CallbackExecutor callbacks;
  private final OverdueRequests heldUp;
  private final TimeoutCounter timeouts;
  private final CleanupSchedule cleanup = new CleanupSchedule();
  private long lastSweep = -SWEEP_NANOS;
  private @Nullable String endReason;

  public RequestTracker(CallbackExecutor callbacks, Workers workers, TimeoutCounter timeouts) {
    this.timeouts = timeouts;
    this.callbacks = callbacks;
    this.heldUp = new OverdueRequests(workers);
  }

  public void add(PendingRequest<?> request) {
    timeouts.onBegun(request);
    if (request.isEnded()) {
      return;
    }
    if (cleanup.isDue(open.size(), request)) {
      open.removeIf(PendingRequest::isEnded);
      cleanup.done(open.size());
    }
    open.add(request);
    if (endReason != null) {
      callbacks.fail(request, request.stopped(endReason));
    }
  }

  /** Returns whether a request that has not ended meets this condition. Visits all requests. */
  public boolean isAnyOpen(Predicate<PendingRequest<?>> condition) {
    return open.anyMatch(request -> !request.isEnded() && condition.test(request));
  }

  /** Notes that requests have ended with large results, which must not stay in memory. */
  public void onAnswered(long bytes) {
    cleanup.onAnswered(bytes);
  }

  /**
   * Fails the requests whose deadline has passed.
   *
   * @return the time of the next sweep, or Long.MAX_VALUE if there are no open requests
   */
  public long tick(long now) {
    if (now - lastSweep >= SWEEP_NANOS) {
      lastSweep = now;
      for (PendingRequest<?> next = open.first();
          next != null && now - next.deadline >= 0;
          next = open.first()) {
        failOverdue(next, now);
        open.removeFirst();
      }
      bypassBlockedCallback(now);
    }
    timeouts.endBatch(now);
    PendingRequest<?> next = open.first();
    while (next != null && next.isEnded()) {
      open.removeFirst();
      next = open.first();
    }
    if (!overdue.isEmpty() || !heldUp.isEmpty()) {
      return lastSweep + SWEEP_NANOS;
    }
    return next == null ? Long.MAX_VALUE : Math.max(lastSweep + SWEEP_NANOS, next.deadline);
  }

  private void failOverdue(PendingRequest<?> request, long now) {
    if (!request.isEnded()) {
      if (!request.isExpired()) {
        timeouts.onTimeout(request, now);
      }
      request.expire();
      overdue.add(request);
      callbacks.fail(request, request.timeout());
    }
  }

  /**
   * Lets another thread fail the overdue requests if a user's callback blocks
   * {@link CallbackExecutor}.
   */
  private void bypassBlockedCallback(long now) {
    overdue.removeIf(request -> {
      boolean late = now - request.deadline >= HELD_UP_NANOS;
      if (late && !request.isEnded()) {
        heldUp.add(request);
      }
      return late || request.isEnded();
    });
    heldUp.startThreadIfBlocked(now);
  }

  /** Fails a request before its deadline. No further attempt of it begins. */
  public void endEarly(PendingRequest<?> request, RaftException failure) {
    request.doom(failure);
    callbacks.fail(request, failure);
  }

  /** Fails each open request for which this function returns a failure. */
  public void endEarly(Function<PendingRequest<?>, @Nullable RaftException> failures) {
    for (PendingRequest<?> request : open.all()) {
      RaftException failure = request.isOver() ? null : failures.apply(request);
      if (failure != null) {
        endEarly(request, failure);
      }
    }
  }

  /** Fails all open requests and all later ones, because the node stops. */
  public void endAll(String reason) {
    endReason = reason;
    for (PendingRequest<?> request : open.all()) {
      callbacks.fail(request, request.stopped(reason));
    }
  }

  /** Removes and returns the requests that are still open. */
  public List<PendingRequest<?>> takeOpen() {
    List<PendingRequest<?>> left = open.all();
    left.addAll(overdue);
    heldUp.moveTo(left);
    open.clear();
    overdue.clear();
    return left;
  }
}
