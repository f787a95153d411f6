// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.structures.Lease.Phase;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leases of one process. It renews them together, notices their loss, and repeats releases that
 * have failed. It has no timer while there is no lease. Safe for use by any thread.
 *
 * <p>A holder trusts its lease for 85 % of its length, and a check runs at every 5 %. The last 10 %
 * are for clocks that differ. The monitor is never held during a request or a callback.
 */
final class LeaseKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);

  /** Time beyond a lease for which a cancellation is retried. Then the claim has expired anyway. */
  private static final Duration CANCEL_PATIENCE = Duration.ofMinutes(1);

  private final Group group;
  private final Scheduler scheduler;
  private final Duration length;
  private final long tickNanos;
  private final long renewAfterNanos;
  private final long trustNanos;
  private final long owner = new SecureRandom().nextLong();

  /** The leases that have not ended, by their numbers. */
  private final Map<Long, Lease> leases = new LinkedHashMap<>();

  /** The numbers of ended leases whose claims may still be in the state, and await a retry. */
  private final List<Long> uncancelled = new ArrayList<>();

  /** The releases and cancellations in flight, with the numbers of their leases. */
  private final Set<List<Long>> ending = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Local time of the first failure of each release or cancellation that is still retried. */
  private final Map<Long, Long> failingSince = new HashMap<>();

  /** The running tasks that tell holders of their loss, by the numbers of the leases. */
  private final Map<Long, CompletableFuture<?>> telling = new HashMap<>();

  private long lastNumber;
  private boolean isTicking;
  private boolean isClosed;

  /** Local time before which no renewal is sent, because one is in flight. */
  private long nextRenewalAt;

  LeaseKeeper(Group group, Scheduler scheduler, Duration length) {
    this.group = group;
    this.scheduler = scheduler;
    this.length = Duration.ofMillis(length.toMillis());
    this.tickNanos = this.length.toNanos() / 20;
    this.renewAfterNanos = 5 * tickNanos;
    this.trustNanos = 17 * tickNanos;
    this.nextRenewalAt = scheduler.nanos();
  }

  Duration length() {
    return length;
  }

  /** Begins a lease whose request is about to be sent. */
  synchronized Lease open(LockName lock, @Nullable Thread thread) {
    if (isClosed) {
      throw Failures.closed();
    }
    Lease lease = new Lease(new ClaimId(owner, ++lastNumber), lock, thread, scheduler.nanos());
    leases.put(lastNumber, lease);
    tickLater();
    return lease;
  }

  /** Notes that the claim is in the state, so that renewals include it. */
  synchronized void accept(Lease lease) {
    if (lease.phase == Phase.REQUESTED) {
      lease.phase = Phase.ACCEPTED;
    }
  }

  /**
   * Notes a grant, unless the lease has ended or is too old to be of use.
   *
   * @return the phase of the lease afterwards
   */
  synchronized Phase hold(Lease lease, long fence) {
    if (lease.phase == Phase.ACCEPTED && ageOf(lease) < trustNanos - renewAfterNanos) {
      lease.phase = Phase.HELD;
      lease.fence = fence;
    }
    return lease.phase;
  }

  /** Reads the clock itself, because a process that was paused can run before its timer does. */
  boolean isHeld(Lease lease) {
    synchronized (this) {
      if (lease.phase != Phase.HELD || ageOf(lease) < trustNanos) {
        return lease.phase == Phase.HELD;
      }
    }
    lose(lease, "its lease could not be renewed in time");
    return false;
  }

  synchronized LockOwnershipLostException lossOf(Lease lease) {
    String reason = lease.loss == null ? "the servers have ended its lease" : lease.loss;
    return new LockOwnershipLostException(
        lease.lock + " with the token " + lease.fence + " is lost, because " + reason);
  }

  /** Returns a future that completes on a thread for callbacks if this held lease is lost. */
  synchronized CompletableFuture<Void> whenLost(Lease lease) {
    if (lease.lost == null) {
      lease.lost = lease.loss == null ? new CompletableFuture<>() : completedFuture(null);
    }
    return lease.lost.copy();
  }

  /** Ends a lease of which no claim is or will be in the state. */
  synchronized void forget(Lease lease) {
    boolean unused = end(lease);
  }

  /** Releases a held lease. Completes with false if it was lost. */
  CompletableFuture<Boolean> release(Lease lease) {
    if (!isHeld(lease) || !end(lease)) {
      return completedFuture(false);
    }
    return sendEnd(new Command.Release(lease.id), List.of(lease.id.number()));
  }

  /** Ends a lease in any phase, and removes its claim from the state. */
  CompletableFuture<?> cancel(Lease lease) {
    return end(lease) ? sendCancel(List.of(lease.id.number())) : completedFuture(null);
  }

  /** Renews these leases at once, and ends those that the servers no longer know. */
  CompletableFuture<Void> renew(List<Lease> batch) {
    List<Command.Renewal> claims;
    long sentAt;
    synchronized (this) {
      claims = batch.stream()
          .map(lease -> new Command.Renewal(lease.id.number(), lease.fence))
          .toList();
      sentAt = scheduler.nanos();
    }
    return group
        .propose(new Command.Renew(owner, length.toMillis(), claims))
        .thenAccept(applied -> renewed(batch, Set.copyOf(applied.result().numbers()), sentAt));
  }

  /** Ends all leases, but leaves their claims. Completes when the holders have been told. */
  synchronized CompletableFuture<?> close() {
    isClosed = true;
    for (Lease lease : List.copyOf(leases.values())) {
      endAsLost(lease, "the Structures are closed");
    }
    return CompletableFuture.allOf(telling.values().toArray(CompletableFuture<?>[]::new));
  }

  /** Follows {@link #close}. Completes when the servers have removed all claims. */
  CompletableFuture<?> cancelAll() {
    List<Long> numbers = new ArrayList<>();
    synchronized (this) {
      ending.forEach(numbers::addAll);
      numbers.addAll(uncancelled);
      uncancelled.clear();
    }
    return CompletableFuture.allOf(
        batches(numbers).stream().map(this::sendCancel).toArray(CompletableFuture<?>[]::new));
  }

  private void renewed(List<Lease> batch, Set<Long> ended, long sentAt) {
    for (Lease lease : batch) {
      if (ended.contains(lease.id.number())) {
        lose(lease, "the servers have ended its lease");
      } else {
        synchronized (this) {
          if (sentAt - lease.confirmedAt > 0) {
            lease.confirmedAt = sentAt;
          }
        }
      }
    }
  }

  private void tick() {
    List<Lease> all;
    synchronized (this) {
      isTicking = false;
      all = List.copyOf(leases.values());
      tickLater();
    }
    for (Lease lease : all) {
      if (isHeld(lease) && lease.thread != null && !lease.thread.isAlive()) {
        lose(lease, "the thread " + lease.thread.getName() + " has ended without unlock()");
      }
    }
    for (List<Lease> batch : batches(takeRenewals())) {
      CompletableFuture<?> unused = renew(batch).whenComplete((done, failure) -> allowRenewal());
    }
    for (List<Long> batch : batches(takeUncancelled())) {
      CompletableFuture<?> unused = sendCancel(batch);
    }
  }

  private synchronized void tickLater() {
    if (!isTicking && !isClosed && !(leases.isEmpty() && uncancelled.isEmpty())) {
      isTicking = true;
      scheduler.schedule(this::tick, tickNanos);
    }
  }

  /** Returns all accepted leases if one of them is due, so that they share their renewals. */
  private synchronized List<Lease> takeRenewals() {
    List<Lease> accepted =
        leases.values().stream().filter(lease -> lease.phase != Phase.REQUESTED).toList();
    if (scheduler.nanos() - nextRenewalAt < 0
        || accepted.stream().allMatch(lease -> ageOf(lease) < renewAfterNanos)) {
      return List.of();
    }
    nextRenewalAt = scheduler.nanos() + renewAfterNanos;
    return accepted;
  }

  private synchronized void allowRenewal() {
    nextRenewalAt = scheduler.nanos();
  }

  private synchronized List<Long> takeUncancelled() {
    if (isClosed) {
      return List.of();
    }
    List<Long> numbers = List.copyOf(uncancelled);
    uncancelled.clear();
    return numbers;
  }

  private CompletableFuture<Boolean> sendCancel(List<Long> numbers) {
    return sendEnd(new Command.Cancel(owner, numbers), numbers);
  }

  private CompletableFuture<Boolean> sendEnd(Command command, List<Long> numbers) {
    synchronized (this) {
      ending.add(numbers);
    }
    return group
        .propose(command)
        .whenComplete((applied, failure) -> ended(numbers, failure))
        .thenApply(applied -> applied.result().isYes());
  }

  private synchronized void ended(List<Long> numbers, @Nullable Throwable failure) {
    ending.remove(numbers);
    if (failure == null || !Failures.isTransient(failure)) {
      numbers.forEach(failingSince::remove);
      return;
    }
    long now = scheduler.nanos();
    long patience = length.plus(CANCEL_PATIENCE).toNanos();
    for (Long number : numbers) {
      if (now - failingSince.computeIfAbsent(number, first -> now) < patience) {
        uncancelled.add(number);
      } else {
        failingSince.remove(number);
      }
    }
    tickLater();
  }

  private void lose(Lease lease, String reason) {
    if (endAsLost(lease, reason)) {
      LOG.warn("{}", lossOf(lease).getMessage());
    }
  }

  /** Ends a lease against the will of its user. Returns whether it was held. */
  private synchronized boolean endAsLost(Lease lease, String reason) {
    boolean wasHeld = lease.phase == Phase.HELD;
    if (end(lease)) {
      // A renewal in flight, or a lost grant, can leave the claim in the state.
      uncancelled.add(lease.id.number());
      tickLater();
    }
    if (wasHeld) {
      lease.loss = reason;
      tell(lease);
    }
    return wasHeld;
  }

  private void tell(Lease lease) {
    CompletableFuture<Void> lost = lease.lost;
    if (lost != null) {
      CompletableFuture<?> task =
          CompletableFuture.runAsync(() -> lost.complete(null), scheduler.leaseCallbacks());
      telling.put(lease.id.number(), task);
      CompletableFuture<?> unused = task.thenRun(() -> told(lease));
    }
  }

  private synchronized void told(Lease lease) {
    CompletableFuture<?> unused = telling.remove(lease.id.number());
  }

  /** Returns whether this call has ended the lease. */
  private synchronized boolean end(Lease lease) {
    lease.phase = Phase.ENDED;
    return leases.remove(lease.id.number()) != null;
  }

  private long ageOf(Lease lease) {
    return scheduler.nanos() - lease.confirmedAt;
  }

  private static <T> List<List<T>> batches(List<T> all) {
    List<List<T>> batches = new ArrayList<>();
    for (int from = 0; from < all.size(); from += Bounds.MAX_BATCH) {
      batches.add(all.subList(from, Math.min(all.size(), from + Bounds.MAX_BATCH)));
    }
    return batches;
  }
}
