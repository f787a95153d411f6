// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.text.SafeLogger;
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
 * requests by name and token. {@link LeaseShares} has its times. Safe for use by any thread. The
 * monitor is never held during a request or a callback.
 */
public final class HandleKeeper {
  private static final SafeLogger LOG = SafeLogger.queued(HandleKeeper.class);
  private static final String UNKNOWN = "the servers no longer know it";

  /** What this process knows of one handle. The monitor of the keeper guards the fields. */
  public static final class Handle {
    public final Lease lease;

    /** The lease of automatic renewals, or 0 if there are none. */
    private long renewalMillis;

    /** What the program must refer to for the renewals to go on, or null if they need nothing. */
    private @Nullable WeakReference<Object> user;

    private final LossSignal lost = new LossSignal();
    private long trustedUntil;
    private long renewAt;
    private long lookAt;

    private boolean isReleasing;

    /** Whether {@link #lost} may have stages, which need a thread. */
    private boolean isWatched;

    /** Why the handle was lost, until the log has said so. */
    private @Nullable String unloggedLoss;

    private Handle(Lease lease, long renewalMillis) {
      this.lease = lease;
      this.renewalMillis = renewalMillis;
    }
  }

  private final Group group;
  private final Scheduler scheduler;
  private final LeaseKeeper keeper;
  private final ClaimRemover remover;
  private final HandleRenewer renewer;
  private final HandleCheck check;
  private boolean isChecking;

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

  public HandleKeeper(Group group, Scheduler scheduler, LeaseKeeper keeper, ClaimRemover remover) {
    this.group = group;
    this.scheduler = scheduler;
    this.keeper = keeper;
    this.remover = remover;
    this.renewer = new HandleRenewer(
        group,
        scheduler,
        (lease, isRenewed, sentAt, millis) ->
            renewed(find(lease.lock.name(), lease.fence), isRenewed, sentAt, millis));
    this.check = new HandleCheck(group, scheduler, this::onEnded);
  }

  /** Takes over a claim that has become a handle. If it has ended meanwhile, the handle is lost. */
  public synchronized Handle adopt(Lease lease, long leaseMillis, boolean renews) {
    Handle handle = new Handle(lease, renews ? leaseMillis : 0);
    if (keeper.handOver(lease)) {
      handle.trustedUntil = lease.detachedAt;
      confirm(handle, lease.detachedAt, leaseMillis);
      forgetDropped();
      handles.put(lease.fence, new WeakHandle(handle, dropped));
      checkLater(scheduler.nanos());
      if (renews) {
        renewer.add(lease, leaseMillis);
        lookLater(handle);
      }
    } else {
      handle.lost.fire();
    }
    return handle;
  }

  /** Ends the automatic renewals of a handle once this object is collected. */
  public synchronized void renewWhileReachable(Handle handle, Object user) {
    handle.user = new WeakReference<>(user);
  }

  /** Returns the locks of the handles that this process still has and trusts. */
  public synchronized List<LockName> heldLocks() {
    List<LockName> locks = new ArrayList<>();
    for (WeakHandle weak : handles.values()) {
      Handle handle = weak.get();
      if (handle != null && scheduler.nanos() - handle.trustedUntil < 0) {
        locks.add(handle.lease.lock);
      }
    }
    return locks;
  }

  /**
   * Reads the clock itself, because a process that was paused can run before its timer does. If the
   * lease is too old, this call ends the handle as lost. It also logs a loss that is not logged
   * yet.
   */
  public synchronized boolean isHeld(Handle handle) {
    boolean isAlive = isAlive(handle);
    logLoss(handle);
    return isAlive && !handle.isReleasing;
  }

  public synchronized CompletableFuture<Void> whenLost(Handle handle) {
    if (isAlive(handle) && !handle.isWatched && handle.renewalMillis == 0) {
      lookLater(handle);
    }
    handle.isWatched = true;
    logLoss(handle);
    return handle.lost.newFuture();
  }

  public CompletableFuture<Boolean> renew(String lock, long fence, long millis) {
    long sentAt = scheduler.nanos();
    return group.propose(new Command.RenewHandle(lock, fence, millis)).thenApply(applied -> {
      boolean isRenewed = Failures.requireAccepted(applied.result()).isYes();
      renewed(find(lock, fence), isRenewed, sentAt, millis);
      return isRenewed;
    });
  }

  /** Releases for a caller who has only the token. A handle of this process is then lost. */
  public CompletableFuture<Boolean> release(String lock, long fence) {
    Handle handle = find(lock, fence);
    if (handle == null) {
      return remover.release(new Command.ReleaseHandle(lock, fence, 0), null);
    }
    synchronized (this) {
      var _ = tell(handle);
    }
    return release(handle, 0);
  }

  /** Releases a handle, whose renewals go on while the release waits for earlier writes. */
  public CompletableFuture<Boolean> release(Handle handle, long delayMillis) {
    synchronized (this) {
      var _ = isHeld(handle);
      handle.isReleasing = true;
    }
    Lease lease = handle.lease;
    return remover
        .release(new Command.ReleaseHandle(lease.lock.name(), lease.fence, delayMillis), lease.id)
        .whenComplete((wasHeld, failure) -> forget(handle));
  }

  /** Ends all handles, and leaves their claims. Completes when their users have been told. */
  public synchronized CompletableFuture<?> close() {
    List<CompletableFuture<?>> told = new ArrayList<>();
    for (WeakHandle weak : List.copyOf(handles.values())) {
      Handle handle = weak.get();
      if (handle != null) {
        told.add(lose(handle, LeaseKeeper.CLOSED));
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
      var _ = lose(handle, UNKNOWN);
    }
  }

  private static void confirm(Handle handle, long sentAt, long millis) {
    long until = sentAt + LeaseShares.trustedNanos(millis);
    if (until - handle.trustedUntil > 0) {
      handle.trustedUntil = until;
      handle.renewAt = until - LeaseShares.answerNanos(handle.renewalMillis);
    }
  }

  private boolean isAlive(Handle handle) {
    if (handles.containsKey(handle.lease.fence) && scheduler.nanos() - handle.trustedUntil >= 0) {
      var _ = lose(handle, "this process has not renewed its lease in time");
    }
    return handles.containsKey(handle.lease.fence);
  }

  private void lookLater(Handle handle) {
    scheduler.repeat(() -> renewIfDue(handle), lookNanos(handle), () -> nextLookNanos(handle));
  }

  private synchronized long nextLookNanos(Handle handle) {
    return isAlive(handle) ? lookNanos(handle) : Ticker.STOP;
  }

  private long lookNanos(Handle handle) {
    handle.lookAt = handle.renewalMillis > 0
        ? scheduler.tickBy(handle.renewAt, LeaseShares.tickNanos(handle.renewalMillis))
        : handle.trustedUntil;
    return Math.min(handle.lookAt - scheduler.nanos(), Scheduler.MAX_DELAY_NANOS);
  }

  private void renewIfDue(Handle handle) {
    long millis;
    synchronized (this) {
      if (handle.user != null && handle.user.refersTo(null) && !handle.isReleasing) {
        if (handle.renewalMillis > 0) {
          LOG.warn(
              "Nothing refers to the handle of {} any more, so its lease will run out. Keep the"
                  + " handle until you close it, or use withLease or withAutoRenewal",
              handle.lease.lock);
        }
        renewer.remove(handle.lease, handle.renewalMillis);
        handle.renewalMillis = 0;
      }
      millis = handle.renewalMillis;
      if (millis == 0 || handle.lookAt - handle.renewAt <= 0 || !isAlive(handle)) {
        return;
      }
    }
    renewer.renew(handle.lease, millis);
  }

  /** Returns whether this call has ended the handle. */
  private synchronized boolean forget(Handle handle) {
    renewer.remove(handle.lease, handle.renewalMillis);
    return handles.remove(handle.lease.fence) != null;
  }

  private void forgetDropped() {
    while (dropped.poll() instanceof WeakHandle old) {
      handles.remove(old.fence);
    }
  }

  private void checkLater(long lastAt) {
    if (!isChecking && !handles.isEmpty()) {
      long dueAt = lastAt + keeper.length().toNanos() / 4;
      scheduler.schedule(MemoryRetry.runnable(this::check), Math.max(0, dueAt - scheduler.nanos()));
      isChecking = true;
    }
  }

  private void check() {
    long begunAt = scheduler.nanos();
    Failures.prepare(() -> check.run(rarelyRenewed()), (done, failure) -> checkAgain(begunAt))
        .run();
  }

  private synchronized void checkAgain(long lastAt) {
    isChecking = false;
    checkLater(lastAt);
  }

  /** Returns the leases of the handles whose renewals would reveal a loss later than a check. */
  private synchronized List<Lease> rarelyRenewed() {
    forgetDropped();
    List<Lease> leases = new ArrayList<>();
    for (WeakHandle weak : List.copyOf(handles.values())) {
      Handle handle = weak.get();
      if (handle != null
          && isAlive(handle)
          && (handle.renewalMillis == 0
              || handle.renewalMillis > keeper.length().toMillis())) {
        leases.add(handle.lease);
      }
    }
    return leases;
  }

  private synchronized void onEnded(Lease lease) {
    Handle handle = find(lease.lock.name(), lease.fence);
    if (handle != null) {
      var _ = lose(handle, UNKNOWN);
    }
  }

  private CompletableFuture<?> lose(Handle handle, String reason) {
    return MemoryRetry.supplier(() -> forgetAndTell(handle, reason)).get();
  }

  private CompletableFuture<?> forgetAndTell(Handle handle, String reason) {
    if (forget(handle) && !handle.isReleasing) {
      handle.unloggedLoss = reason;
    }
    // The user of any other handle may have passed its token on, so the line waits for a call.
    if (handle.isWatched || handle.renewalMillis > 0) {
      logLoss(handle);
    }
    return tell(handle);
  }

  private static void logLoss(Handle handle) {
    if (handle.unloggedLoss != null) {
      LOG.warn(
          "The handle of {} with the token {} is lost, because {}",
          handle.lease.lock,
          handle.lease.fence,
          handle.unloggedLoss);
      handle.unloggedLoss = null;
    }
  }

  private CompletableFuture<?> tell(Handle handle) {
    if (handle.isReleasing) {
      return completedFuture(null);
    }
    if (!handle.isWatched) {
      handle.lost.fire();
      return completedFuture(null);
    }
    return CompletableFuture.runAsync(handle.lost::fire, scheduler.losses());
  }
}
