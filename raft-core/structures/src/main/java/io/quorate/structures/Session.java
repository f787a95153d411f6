// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.Applied;
import io.quorate.spi.RequestFuture;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What all structures of one {@link Structures} share. Safe for use by any thread. */
final class Session {
  /** Longest wait of a {@code close} for the services of leaders. */
  static final Duration STOP_PATIENCE = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(Session.class);
  private static final Duration RELEASE_PATIENCE = Duration.ofSeconds(3);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Group group;
  private final Scheduler scheduler;
  private final LeaseKeeper keeper;
  private final CompletableFuture<?> probe;
  private final Set<Activity> activities = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isClosing = new AtomicBoolean();
  private final AtomicLong nextWarningAt;

  /** Refuses requests. It is set after the services have stopped, so that they can still write. */
  private volatile boolean isClosed;

  /** Something that goes on until it ends itself or the session closes. */
  interface Activity {
    /** Ends the activity without blocking. Completes when the user's code has stopped. */
    CompletableFuture<?> stop();
  }

  Session(Group group, Scheduler scheduler, Duration lease) {
    this.group = group;
    this.scheduler = scheduler;
    this.keeper = new LeaseKeeper(group, scheduler, lease);
    this.nextWarningAt = new AtomicLong(scheduler.nanos());
    this.probe = group.neverCompleted();
  }

  Group group() {
    return group;
  }

  Scheduler scheduler() {
    return scheduler;
  }

  LeaseKeeper keeper() {
    return keeper;
  }

  <T> Request<T> command(Command command, Function<Result, T> meaning) {
    return new Request<>(
        this,
        () -> group.propose(command).thenApply(Applied::result),
        result -> meaning.apply(Failures.requireAccepted(result)));
  }

  <T> Request<T> read(Question question, Function<Result, T> meaning) {
    return new Request<>(this, () -> group.read(question), meaning);
  }

  /** Waits for a change. Cancelling the future ends the wait. */
  <T> CompletableFuture<Optional<T>> watch(
      Question.Watch watch, Duration timeout, Function<Result, T> meaning) {
    if (isClosed()) {
      return CompletableFuture.failedFuture(Failures.closed());
    }
    CompletableFuture<Optional<Result>> change = group.watch(watch, timeout);
    CompletableFuture<Optional<T>> meant = change.thenApply(result -> result.map(meaning));
    CompletableFuture<?> unused = meant.whenComplete((value, failure) -> change.cancel(false));
    return meant;
  }

  boolean isClosed() {
    return isClosed;
  }

  boolean isClosing() {
    return isClosing.get();
  }

  /** Throws before a blocking method has any effect, if it could not complete. */
  void requireMayBlock() {
    if (isClosed()) {
      throw Failures.closed();
    }
    requireUserThread();
  }

  void requireUserThread() {
    if (isLibraryThread()) {
      throw new IllegalStateException("this call might never end, because the thread "
          + Thread.currentThread().getName()
          + " is needed for the request: use an ...Async method, or another thread");
    }
  }

  boolean isLibraryThread() {
    return probe instanceof RequestFuture<?> request && request.isOnLibraryThread();
  }

  /** Returns false if the session has begun to close. */
  boolean register(Activity activity) {
    activities.add(activity);
    if (isClosing()) {
      activities.remove(activity);
      return false;
    }
    return true;
  }

  void unregister(Activity activity) {
    activities.remove(activity);
  }

  void retryLater(Runnable step) {
    scheduler.schedule(step, RETRY_NANOS);
  }

  /** Logs a failure that is retried. An outage causes many, so most are left out. */
  void warn(String what, Throwable failure) {
    long now = scheduler.nanos();
    long next = nextWarningAt.get();
    if (now - next >= 0 && nextWarningAt.compareAndSet(next, now + WARNING_NANOS)) {
      LOG.warn("{}: {}", what, Failures.unwrap(failure).toString());
    }
  }

  /** Closes in the background if the calling thread is one that the close may have to wait for. */
  void close() {
    if (isClosing.getAndSet(true)) {
      return;
    }
    if (scheduler.isCallbackThread() || isLibraryThread()) {
      scheduler.leaseCallbacks().execute(this::shutDown);
    } else {
      shutDown();
    }
  }

  /** Stops services and tells holders before it releases their leases, so that none overlap. */
  private void shutDown() {
    CompletableFuture<?> stopped = CompletableFuture.allOf(
        activities.stream().map(Activity::stop).toArray(CompletableFuture<?>[]::new));
    awaitBriefly(stopped, STOP_PATIENCE);
    isClosed = true;
    awaitBriefly(keeper.close(), RELEASE_PATIENCE);
    awaitBriefly(keeper.cancelAll(), RELEASE_PATIENCE);
    scheduler.close();
    group.close();
  }

  /** Waits for any outcome of a cleanup, also on an interrupted thread, which stays interrupted. */
  void awaitBriefly(CompletableFuture<?> cleanup, Duration patience) {
    if (cleanup.isDone() || isLibraryThread()) {
      return;
    }
    boolean isInterrupted = Thread.interrupted();
    try {
      cleanup.get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("A release is not confirmed, so its lease may have to expire", e);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
