// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import io.quorate.structures.LeasedLock;
import io.quorate.structures.LockHandle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The renewals of a handle, and the times by which its program must end.
 *
 * <p>The servers count a lease from a moment after the renewal was sent, and pass the lock on when
 * at least 90 % of the lease has passed on the holder's clock. {@code whenLost} leaves a program
 * almost none of that time. So the lock is in doubt at 50 %, and the program is killed at 80 %.
 */
final class Renewals {
  private final LeasedLock lock;
  private final long fence;
  private final long tenthNanos;

  /**
   * When the latest renewal that has succeeded was sent. A longer first renewal counts as the later
   * usual one that would secure the lock for as long.
   */
  private final AtomicLong confirmedAt;

  private long sentAt;
  private volatile boolean isRevoked;

  private Renewals(LeasedLock lock, long fence, Duration lease) {
    this.lock = lock.withLease(lease);
    this.fence = fence;
    this.tenthNanos = lease.toNanos() / 10;
    this.sentAt = System.nanoTime();
    this.confirmedAt = new AtomicLong(sentAt);
  }

  /** Waits for a first renewal, because a handle does not tell when its lease has begun. */
  static Renewals begin(LeasedLock lock, LockHandle handle, Duration lease, Duration first) {
    Renewals renewals = new Renewals(lock, handle.getFence(), lease);
    renewals.confirmedAt.addAndGet(first.minus(lease).toNanos() / 10 * 9);
    renewals.isRevoked = !lock.withLease(first).renew(handle.getFence());
    return renewals;
  }

  boolean isRevoked() {
    return isRevoked;
  }

  /** Does not wait for the previous renewal, which may be stuck at a server that has failed. */
  void sendIfDue() {
    long now = System.nanoTime();
    if (now - sentAt >= tenthNanos) {
      sentAt = now;
      CompletableFuture<?> _ = lock.renewAsync(fence).thenAccept(isRenewed -> {
        if (isRenewed) {
          confirmedAt.updateAndGet(last -> now - last > 0 ? now : last);
        } else {
          isRevoked = true;
        }
      });
    }
  }

  /** Returns why the lock is in doubt, or null. Doubt begins after half of the lease. */
  @Nullable
  String doubt() {
    if (isRevoked) {
      return "the lease has run out, or somebody has released the lock";
    }
    return System.nanoTime() - confirmedAt.get() >= 5 * tenthNanos
        ? "the cluster has confirmed no renewal for half of the lease"
        : null;
  }

  /** Returns the time between SIGTERM and SIGKILL. */
  long graceNanos() {
    return 3 * tenthNanos;
  }

  /** Returns the time that the program may still run if no further renewal succeeds. */
  long nanosLeft() {
    return confirmedAt.get() + 8 * tenthNanos - System.nanoTime();
  }
}
