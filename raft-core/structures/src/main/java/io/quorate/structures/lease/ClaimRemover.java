// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.concurrent.WriteBarrier;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The releases and cancellations of one process. It repeats those that have failed, as
 * cancellations. They pass the queues before the log, so each waits here for the requests that it
 * must not overtake. Safe for use by any thread. The monitor is never held during a request.
 */
public final class ClaimRemover {
  /** Time beyond a lease for which a cancellation is retried. Then the claim has expired anyway. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Further withdrawals share a command, or many would exhaust the reserve of urgent commands. */
  public static final int MAX_WITHDRAWALS_IN_FLIGHT = 16;

  private final Group group;
  private final Scheduler scheduler;
  private final long owner;
  private final long pauseNanos;
  private final long timeoutNanos;
  private final WriteBarrier writes = new WriteBarrier();

  /** The numbers of the claims that may still be in the state, and await the next attempt. */
  private final List<Long> due = new ArrayList<>();

  /** The requests in flight. Each completes when its outcome has been noted. */
  private final Map<Long, CompletableFuture<?>> inFlight = new HashMap<>();

  private long lastRequest;

  /** The numbers of the claims that the next withdrawal removes, and its outcome. */
  private final List<Long> withdrawn = new ArrayList<>();

  private CompletableFuture<Void> nextWithdrawal = new CompletableFuture<>();
  private int withdrawalsInFlight;

  /** Local time of the first failure for each claim that is still retried. */
  private final Map<Long, Long> failingSince = new HashMap<>();

  public ClaimRemover(Group group, Scheduler scheduler, long owner, Duration lease) {
    this.group = group;
    this.scheduler = scheduler;
    this.owner = owner;
    this.pauseNanos = lease.toNanos() / 20;
    this.timeoutNanos = lease.plus(TIMEOUT).toNanos();
  }

  /** Notes a write that has just begun, so that no later release overtakes it. */
  public <T> CompletableFuture<T> track(CompletableFuture<T> write) {
    return writes.track(write);
  }

  /** Removes the claim of a holder. Completes with false if the claim had ended. */
  public CompletableFuture<Boolean> release(ClaimId id) {
    return noteInFlight(() -> sendAfterWrites(new Command.Release(id), List.of(id.number())));
  }

  /**
   * Releases a handle. Completes with false if there is none.
   *
   * @param id its claim, or null if this process does not know it and so cannot retry
   */
  public CompletableFuture<Boolean> release(Command.ReleaseHandle release, @Nullable ClaimId id) {
    List<Long> retried = id == null || release.delayMillis() > 0 ? List.of() : List.of(id.number());
    retried.forEach(this::retryForLong);
    return noteInFlight(() -> sendAfterWrites(release, retried));
  }

  /** Removes a claim that the user never had, as soon as its request has an outcome. */
  public CompletableFuture<?> cancel(Lease lease) {
    if (lease.mayBeHandle) {
      retryForLong(lease.id.number());
    }
    return noteInFlight(() -> lease.requested.thenCompose(_ -> withdraw(lease.id.number())));
  }

  /** Removes a claim after a pause, together with others. It sends nothing on this thread. */
  void cancelLater(ClaimId id) {
    cancelLater(id.number());
  }

  /** Removes a claim like {@link #cancelLater}, but without the pause. */
  public synchronized void cancelSoon(ClaimId id) {
    due.add(id.number());
    scheduler.schedule(this::sendDue, 0);
  }

  /** Sends what is due. Completes when that and all requests in flight have an outcome. */
  public CompletableFuture<?> flush() {
    sendDue();
    List<CompletableFuture<?>> open;
    synchronized (this) {
      open = List.copyOf(inFlight.values());
    }
    return CompletableFuture.allOf(open.toArray(CompletableFuture<?>[]::new));
  }

  /** Lets the timeout begin only when the longest lease of a handle has passed. */
  private synchronized void retryForLong(long number) {
    failingSince.put(number, scheduler.nanos() + Bounds.MAX_HANDLE_LEASE.toNanos());
  }

  private synchronized void cancelLater(long number) {
    if (due.isEmpty()) {
      scheduler.schedule(this::sendDue, pauseNanos);
    }
    due.add(number);
  }

  /** Counts as in flight before it empties {@link #due}, so that a flush never finds both empty. */
  private void sendDue() {
    CompletableFuture<?> _ = noteInFlight(() -> {
      List<Long> numbers = take(due);
      return numbers.isEmpty()
          ? CompletableFuture.completedFuture(null)
          : writes.earlierWrites().thenCompose(_ -> cancel(numbers));
    });
  }

  private CompletableFuture<Void> withdraw(long number) {
    CompletableFuture<Void> outcome;
    synchronized (this) {
      withdrawn.add(number);
      outcome = nextWithdrawal;
    }
    sendWithdrawn();
    return outcome;
  }

  private void sendWithdrawn() {
    List<Long> numbers;
    CompletableFuture<Void> outcome;
    synchronized (this) {
      if (withdrawn.isEmpty() || withdrawalsInFlight == MAX_WITHDRAWALS_IN_FLIGHT) {
        return;
      }
      withdrawalsInFlight++;
      numbers = take(withdrawn);
      outcome = nextWithdrawal;
      nextWithdrawal = new CompletableFuture<>();
    }
    CompletableFuture<?> _ = cancel(numbers).whenComplete((_, failure) -> {
      synchronized (this) {
        withdrawalsInFlight--;
      }
      outcome.complete(null);
      sendWithdrawn();
    });
  }

  private synchronized List<Long> take(List<Long> numbers) {
    List<Long> taken = List.copyOf(numbers);
    numbers.clear();
    return taken;
  }

  private CompletableFuture<Void> cancel(List<Long> numbers) {
    return CompletableFuture.allOf(Bounds.batches(numbers).stream()
        .map(batch -> send(new Command.Cancel(owner, batch), batch))
        .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Boolean> sendAfterWrites(Command command, List<Long> numbers) {
    return writes.earlierWrites().thenCompose(_ -> send(command, numbers));
  }

  private CompletableFuture<Boolean> send(Command command, List<Long> numbers) {
    return group
        .propose(command)
        .whenComplete((applied, failure) -> ended(numbers, failure))
        .thenApply(applied -> Failures.requireAccepted(applied.result()).isYes());
  }

  private <T> CompletableFuture<T> noteInFlight(Supplier<CompletableFuture<T>> request) {
    CompletableFuture<Void> noted = new CompletableFuture<>();
    long number;
    synchronized (this) {
      number = ++lastRequest;
      inFlight.put(number, noted);
    }
    return request.get().whenComplete((value, failure) -> {
      synchronized (this) {
        inFlight.remove(number);
      }
      noted.complete(null);
    });
  }

  private synchronized void ended(List<Long> numbers, @Nullable Throwable failure) {
    boolean mayRepeat = failure != null && Failures.isTransient(failure);
    long now = scheduler.nanos();
    for (long number : numbers) {
      if (mayRepeat && now - failingSince.computeIfAbsent(number, first -> now) < timeoutNanos) {
        cancelLater(number);
      } else {
        failingSince.remove(number);
      }
    }
  }
}
