// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Objects.requireNonNull;

import io.quorate.structures.state.Claim.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of version 2 for the lives of claims. No time of an entry ends such a lease. Each
 * server counts it from the moment at which it applied the last renewal, which is after the holder
 * sent it, and then proposes a {@link Command.Expire}.
 *
 * <p>A renewal never shortens a lease, or one that arrives late would take the lock from a holder
 * who counts on a longer one.
 */
final class Leases {
  private final Locks locks;
  private final LeaseObserver observer;

  Leases(Locks locks, LeaseObserver observer) {
    this.locks = locks;
    this.observer = observer;
  }

  /** Gives a claim this time from now, unless it has more. */
  void renew(Claim claim, long millis) {
    Claim.CountedLease old = claim.lease();
    long stamp = claim.stamp() + 1;
    long longest = old == null ? millis : Math.max(old.millis(), millis);
    locks.replace(claim, claim.withLease(claim.kind(), stamp, longest));
    startCounting(claim, stamp, millis);
  }

  /** Lets this server count a lease from now. */
  void startCounting(Claim claim, long stamp, long millis) {
    if (claim.lock() != null && claim.lock().isOfRegistration()) {
      observer.onRegistrationRenewed(claim.id(), stamp, millis);
    } else {
      observer.onRenewed(claim.id(), stamp, millis);
    }
  }

  Result expire(Command.Expire expire, long now) {
    Set<Claim> ending = new LinkedHashSet<>();
    List<Command.Expiry> shorter = new ArrayList<>();
    for (Command.Expiry expiry : expire.claims()) {
      Claim claim = locks.liveClaim(expiry.id());
      if (claim != null && claim.lease() != null && claim.stamp() == expiry.stamp()) {
        if (expiry.millisLeft() == 0) {
          ending.add(claim);
        } else {
          shorter.add(expiry);
        }
      }
    }
    locks.end(ending, now);
    for (Command.Expiry expiry : shorter) {
      Claim claim = locks.liveClaim(expiry.id());
      if (claim != null) {
        shorten(claim, claim.kind(), expiry.millisLeft());
      }
    }
    return Result.YES;
  }

  /** Replaces the lease. Nobody counts on the old one, because the user has no token yet. */
  Result detach(Command.Detach detach) {
    Claim claim = locks.liveClaim(detach.id());
    if (claim == null
        || claim.fence() == 0
        || claim.fence() != detach.fence()
        || claim.kind() != Kind.OWNED
        || requireNonNull(claim.lock()).isElection()) {
      return Result.NO;
    }
    long stamp = claim.stamp() + 1;
    locks.replace(claim, claim.withLease(Kind.HANDLE, stamp, detach.leaseMillis()));
    observer.onEnded(claim.id());
    observer.onRenewed(claim.id(), stamp, detach.leaseMillis());
    return Result.YES;
  }

  Result renewHandle(Command.RenewHandle renew) {
    Claim claim = handle(renew.lock(), renew.fence());
    if (claim == null) {
      return Result.NO;
    }
    renew(claim, renew.leaseMillis());
    return Result.YES;
  }

  Result renewHandles(Command.RenewHandles renew) {
    List<Long> ended = new ArrayList<>();
    for (Command.Renewal renewal : renew.claims()) {
      Claim claim = locks.liveClaim(new ClaimId(renew.owner(), renewal.number()));
      if (claim != null && claim.fence() == renewal.fence() && claim.kind() == Kind.HANDLE) {
        renew(claim, renew.leaseMillis());
      } else {
        ended.add(renewal.number());
      }
    }
    return Result.ofNumbers(ended);
  }

  Result releaseHandle(Command.ReleaseHandle release, long now) {
    Claim claim = handle(release.lock(), release.fence());
    if (claim == null) {
      return Result.NO;
    }
    if (release.delayMillis() == 0) {
      locks.end(List.of(claim), now);
    } else {
      shorten(claim, Kind.RELEASED, release.delayMillis());
    }
    return Result.YES;
  }

  Result revokeHandle(Command.RevokeHandle revoke, long now) {
    Claim holder = locks.firstOf(new LockName(false, revoke.lock()));
    if (holder == null || holder.fence() != revoke.fence() || holder.kind() == Kind.OWNED) {
      return Result.NO;
    }
    locks.end(List.of(holder), now);
    return Result.YES;
  }

  private void shorten(Claim claim, Kind kind, long millis) {
    long shortest = Math.min(requireNonNull(claim.lease()).millis(), millis);
    locks.replace(claim, claim.withLease(kind, claim.stamp(), shortest));
    observer.onShortened(claim.id(), millis);
  }

  private @Nullable Claim handle(String lock, long fence) {
    Claim holder = locks.firstOf(new LockName(false, lock));
    return holder != null && holder.fence() == fence && holder.kind() == Kind.HANDLE
        ? holder
        : null;
  }
}
