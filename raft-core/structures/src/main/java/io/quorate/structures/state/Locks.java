// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;

import io.quorate.WatchKeys;
import io.quorate.client.HeldLock;
import io.quorate.model.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All locks and elections of a group. A lock is a queue of claims whose first one holds it, so a
 * free lock takes no room.
 *
 * <p>Each claim has its own lease, and a renewal names the claims that its process still wants. A
 * session that covered all claims of a process would need a shorter renewal, but would keep a claim
 * alive that the process has forgotten.
 *
 * <p>The {@code version} of a command is that of the group at its entry, up to
 * {@link StructuresMachine#VERSION}. Old entries must give their old results, so a rule changes
 * only under a new version. There are therefore two kinds of lease:
 *
 * <ul>
 *   <li>In version 1, a claim has a deadline in the time of the entries, and {@link #expire} ends
 *       it. Tombstones end in this way in all versions.
 *   <li>A claim that was acquired or renewed since version 2 has a {@link Claim.CountedLease},
 *       whose rules are in {@link Leases}.
 * </ul>
 */
final class Locks {
  /**
   * Time for which a cancelled request is refused. If it arrives even later, it is queued, and ends
   * with its lease because nobody renews it.
   */
  static final long TOMBSTONE_MILLIS = 60_000;

  private static final long FIRST_STAMP = 1;

  final Table<ClaimId, Claim> table = new Table<>();

  final Leases leases;
  final QueueLengths lengths = new QueueLengths();

  private final Sequence sequence;
  private final LeaseObserver observer;
  private final Map<LockName, Set<ClaimId>> queues = new HashMap<>();
  private final NavigableSet<String> lockNames = new TreeSet<>();
  private final NavigableSet<String> electionNames = new TreeSet<>();
  private final Owners owners;
  private final Set<Long> heldFences = new HashSet<>();
  private final NavigableSet<Claim> byDeadline =
      new TreeSet<>(comparingLong(Claim::deadline).thenComparingLong(Claim::arrival));
  private int tombstones;

  Locks(Sequence sequence, LeaseObserver observer, Owners owners) {
    this.owners = owners;
    this.observer = observer;
    this.leases = new Leases(this, observer);
    this.sequence = sequence;
  }

  Result acquire(Command.Acquire request, long now, Limits limits, int version) {
    if (table.get(request.id()) != null) {
      return Result.NO;
    }
    int ahead = queueOf(request.lock()).size();
    if (ahead > 0 && !request.waits()) {
      return Result.NO;
    }
    if (ahead > limits.waiters()) {
      return Result.overLimit("waiters for " + request.lock(), limits.waiters(), "maxWaiters");
    }
    if (requests() >= limits.lockRequests()) {
      return Result.overLimit("holders and waiters", limits.lockRequests(), "maxLockRequests");
    }
    long arrival = sequence.next(now);
    long fence = ahead == 0 ? arrival : 0;
    long deadline = now + request.leaseMillis();
    Claim claim =
        new Claim(request.id(), request.lock(), request.label(), arrival, fence, deadline, null);
    insert(
        version < 2
            ? claim
            : claim.withLease(Claim.Kind.OWNED, FIRST_STAMP, request.leaseMillis()));
    return ahead == 0 ? Result.of(fence) : Result.QUEUED;
  }

  Result release(ClaimId id, long now) {
    Claim claim = liveClaim(id);
    if (claim == null) {
      return Result.NO;
    }
    end(List.of(claim), now);
    return claim.fence() == 0 ? Result.NO : Result.YES;
  }

  Result cancel(Command.Cancel cancel, long now, Limits limits) {
    Set<Claim> ending = new LinkedHashSet<>();
    for (long number : cancel.numbers()) {
      ClaimId id = new ClaimId(cancel.owner(), number);
      Claim claim = table.get(id);
      if (claim == null && tombstones < limits.lockRequests()) {
        insert(new Claim(id, null, "", sequence.next(now), 0, now + TOMBSTONE_MILLIS, null));
      } else if (claim != null && claim.lock() != null) {
        ending.add(claim);
      }
    }
    end(ending, now);
    return Result.YES;
  }

  Result renew(Command.Renew renew, long now, int version) {
    List<Long> ended = new ArrayList<>();
    for (Command.Renewal renewal : renew.claims()) {
      Claim claim = liveClaim(new ClaimId(renew.owner(), renewal.number()));
      if (claim == null || (renewal.fence() != 0 && renewal.fence() != claim.fence())) {
        ended.add(renewal.number());
      } else if (version < 2) {
        replace(claim, claim.withDeadline(Math.max(claim.deadline(), now + renew.leaseMillis())));
      } else if (claim.kind() == Claim.Kind.OWNED) {
        // A renewal may arrive after the claim has become a handle, which has a lease of its own.
        leases.renew(claim, renew.leaseMillis());
      }
    }
    return Result.ofNumbers(ended);
  }

  long nextDeadline() {
    return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.first().deadline();
  }

  void expire(long now) {
    end(byDeadline.stream().takeWhile(claim -> claim.deadline() <= now).toList(), now);
  }

  boolean isHeld(long fence) {
    return heldFences.contains(fence);
  }

  long stateOf(ClaimId id) {
    Claim claim = liveClaim(id);
    return claim == null ? Question.ClaimState.ENDED : claim.fence();
  }

  Result holderOf(LockName lock) {
    Claim holder = firstOf(lock);
    return holder == null
        ? Result.NO
        : new Result(Result.Status.YES, holder.fence(), Bytes.utf8(holder.label()));
  }

  /** Returns the holder of a lock, or nothing if the lock is free. */
  List<HeldLock> describe(LockName lock, long now) {
    Claim holder = firstOf(lock);
    if (holder == null) {
      return List.of();
    }
    Claim.CountedLease lease = holder.lease();
    long left = lease == null
        ? holder.deadline() - now
        : Math.min(lease.millis(), observer.millisLeft(holder.id()));
    HeldLock.Kind kind = switch (holder.kind()) {
      case OWNED -> lock.isElection() ? HeldLock.Kind.ELECTION : HeldLock.Kind.LOCK;
      case HANDLE -> HeldLock.Kind.HANDLE;
      case RELEASED -> HeldLock.Kind.RELEASED;
    };
    return List.of(new HeldLock(
        lock.name(), holder.fence(), holder.label(), kind, Math.max(0, left), waitersOf(lock)));
  }

  /** Returns the names of the locks or elections that have a holder. */
  NavigableSet<String> names(boolean ofElections) {
    return ofElections ? electionNames : lockNames;
  }

  /** Creates a queue. An election that stands for the life of a process is not listed by name. */
  private Set<ClaimId> newQueue(LockName lock) {
    if (!lock.isOfProcess()) {
      names(lock.isElection()).add(lock.name());
    }
    return new LinkedHashSet<>(2);
  }

  /** Returns the number of holders and waiters. */
  int requests() {
    return table.size() - tombstones;
  }

  int waitersOf(LockName lock) {
    return Math.max(0, queueOf(lock).size() - 1);
  }

  /** Adds a claim at the end of its queue. */
  void insert(Claim claim) {
    index(claim);
    wakeWatches(claim);
    Claim.CountedLease lease = claim.lease();
    if (lease != null) {
      leases.startCounting(claim, lease.stamp(), lease.millis());
    }
    if (claim.lock() == null) {
      tombstones++;
    } else {
      Set<ClaimId> queue = queues.computeIfAbsent(claim.lock(), this::newQueue);
      queue.add(claim.id());
      lengths.onGrownTo(queue.size());
    }
  }

  /** Removes all these claims before it passes locks on, so that none of them gets a lock. */
  void end(Collection<Claim> claims, long now) {
    claims.forEach(this::remove);
    for (Claim claim : claims) {
      Claim next = claim.fence() == 0 ? null : firstOf(requireNonNull(claim.lock()));
      if (next != null) {
        replace(next, next.withFence(sequence.next(now)));
        wakeWatches(next);
      }
    }
  }

  private void remove(Claim claim) {
    wakeWatches(claim);
    observer.onEnded(claim.id());
    table.remove(claim.id());
    byDeadline.remove(claim);
    heldFences.remove(claim.fence());
    owners.onEnded(claim.fence());
    LockName lock = claim.lock();
    if (lock == null) {
      tombstones--;
      return;
    }
    Set<ClaimId> queue = queueOf(lock);
    if (queue.remove(claim.id())) {
      lengths.onShrunkFrom(queue.size() + 1);
    }
    if (queue.isEmpty()) {
      queues.remove(lock);
      names(lock.isElection()).remove(lock.name());
    }
  }

  /** Wakes the watches of a claim that has come, gone or been granted, and those of its lock. */
  private static void wakeWatches(Claim claim) {
    WatchKeys.changed(claim.id());
    if (claim.lock() != null) {
      WatchKeys.changed(claim.lock());
    }
  }

  void replace(Claim old, Claim claim) {
    byDeadline.remove(old);
    index(claim);
  }

  private void index(Claim claim) {
    table.put(claim.id(), claim);
    if (claim.lease() == null) {
      byDeadline.add(claim);
    }
    if (claim.fence() != 0) {
      heldFences.add(claim.fence());
    }
  }

  @Nullable
  Claim liveClaim(ClaimId id) {
    Claim claim = table.get(id);
    return claim == null || claim.lock() == null ? null : claim;
  }

  @Nullable
  Claim firstOf(LockName lock) {
    Set<ClaimId> queue = queueOf(lock);
    return queue.isEmpty() ? null : table.get(queue.iterator().next());
  }

  private Set<ClaimId> queueOf(LockName lock) {
    return queues.getOrDefault(lock, Set.of());
  }
}
