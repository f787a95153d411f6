// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.structures.LockOwnershipLostException;
import io.quorate.structures.lease.Lease.Phase;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leases of one process. It renews them together, and notices their loss. It has no timer while
 * there is no lease. Safe for use by any thread.
 *
 * <p>{@link LeaseShares} has its times. The monitor is never held during a request or a callback.
 */
public final class LeaseKeeper {
  private static final SafeLogger LOG = SafeLogger.queued(LeaseKeeper.class);

  static final String CLOSED = "the Structures are closed";

  private final Group group;
  private final Scheduler scheduler;
  private final Duration length;
  private final long tickNanos;
  private final long renewAfterNanos;
  private final long trustNanos;
  private final long owner;
  private final ClaimRemover remover;

  /** The leases that have not ended, by their numbers. */
  private final Map<Long, Lease> leases = new LinkedHashMap<>();

  /** The running tasks that tell holders of their loss, by the numbers of the leases. */
  private final Map<Long, CompletableFuture<?>> telling = new HashMap<>();

  private long lastNumber;
  private boolean isTicking;
  private boolean isClosing;
  private long nextTickAt;

  /** The number of the timer that counts, because one that sleeps cannot be cancelled. */
  private long lastTimer;

  /** Local time before which no renewal is sent, because one is in flight. */
  private long nextRenewalAt;

  private volatile @Nullable Long renewedAt;

  public LeaseKeeper(
      Group group, Scheduler scheduler, Duration length, long owner, ClaimRemover remover) {
    this.group = group;
    this.scheduler = scheduler;
    this.length = Duration.ofMillis(length.toMillis());
    this.tickNanos = LeaseShares.tickNanos(length.toMillis());
    this.renewAfterNanos = LeaseShares.renewAfterNanos(length.toMillis());
    this.trustNanos = LeaseShares.trustedNanos(length.toMillis());
    this.owner = owner;
    this.remover = remover;
    this.nextRenewalAt = scheduler.nanos();
  }

  public Duration length() {
    return length;
  }

  /**
   * Returns the last time up to this one that is a whole number of periods away from the timer's
   * last renewal. A request with the period of the renewals that counts from there shares their
   * packets. Any other period leaves the time as it is.
   */
  public long inStepWithRenewals(long time, long periodNanos) {
    Long renewal = renewedAt;
    if (renewal == null || periodNanos != renewAfterNanos) {
      return time;
    }
    // A time just before a renewal belongs to the same tick.
    long slack = tickNanos / 2;
    return time - Math.max(0, Math.floorMod(time - renewal + slack, periodNanos) - slack);
  }

  /** Begins a lease whose request is about to be sent. */
  public synchronized Lease open(LockName lock, @Nullable Thread thread) {
    if (isClosing) {
      throw Failures.closed();
    }
    Lease lease = new Lease(new ClaimId(owner, ++lastNumber), lock, thread, scheduler.nanos());
    tickLater();
    leases.put(lastNumber, lease);
    return lease;
  }

  /** Notes that the claim is in the state, so that renewals include it. */
  public synchronized void accept(Lease lease) {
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
    if (lease.phase == Phase.ACCEPTED
        && ageOf(lease) < LeaseShares.answerNanos(length.toMillis())) {
      lease.phase = Phase.HELD;
      lease.fence = fence;
    }
    return lease.phase;
  }

  /** Notes that a claim has become a handle, through a request that was sent at this time. */
  synchronized void detach(Lease lease, long fence, long sentAt) {
    lease.fence = fence;
    lease.detachedAt = sentAt;
  }

  /** Renews a lease that excludes nobody until the servers end it, and returns that end. */
  synchronized CompletableFuture<Void> keepAsRegistration(Lease lease) {
    lease.isOfRegistration = true;
    return whenLost(lease);
  }

  /** Leaves a claim to its handle. Returns false if the claim has ended or was withdrawn. */
  boolean handOver(Lease lease) {
    return end(lease);
  }

  /**
   * Returns whether a lease is still held. Reads the clock itself, because a process that was
   * paused can run before its timer does. If the lease is too old, this call ends it as lost and
   * tells its holder, unless it is the lease of a registration. The timer relies on this call to
   * notice a loss.
   */
  public boolean keepOrLose(Lease lease) {
    synchronized (this) {
      if (lease.phase != Phase.HELD || ageOf(lease) < trustNanos || lease.isOfRegistration) {
        return lease.phase == Phase.HELD;
      }
    }
    lose(lease, "its lease could not be renewed in time");
    return false;
  }

  public synchronized LockOwnershipLostException lossOf(Lease lease) {
    String reason = lease.loss == null ? "the servers have ended its lease" : lease.loss;
    return new LockOwnershipLostException(Printable.line(
        lease.lock + " with the token " + lease.fence + " is lost, because " + reason));
  }

  /** Returns a future that completes on a thread for callbacks if this held lease is lost. */
  public synchronized CompletableFuture<Void> whenLost(Lease lease) {
    if (lease.lost == null) {
      lease.lost = new LossSignal();
      if (lease.loss != null) {
        lease.lost.fire();
      }
    }
    return lease.lost.newFuture();
  }

  /** Ends a lease of which no claim is or will be in the state. */
  synchronized void forget(Lease lease) {
    var _ = end(lease);
  }

  /** Releases a held lease. Completes with false if it was lost. */
  public CompletableFuture<Boolean> release(Lease lease) {
    if (!keepOrLose(lease) || !beginRelease(lease)) {
      return completedFuture(false);
    }
    return remover.release(lease.id).whenComplete((wasHeld, failure) -> forget(lease));
  }

  /** Ends a lease in any phase, and removes its claim from the state. */
  public CompletableFuture<?> cancel(Lease lease) {
    return end(lease) ? remover.cancel(lease) : completedFuture(null);
  }

  /** Ends a held lease whose holder may still run, and so leaves its claim to expire. */
  public synchronized void letExpire(Lease lease, String reason) {
    if (lease.phase == Phase.HELD) {
      endAsLost(lease, reason, () -> {});
    }
  }

  /** Renews these leases at once, and ends those that the servers no longer know. */
  public CompletableFuture<Void> renew(List<Lease> batch) {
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

  /**
   * Refuses new leases, and ends those that the closing thread holds. Each of its claims is removed
   * when the stages of {@link #whenLost} have run.
   */
  public synchronized void beginClose(Thread closer) {
    isClosing = true;
    for (Lease lease : List.copyOf(leases.values())) {
      if (closer.equals(lease.thread)) {
        surrender(lease);
      }
    }
  }

  /** Ends a held lease at the close. Its claim is removed when its holder has been told. */
  synchronized void surrender(Lease lease) {
    if (lease.phase == Phase.HELD) {
      endAsLost(lease, CLOSED, () -> remover.cancelSoon(lease.id));
    }
  }

  /** Returns whether a holder may still run, or waits for its release. */
  public synchronized boolean hasHolders() {
    return leases.values().stream().anyMatch(LeaseKeeper::isInUse);
  }

  /** Returns the leases of the holders that may still run, or wait for their release. */
  synchronized List<Lease> inUse() {
    return leases.values().stream().filter(LeaseKeeper::isInUse).toList();
  }

  private static boolean isInUse(Lease lease) {
    return lease.phase == Phase.RELEASING || lease.mayBeInUse();
  }

  /**
   * Follows {@link #beginClose}, and ends all leases. Completes when the holders have been told.
   */
  public synchronized CompletableFuture<?> close() {
    for (Lease lease : List.copyOf(leases.values())) {
      lose(lease, CLOSED);
    }
    return CompletableFuture.allOf(telling.values().toArray(CompletableFuture<?>[]::new));
  }

  private synchronized boolean beginRelease(Lease lease) {
    boolean isHeld = lease.phase == Phase.HELD;
    if (isHeld) {
      lease.phase = Phase.RELEASING;
    }
    return isHeld;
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
      all = List.copyOf(leases.values());
    }
    for (Lease lease : all) {
      if (keepOrLose(lease) && lease.thread != null && !lease.thread.isAlive()) {
        lose(lease, "the thread " + Printable.nameOf(lease.thread) + " has ended without unlock()");
      }
    }
    for (List<Lease> batch : Bounds.batches(takeRenewals())) {
      long sentAt = scheduler.nanos();
      CompletableFuture<?> _ = Failures.attempt(() -> renew(batch))
          .whenComplete((done, failure) -> allowRenewal())
          .thenRun(() -> renewedAt = sentAt);
    }
  }

  /**
   * Plans the next tick. Only a thread that may end, or a renewal that is due, needs each of them.
   */
  private synchronized long nextTickNanos(long timer) {
    if (timer != lastTimer) {
      return Ticker.STOP;
    }
    long now = scheduler.nanos();
    long sleep = renewAfterNanos;
    for (Lease lease : leases.values()) {
      sleep = Math.min(sleep, lease.thread != null ? 0 : lease.confirmedAt + renewAfterNanos - now);
    }
    nextTickAt = scheduler.tickBy(now + sleep, tickNanos);
    isTicking = !leases.isEmpty();
    return isTicking ? nextTickAt - now : Ticker.STOP;
  }

  /** Starts a timer, unless the present one wakes at the next tick. */
  private synchronized void tickLater() {
    long now = scheduler.nanos();
    if (!isTicking || nextTickAt - now > tickNanos) {
      long timer = lastTimer + 1;
      long firstAt = scheduler.tickBy(now, tickNanos);
      scheduler.repeat(this::tick, firstAt - now, () -> nextTickNanos(timer));
      lastTimer = timer;
      nextTickAt = firstAt;
      isTicking = true;
    }
  }

  /**
   * Returns all accepted leases if one of them cannot wait for the next tick, so that they share
   * their renewals.
   */
  private synchronized List<Lease> takeRenewals() {
    List<Lease> accepted =
        leases.values().stream().filter(lease -> lease.phase != Phase.REQUESTED).toList();
    if (scheduler.nanos() - nextRenewalAt < 0
        || accepted.stream().allMatch(lease -> nextTickAt - lease.confirmedAt <= renewAfterNanos)) {
      return List.of();
    }
    nextRenewalAt = scheduler.nanos() + LeaseShares.repeatAfterNanos(length.toMillis());
    return accepted;
  }

  private synchronized void allowRenewal() {
    nextRenewalAt = scheduler.nanos();
  }

  /** Ends a lease against the will of its user. */
  private void lose(Lease lease, String reason) {
    synchronized (this) {
      if (lease.phase == Phase.ENDED || lease.phase == Phase.RELEASING) {
        forget(lease);
        return;
      }
      // A renewal in flight, or a lost grant, can leave the claim in the state. But a close must
      // not pass a lock on sooner than a crash would.
      if (!(isClosing && lease.mayBeInUse())) {
        remover.cancelLater(lease.id);
      }
      if (lease.phase != Phase.HELD) {
        forget(lease);
        return;
      }
      endAsLost(lease, reason, () -> {});
    }
    LOG.warn("{}", lossOf(lease).getMessage());
  }

  /**
   * Ends a held lease, tells its holder on a thread for callbacks, and runs an action after that.
   */
  private void endAsLost(Lease lease, String reason, Runnable afterwards) {
    lease.loss = reason;
    LossSignal lost = lease.lost;
    if (lost == null) {
      forget(lease);
      afterwards.run();
      return;
    }
    Runnable tell = () -> {
      lost.fire();
      afterwards.run();
    };
    Supplier<CompletableFuture<?>> forgetAndTell = MemoryRetry.supplier(() -> {
      forget(lease);
      // Components that know nothing of each other share the lease of their process.
      return lease.lock.isOfProcess()
          ? lost.fireSeparately(scheduler.losses(), afterwards)
          : CompletableFuture.runAsync(tell, scheduler.losses());
    });
    CompletableFuture<?> task = forgetAndTell.get();
    telling.put(lease.id.number(), task);
    CompletableFuture<?> _ = task.thenRun(() -> told(lease));
  }

  private synchronized void told(Lease lease) {
    var _ = telling.remove(lease.id.number());
  }

  /** Returns whether this call has ended the lease. */
  private synchronized boolean end(Lease lease) {
    lease.phase = Phase.ENDED;
    return leases.remove(lease.id.number()) != null;
  }

  private long ageOf(Lease lease) {
    return scheduler.nanos() - lease.confirmedAt;
  }
}
