// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Watches that fall back to reads. The room for watches is shared with other users of the client or
 * the server, who may keep it for ever, so a refused watch must not just be repeated.
 *
 * <p>The reads take turns and few are in flight, so that they cannot crowd out other requests. Safe
 * for use by any thread.
 */
public final class Poller {
  /** Largest number of reads that are open at the same time. */
  public static final int MAX_IN_FLIGHT = 64;

  /** The timeout of a watch that is repeated anyway. Each new watch of a client costs packets. */
  public static final Duration LONG_WAIT = Duration.ofHours(1);

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private record Poll(Question.Watch watch, CompletableFuture<Optional<Result>> change) {}

  private final Group group;
  private final Scheduler scheduler;
  private final Throttle reads;

  public Poller(Group group, Scheduler scheduler) {
    this.group = group;
    this.scheduler = scheduler;
    this.reads = new Throttle(scheduler, MAX_IN_FLIGHT);
  }

  /**
   * Waits for a change, like {@link Group#watch}. Without room for a watch, it reads once after a
   * pause, and completes empty if nothing has changed.
   */
  public CompletableFuture<Optional<Result>> watch(Question.Watch watch, Duration timeout) {
    return watch(watch, () -> group.standingWatch(watch, timeout));
  }

  private CompletableFuture<Optional<Result>> watch(
      Question.Watch watch, Supplier<CompletableFuture<Optional<Result>>> start) {
    Poll poll = new Poll(watch, new CompletableFuture<>());
    CompletableFuture<Optional<Result>> waiting = Failures.attempt(start);
    var _ = poll.change.whenComplete((_, _) -> waiting.cancel(false));
    var _ = waiting.whenComplete((answer, failure) -> {
      if (failure == null) {
        poll.change.complete(answer);
      } else if (Failures.isTransient(failure)) {
        // A remote client reports a server without room as unavailable.
        scheduler.schedule(MemoryRetry.runnable(() -> reads.submit(() -> read(poll))), PAUSE_NANOS);
      } else {
        poll.change.completeExceptionally(failure);
      }
    });
    return poll.change;
  }

  /** Waits for a long time with a {@link Group#reservedWatch}, and falls back in the same way. */
  public CompletableFuture<Optional<Result>> watchReserved(Question.Watch watch) {
    return watch(watch, () -> group.reservedWatch(watch, LONG_WAIT));
  }

  private CompletableFuture<?> read(Poll poll) {
    if (poll.change.isDone()) {
      return poll.change;
    }
    CompletableFuture<Result> read = Failures.attempt(() -> group.read(poll.watch.question()));
    CompletableFuture<?> _ = read.whenComplete((now, failure) -> {
      if (failure == null) {
        poll.change.complete(Optional.of(now).filter(_ -> now.number() != poll.watch.known()));
      } else {
        poll.change.completeExceptionally(failure);
      }
    });
    return read;
  }
}
