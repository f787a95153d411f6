// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.RaftException;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Throttle;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Result;
import io.quorate.text.FailureReason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the automatic renewals of handles. All handles with the same lease share a command as soon
 * as one of them is due. Safe for use by any thread. The monitor is never held during a request or
 * a call of the keeper.
 */
final class HandleRenewer {
  /** Keeps the renewals within the reserve of urgent commands, which the other locks need too. */
  private static final int MAX_IN_FLIGHT = 256;

  /** Learns the answer for a handle. */
  interface Keeper {
    void onAnswer(Lease lease, boolean isRenewed, long sentAt, long millis);
  }

  private static final class Turn {
    final Lease lease;

    /** No renewal is sent before this time, because one is in flight or has just failed. */
    long notBefore;

    boolean isQueued;
    boolean isEnded;

    Turn(Lease lease, long now) {
      this.lease = lease;
      this.notBefore = now;
    }
  }

  private final Group group;
  private final Scheduler scheduler;
  private final Keeper keeper;
  private final Throttle throttle;

  /** The handles by the milliseconds of their leases. */
  private final Map<Long, Map<Lease, Turn>> turns = new HashMap<>();

  private volatile int batchSize = Bounds.MAX_BATCH;

  HandleRenewer(Group group, Scheduler scheduler, Keeper keeper) {
    this.group = group;
    this.scheduler = scheduler;
    this.keeper = keeper;
    this.throttle = new Throttle(scheduler, MAX_IN_FLIGHT);
  }

  synchronized void add(Lease lease, long millis) {
    turns
        .computeIfAbsent(millis, first -> new LinkedHashMap<>())
        .put(lease, new Turn(lease, scheduler.nanos()));
  }

  synchronized void remove(Lease lease, long millis) {
    Map<Lease, Turn> same = turns.get(millis);
    if (same != null && same.containsKey(lease)) {
      same.remove(lease).isEnded = true;
      if (same.isEmpty()) {
        turns.remove(millis);
      }
    }
  }

  /** Renews a handle that is due, unless its renewal is under way. */
  void renew(Lease lease, long millis) {
    List<Turn> due = enqueue(lease, millis);
    int size = batchSize;
    int from = 0;
    try {
      for (; from < due.size(); from += size) {
        List<Turn> batch = due.subList(from, Math.min(due.size(), from + size));
        throttle.submit(() -> send(dequeue(batch, millis), millis));
      }
    } finally {
      markQueued(due, from, false);
    }
  }

  /** Needs no memory, because a handle that wrongly counts as queued is never renewed again. */
  private synchronized void markQueued(List<Turn> all, int from, boolean isQueued) {
    for (int i = from; i < all.size(); i++) {
      all.get(i).isQueued = isQueued;
    }
  }

  private synchronized List<Turn> enqueue(Lease lease, long millis) {
    Map<Lease, Turn> same = turns.getOrDefault(millis, Map.of());
    Turn own = same.get(lease);
    if (own == null || own.isQueued || scheduler.nanos() - own.notBefore < 0) {
      return List.of();
    }
    List<Turn> due = same.values().stream().filter(turn -> !turn.isQueued).toList();
    markQueued(due, 0, true);
    return due;
  }

  private synchronized List<Turn> dequeue(List<Turn> batch, long millis) {
    markQueued(batch, 0, false);
    pause(batch, LeaseShares.repeatAfterNanos(millis));
    return batch.stream().filter(turn -> !turn.isEnded).toList();
  }

  private synchronized void pause(List<Turn> batch, long nanos) {
    long until = scheduler.nanos() + nanos;
    batch.forEach(turn -> turn.notBefore = until);
  }

  private CompletableFuture<?> send(List<Turn> batch, long millis) {
    if (batch.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    long sentAt = scheduler.nanos();
    return Failures.attempt(() -> group.propose(commandFor(batch, millis)))
        .thenAccept(applied -> {
          Result result = Failures.requireAccepted(applied.result());
          Set<Long> ended = batch.size() == 1 ? Set.of() : new HashSet<>(result.numbers());
          for (Turn turn : batch) {
            boolean isRenewed = result.isYes() && !ended.contains(turn.lease.id.number());
            keeper.onAnswer(turn.lease, isRenewed, sentAt, millis);
          }
        })
        .whenComplete((done, failure) -> {
          if (failure != null) {
            onFailure(batch, millis, failure);
          }
        });
  }

  private void onFailure(List<Turn> batch, long millis, Throwable failure) {
    RuntimeException cause = Failures.unwrap(failure);
    if (RaftException.reasonOf(cause) == FailureReason.TOO_LARGE) {
      batchSize = Math.max(1, Math.min(batchSize, batch.size() / 4));
    }
    pause(batch, LeaseShares.tickNanos(millis) / 2);
  }

  private static Command commandFor(List<Turn> batch, long millis) {
    Lease first = batch.get(0).lease;
    if (batch.size() == 1) {
      return new Command.RenewHandle(first.lock.name(), first.fence, millis);
    }
    List<Command.Renewal> claims = batch.stream()
        .map(turn -> new Command.Renewal(turn.lease.id.number(), turn.lease.fence))
        .toList();
    return new Command.RenewHandles(first.id.owner(), millis, claims);
  }
}
