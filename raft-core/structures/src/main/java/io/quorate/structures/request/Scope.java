// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.NodeStoppedException;
import io.quorate.concurrent.RequestFuture;
import io.quorate.concurrent.Waits;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the leases and the listeners of one session both need: the group, the threads, and the list
 * of all that the close must stop. Safe for use by any thread.
 */
public final class Scope {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Group group;
  private final Scheduler scheduler;
  private final CompletableFuture<?> probe;
  private final SafeLogger log;
  private final AtomicLong nextWarningAt;

  /** Guarded by its own monitor. It keeps its order, so that a simulation can be repeated. */
  private final Set<Activity> activities = new LinkedHashSet<>();

  private volatile boolean isClosing;

  /** Something that goes on until it ends itself or the session closes. */
  public interface Activity {
    /** Ends the activity without blocking. Completes when the user's code has stopped. */
    CompletableFuture<?> stop();
  }

  public Scope(Group group, Scheduler scheduler, SafeLogger log) {
    this.group = group;
    this.scheduler = scheduler;
    this.log = log;
    this.probe = group.neverCompleted();
    this.nextWarningAt = new AtomicLong(scheduler.nanos());
  }

  public Group group() {
    return group;
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  /** Returns a future whose {@code join} runs no other task, and fails on a library thread. */
  public <T> CompletableFuture<T> newFuture() {
    return probe.newIncompleteFuture();
  }

  /** Returns a future like {@link #newFuture} for a long wait, which holds up no other listener. */
  public <T> CompletableFuture<T> newWait() {
    return new WaitFuture<>(this::isLibraryThread, scheduler);
  }

  public boolean isLibraryThread() {
    return probe instanceof RequestFuture<?> request && request.isOnLibraryThread();
  }

  /** Returns false if the session has begun to close. */
  public boolean register(Activity activity) {
    synchronized (activities) {
      return !isClosing && activities.add(activity);
    }
  }

  public void unregister(Activity activity) {
    synchronized (activities) {
      activities.remove(activity);
    }
  }

  public List<Activity> activities() {
    synchronized (activities) {
      return List.copyOf(activities);
    }
  }

  /** Refuses new activities. Only the first call gets the open ones, which it must stop. */
  public Optional<List<Activity>> beginClose() {
    synchronized (activities) {
      boolean isFirst = !isClosing;
      isClosing = true;
      return isFirst ? Optional.of(activities()) : Optional.empty();
    }
  }

  public boolean isClosing() {
    return isClosing;
  }

  public void retryLater(Runnable step) {
    scheduler.schedule(step, RETRY_NANOS);
  }

  /** Repeats a step of a listener after any failure, except that of a node which never returns. */
  public void retryListener(Object subject, Throwable failure, Runnable step) {
    if (!(Failures.unwrap(failure) instanceof NodeStoppedException)) {
      scheduler.schedule(step, Failures.isTransient(failure) ? RETRY_NANOS : 4 * RETRY_NANOS);
    }
    warn("A listener cannot watch " + subject, failure);
  }

  /** Logs a failure that is retried. An outage causes many, so most are left out. */
  public void warn(String what, Throwable failure) {
    long now = scheduler.nanos();
    long next = nextWarningAt.get();
    if (now - next >= 0 && nextWarningAt.compareAndSet(next, now + WARNING_NANOS)) {
      log.warn("{}: {}", what, Failures.unwrap(failure).toString().replace("\n", "; "));
    }
  }

  /** Waits for any outcome of a cleanup, without regard to interrupts. */
  public void awaitBriefly(CompletableFuture<?> cleanup, Duration timeout) {
    if (!isLibraryThread() && !Waits.awaitUninterruptibly(cleanup, timeout.toNanos())) {
      log.debug("A release is not confirmed, so its lease may have to expire");
    }
  }
}
