// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.lease.HandleKeeper;
import io.quorate.structures.session.Session;
import io.quorate.text.Printable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * One possession of a {@link LeasedLock}. Safe for use by any thread.
 *
 * <p>Like any holder, the user of a handle can go on after it has lost the lock, so send the
 * {@linkplain #getFence token} with each write. {@link Structures} describes the failures.
 */
public final class LockHandle implements AutoCloseable {
  private final Session session;
  private final HandleKeeper.Handle handle;
  private volatile boolean isReleased;

  LockHandle(Session session, HandleKeeper.Handle handle) {
    this.session = session;
    this.handle = handle;
  }

  /** Returns the fencing token, also after the lock was lost or released. */
  public long getFence() {
    return handle.lease.fence();
  }

  /**
   * Returns whether this process counts the lock as held, without a request. It does so for 85 % of
   * the lease after its own last renewal. It also turns false within about a quarter of the lease
   * of the process if the cluster no longer knows the handle, as after a release by another
   * process, provided that this process reaches the cluster. One read in that time checks all
   * handles. A loss is logged at once if the handle is renewed automatically, and otherwise when
   * you ask the handle.
   */
  public boolean isHeld() {
    return session.handles().isHeld(handle);
  }

  /**
   * Returns a future that completes if {@link #isHeld} turns false before this handle is released.
   * Its stages run on a thread for callbacks, and may block. {@link FencedLock#whenLost} says how
   * long the future is kept.
   */
  public CompletableFuture<Void> whenLost() {
    return session.handles().whenLost(handle);
  }

  /**
   * Lets the lease last for at least this time from now. A renewal never shortens a lease.
   *
   * @return whether the lock is still {@linkplain #isHeld held}
   * @throws IllegalArgumentException unless the time is 1 ms to 365 days
   */
  public boolean renew(Duration lease) {
    long millis = LeasedLock.millis("lease", lease, 1);
    return isHeld()
        && session.await(() -> session.handles().renew(name(), getFence(), millis))
        && isHeld();
  }

  /**
   * Releases the lock, after the earlier writes of the {@link Structures} have ended. If the
   * cluster does not confirm that, the release is retried in the background.
   *
   * @return false if the cluster had ended the lease, or the lock was released before. It can be
   *     true after {@link #isHeld} has turned false, because the cluster counts the whole lease,
   *     and the renewals of all processes.
   */
  public boolean release() {
    return releaseAfter(Duration.ZERO);
  }

  /** Works like {@link #release}, without blocking. */
  public CompletableFuture<Boolean> releaseAsync() {
    return session.async(() -> send(0));
  }

  /**
   * Gives the lock up like {@link #release}, but lets it pass on only after a delay, or at the end
   * of the lease if that is sooner. The call does not wait for the delay. With a delay, a release
   * that fails is not retried.
   *
   * @throws IllegalArgumentException unless the delay is 0 to 365 days
   */
  public boolean releaseAfter(Duration delay) {
    long millis = LeasedLock.millis("delay", delay, 0);
    return session.await(() -> send(millis));
  }

  /**
   * Releases the lock, unless a method of this handle has been called to do so.
   *
   * <p>A thread that completes the futures of Quorate must not block. There this method works like
   * {@link #releaseAsync}: it returns at once, and only logs a loss or a failure that the release
   * reveals.
   *
   * @throws LockOwnershipLostException if the cluster had ended the lease, another caller has
   *     released the lock, or the {@link Structures} are closed
   */
  @Override
  public void close() {
    if (isReleased) {
      return;
    }
    if (session.isClosed()) {
      throw lost();
    }
    if (session.scope().isLibraryThread()) {
      CompletableFuture<?> _ = send(0).whenComplete((wasHeld, failure) -> {
        if (failure != null || !wasHeld) {
          session
              .scope()
              .warn(
                  "The release of " + this + " is not confirmed",
                  failure == null ? lost() : failure);
        }
      });
    } else if (!release()) {
      throw lost();
    }
  }

  /** Returns the name and the token, in a form that may change. */
  @Override
  public String toString() {
    return "LockHandle[" + name() + ", " + getFence() + "]";
  }

  private CompletableFuture<Boolean> send(long delayMillis) {
    isReleased = true;
    return session.handles().release(handle, delayMillis);
  }

  private LockOwnershipLostException lost() {
    return new LockOwnershipLostException(
        Printable.line(handle.lease.lock + " with the token " + getFence() + " was lost"));
  }

  private String name() {
    return handle.lease.lock.name();
  }
}
