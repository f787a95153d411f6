// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.spi.RequestFuture;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The handles of one process. It renews those that ask for it, notices their loss, and sends all
 * requests by name and token. The shares of a lease are those of the {@link LeaseKeeper}. Safe for
 * use by any thread. The monitor is never held during a request or a callback.
 */
final class HandleKeeper {
  /** Keeps the renewals within the reserve of urgent commands, which the other locks need too. */
  private static final int MAX_RENEWALS_IN_FLIGHT = 256;

  /** What this process knows of one handle. The monitor of the keeper guards the fields. */
  static final class Handle {
    final Lease lease;

    /** The lease of automatic renewals, or 0 if there are none. */
    private final long renewalMillis;

    private final CompletableFuture<Void> lost = new RequestFuture<>(() -> false);
    private long trustedUntil;
    private long renewAt;
    private boolean awaitsTurn;
    private boolean isReleasing;

    /** Whether {@link #lost} may have stages, which need a thread. */
    private boolean isWatched;

    private Handle(Lease lease, long renewalMillis) {
      this.lease = lease;
      this.renewalMillis = renewalMillis;
    }
  }

  private final Group group;
  private final Scheduler scheduler;
  private final LeaseKeeper keeper;
  private final ClaimRemover remover;
  private final VersionGate gate;
  private final Throttle renewals;

  /**
   * The handles that have not ended, by their tokens. A user may pass a token on and drop its
   * handle, so only a timer keeps a handle alive, and only one that is renewed or watched has a
   * timer.
   */
  private final Map<Long, WeakHandle> handles = new LinkedHashMap<>();

  private final ReferenceQueue<Handle> dropped = new ReferenceQueue<>();

  private static final class WeakHandle extends WeakReference<Handle> {
    final long fence;

    WeakHandle(Handle handle, ReferenceQueue<Handle> queue) {
      super(handle, queue);
      this.fence = handle.lease.fence;
    }
  }

  HandleKeeper(
      Group group,
      Scheduler scheduler,
      LeaseKeeper keeper,
      ClaimRemover remover,
      VersionGate gate) {
    this.group = group;
    this.scheduler = scheduler;
    this.keeper = keeper;
    this.remover = remover;
    this.gate = gate;
    this.renewals = new Throttle(scheduler, MAX_RENEWALS_IN_FLIGHT);
  }

  /** Takes over a claim that has become a handle. If it has ended meanwhile, the handle is lost. */
  synchronized Handle adopt(Lease lease, long leaseMillis, boolean renews) {
    Handle handle = new Handle(lease, renews ? leaseMillis : 0);
    if (keeper.handOver(lease)) {
      handle.trustedUntil = lease.detachedAt;
      confirm(handle, lease.detachedAt, leaseMillis);
      while (dropped.poll() instanceof WeakHandle old) {
        handles.remove(old.fence);
      }
      handles.put(lease.fence, new WeakHandle(handle, dropped));
      if (renews) {
        lookLater(handle);
      }
    } else {
      handle.lost.complete(null);
    }
    return handle;
  }

  /** Returns the locks of the handles that this process still has and trusts. */
  synchronized List<LockName> heldLocks() {
    List<LockName> locks = new ArrayList<>();
    for (WeakHandle weak : handles.values()) {
      Handle handle = weak.get();
      if (handle != null && scheduler.nanos() - handle.trustedUntil < 0) {
        locks.add(handle.lease.lock);
      }
    }
    return locks;
  }

  /** Reads the clock itself, because a process that was paused can run before its timer does. */
  synchronized boolean isHeld(Handle handle) {
    return isAlive(handle) && !handle.isReleasing;
  }

  synchronized CompletableFuture<Void> whenLost(Handle handle) {
    if (isAlive(handle) && !handle.isWatched && handle.renewalMillis == 0) {
      lookLater(handle);
    }
    handle.isWatched = true;
    return handle.lost.copy();
  }

  CompletableFuture<Boolean> renew(String lock, long fence, long millis) {
    long sentAt = scheduler.nanos();
    return gate.pass()
        .thenCompose(open -> group.propose(new Command.RenewHandle(lock, fence, millis)))
        .thenApply(applied -> {
          boolean isRenewed = Failures.requireAccepted(applied.result()).isYes();
          renewed(find(lock, fence), isRenewed, sentAt, millis);
          return isRenewed;
        });
  }

  /** Releases for a caller who has only the token. A handle of this process is then lost. */
  CompletableFuture<Boolean> release(String lock, long fence) {
    Handle handle = find(lock, fence);
    if (handle == null) {
      return gate.pass()
          .thenCompose(open -> remover.release(new Command.ReleaseHandle(lock, fence, 0), null));
    }
    synchronized (this) {
      CompletableFuture<?> unused = tell(handle);
    }
    return release(handle, 0);
  }

  /** Releases a handle, whose renewals go on while the release waits for earlier writes. */
  CompletableFuture<Boolean> release(Handle handle, long delayMillis) {
    synchronized (this) {
      handle.isReleasing = true;
    }
    Lease lease = handle.lease;
    return remover
        .release(new Command.ReleaseHandle(lease.lock.name(), lease.fence, delayMillis), lease.id)
        .whenComplete((wasHeld, failure) -> forget(handle));
  }

  /** Ends all handles, and leaves their claims. Completes when their users have been told. */
  synchronized CompletableFuture<?> close() {
    List<CompletableFuture<?>> told = new ArrayList<>();
    for (WeakHandle weak : List.copyOf(handles.values())) {
      Handle handle = weak.get();
      if (handle != null) {
        told.add(lose(handle));
      }
    }
    return CompletableFuture.allOf(told.toArray(CompletableFuture<?>[]::new));
  }

  private synchronized @Nullable Handle find(String lock, long fence) {
    WeakHandle weak = handles.get(fence);
    Handle handle = weak == null ? null : weak.get();
    return handle != null && handle.lease.lock.name().equals(lock) ? handle : null;
  }

  private synchronized void renewed(
      @Nullable Handle handle, boolean isRenewed, long sentAt, long millis) {
    if (handle != null && isRenewed) {
      confirm(handle, sentAt, millis);
    } else if (handle != null) {
      CompletableFuture<?> unused = lose(handle);
    }
  }

  private static void confirm(Handle handle, long sentAt, long millis) {
    long until = sentAt + MILLISECONDS.toNanos(millis) / 20 * 17;
    if (until - handle.trustedUntil > 0) {
      handle.trustedUntil = until;
      handle.renewAt = until - MILLISECONDS.toNanos(handle.renewalMillis) / 20 * 12;
    }
  }

  private boolean isAlive(Handle handle) {
    if (handles.containsKey(handle.lease.fence) && scheduler.nanos() - handle.trustedUntil >= 0) {
      CompletableFuture<?> unused = lose(handle);
    }
    return handles.containsKey(handle.lease.fence);
  }

  private void lookLater(Handle handle) {
    long nanos = handle.renewalMillis > 0
        ? MILLISECONDS.toNanos(handle.renewalMillis) / 20
        : handle.trustedUntil - scheduler.nanos();
    scheduler.schedule(() -> look(handle), Math.min(nanos, Scheduler.MAX_DELAY_NANOS));
  }

  private void look(Handle handle) {
    synchronized (this) {
      if (!isAlive(handle)) {
        return;
      }
      lookLater(handle);
      if (handle.renewalMillis == 0
          || handle.awaitsTurn
          || scheduler.nanos() - handle.renewAt < 0) {
        return;
      }
      handle.awaitsTurn = true;
    }
    renewals.submit(() -> renewInTurn(handle));
  }

  private CompletableFuture<?> renewInTurn(Handle handle) {
    synchronized (this) {
      handle.awaitsTurn = false;
      if (!isAlive(handle)) {
        return completedFuture(null);
      }
      handle.renewAt = scheduler.nanos() + MILLISECONDS.toNanos(handle.renewalMillis) / 4;
    }
    return renew(handle.lease.lock.name(), handle.lease.fence, handle.renewalMillis)
        .exceptionally(failure -> retrySoon(handle));
  }

  private synchronized boolean retrySoon(Handle handle) {
    handle.renewAt = scheduler.nanos();
    return false;
  }

  private synchronized void forget(Handle handle) {
    handles.remove(handle.lease.fence);
  }

  private CompletableFuture<?> lose(Handle handle) {
    forget(handle);
    return tell(handle);
  }

  private CompletableFuture<?> tell(Handle handle) {
    if (handle.isReleasing) {
      return completedFuture(null);
    }
    if (!handle.isWatched) {
      handle.lost.complete(null);
      return completedFuture(null);
    }
    return CompletableFuture.runAsync(() -> handle.lost.complete(null), scheduler.leaseCallbacks());
  }
}
