// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.Lease.Phase;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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

  /** Ends a lease of which no claim is or will be in the state. */
  synchronized void forget(Lease lease) {
    boolean unused = end(lease);
  }

  /** Releases a held lease. Completes with false if it was lost. */
  CompletableFuture<Boolean> release(Lease lease) {
    if (!isHeld(lease) || !end(lease)) {
      return CompletableFuture.completedFuture(false);
    }
    return sendEnd(new Command.Release(lease.id), List.of(lease.id.number()));
  }

  /** Ends a lease in any phase, and removes its claim from the state. */
  CompletableFuture<?> cancel(Lease lease) {
    return end(lease)
        ? sendCancel(List.of(lease.id.number()))
        : CompletableFuture.completedFuture(null);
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

  /** Ends all leases. Completes when the servers have removed their claims. */
  CompletableFuture<?> close() {
    List<Long> numbers = new ArrayList<>();
    synchronized (this) {
      isClosed = true;
      ending.forEach(numbers::addAll);
      for (Lease lease : List.copyOf(leases.values())) {
        endAsLost(lease, "the Structures are closed");
      }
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
    if (failure != null && Failures.isTransient(failure)) {
      uncancelled.addAll(numbers);
      tickLater();
    }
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
      scheduler.callbacks().execute(() -> lease.lost.complete(null));
    }
    return wasHeld;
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
