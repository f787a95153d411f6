// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.quorate.RaftException;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.HandleKeeper;
import io.quorate.structures.lease.Lease;
import io.quorate.structures.lease.LeaseShares;
import io.quorate.structures.request.Failures;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.LockName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A lock of a whole cluster that is not tied to a thread, for asynchronous code and for callers in
 * other processes. Acquiring it gives a {@link LockHandle}:
 *
 * <pre>{@code
 * LeasedLock lock = structures.leasedLock("invoices");
 * lock.acquireAsync().thenCompose(handle ->
 *     send(handle.getFence()).whenComplete((sent, failure) -> handle.releaseAsync()));
 * }</pre>
 *
 * <p>Guide: {@code docs/use/locks.md}.
 *
 * <p>This process renews a handle until it is released, or until the garbage collector finds that
 * the program has dropped it. To pass a token on, or to limit a holder's time, name a
 * {@linkplain #withLease lease}.
 *
 * <p>It shares its name, its tokens and its queue with the {@link FencedLock} of that name, whose
 * queries also tell about handles. It is not reentrant. Anybody who knows the name and the token
 * can renew or release the lock of a handle, but never that of a {@code FencedLock}.
 * {@link Structures#close} leaves the lock of a handle to its lease.
 *
 * <p>Tokens are no secrets, so check who may use one before you accept it over HTTP. A request for
 * a handle has no idempotency key. If your answer with the token is lost, the caller's next request
 * waits for that lease, so give such callers a short lease that they renew.
 *
 * <h2>Corner cases</h2>
 *
 * If 60 % of the lease has passed when this process learns of the grant, it gives the lock back. A
 * call that waits then tries again, and {@link #tryAcquire()} throws an
 * {@link io.quorate.UnavailableException}. The process skips this check for a lease below 100 ms. A
 * lease of a few milliseconds can be over before the answer arrives, so call
 * {@link LockHandle#isHeld} before you rely on such a handle.
 *
 * <p>Acquiring a handle costs two entries in the log: one that queues for the lock, and one that
 * starts the handle's own lease. The handles of a process that have the same lease share their
 * automatic renewals, so 10,000 of them take four entries in a lease.
 *
 * <p>{@link Structures} describes the failures. Immutable.
 */
public final class LeasedLock {
  /** How long this process renews a handle that is not released. */
  enum Renewal {
    NEVER,
    WHILE_REACHABLE,
    ALWAYS
  }

  private final Session session;
  private final LockName name;
  private final long leaseMillis;
  private final Renewal renewal;
  private final String label;

  LeasedLock(Session session, LockName name, long leaseMillis, Renewal renewal, String label) {
    if (renewal == Renewal.ALWAYS && leaseMillis < LeaseShares.MIN_RENEWED_MILLIS) {
      throw new IllegalArgumentException(
          "the lease is " + leaseMillis + " ms, must be at least 100 ms with automatic renewal");
    }
    this.session = session;
    this.name = name;
    this.leaseMillis = leaseMillis;
    this.renewal = renewal;
    this.label = label;
  }

  /** Returns the name of this lock. */
  public String getName() {
    return name.name();
  }

  /**
   * Returns a view of this lock whose holders show this label to others, instead of
   * {@code PID@HOST}.
   *
   * @throws IllegalArgumentException unless it has 1 to 255 bytes in UTF-8
   */
  public LeasedLock withLabel(String label) {
    return new LeasedLock(session, name, leaseMillis, renewal, Bounds.name(label));
  }

  /**
   * Returns a view whose handles and renewals have this lease. The default is the
   * {@linkplain Structures.Builder#lease lease of the process}. It begins when the lock is granted.
   * Only you renew such a handle, unless you also call {@link #withAutoRenewal}.
   *
   * @throws IllegalArgumentException unless it is 1 ms to 365 days, or if it is below 100 ms with
   *     automatic renewal
   */
  public LeasedLock withLease(Duration lease) {
    Renewal kept = renewal == Renewal.ALWAYS ? renewal : Renewal.NEVER;
    return new LeasedLock(session, name, millis("lease", lease, 1), kept, label);
  }

  /**
   * Returns a view whose handles this process renews until they are released, so a handle that you
   * forget keeps its lock until the process ends. That holds with any lease.
   *
   * @throws IllegalArgumentException if the lease is below 100 ms
   */
  public LeasedLock withAutoRenewal() {
    return new LeasedLock(session, name, leaseMillis, Renewal.ALWAYS, label);
  }

  /**
   * Waits for the lock, also while the cluster is unavailable, until this thread is interrupted.
   */
  public LockHandle acquire() throws InterruptedException {
    return await(Long.MAX_VALUE).orElseThrow();
  }

  /**
   * Works like {@link #acquire}, without blocking.
   *
   * @return completes on a thread for callbacks. Cancel this future itself to end the wait.
   */
  public CompletableFuture<LockHandle> acquireAsync() {
    return async(Long.MAX_VALUE, Optional::orElseThrow);
  }

  /**
   * Takes the lock if it is free.
   *
   * @throws RaftException if the cluster does not answer within the timeout of a request
   */
  public Optional<LockHandle> tryAcquire() {
    session.requireMayBlock();
    return Failures.join(request(/* waitNanos= */ 0).result).map(this::adopt);
  }

  /**
   * Waits for the lock for at most this time, like {@link FencedLock#tryLock(long,
   * java.util.concurrent.TimeUnit)}.
   */
  public Optional<LockHandle> tryAcquire(Duration wait) throws InterruptedException {
    return await(nanos(wait));
  }

  /** Works like {@link #tryAcquire(Duration)}, with a future like that of {@link #acquireAsync}. */
  public CompletableFuture<Optional<LockHandle>> tryAcquireAsync(Duration wait) {
    return async(nanos(wait), Function.identity());
  }

  /**
   * Lets the lock of the handle with this token last for at least the {@linkplain #withLease lease}
   * of this view from now. A renewal never shortens a lease.
   *
   * @return false if no handle holds this lock with this token
   */
  public boolean renew(long fence) {
    return session.await(() -> session.handles().renew(getName(), fence, leaseMillis));
  }

  /** Works like {@link #renew}, without blocking. */
  public CompletableFuture<Boolean> renewAsync(long fence) {
    return session.async(() -> session.handles().renew(getName(), fence, leaseMillis));
  }

  /**
   * Releases the lock of the handle with this token, after the earlier writes of these
   * {@link Structures} have ended. It is safe to repeat the call after a failure.
   *
   * @return false if no handle holds this lock with this token
   */
  public boolean release(long fence) {
    return session.await(() -> session.handles().release(getName(), fence));
  }

  /** Works like {@link #release}, without blocking. */
  public CompletableFuture<Boolean> releaseAsync(long fence) {
    return session.async(() -> session.handles().release(getName(), fence));
  }

  /** Asks the cluster who holds the lock, with the rest of its lease and the number of waiters. */
  public Optional<LockHolder> getHolder() {
    return LockHolder.of(session, name);
  }

  /** Returns the name, in a form that may change. */
  @Override
  public String toString() {
    return "LeasedLock[" + name.name() + "]";
  }

  /** Rounds up, so that nothing ends early. */
  static long millis(String what, Duration time, long minMillis) {
    if (requireNonNull(time, what).compareTo(Duration.ofMillis(minMillis)) < 0
        || time.compareTo(Bounds.MAX_HANDLE_LEASE) > 0) {
      throw new IllegalArgumentException(
          what + " is " + time + ", must be " + minMillis + " ms to 365 days");
    }
    return time.plusNanos(999_999).toMillis();
  }

  private static long nanos(Duration wait) {
    return Math.max(0, NANOSECONDS.convert(requireNonNull(wait, "wait")));
  }

  private Optional<LockHandle> await(long nanos) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    session.requireMayBlock();
    return request(nanos).await(nanos).map(this::adopt);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Nobody waits for the cleanup, which is retried.
  private <T> CompletableFuture<T> async(long nanos, Function<Optional<LockHandle>, T> meaning) {
    CompletableFuture<T> future = session.scope().newWait();
    Acquisition acquisition = request(nanos);
    // The timer may end the wait, and must never run the user's stages.
    var _ = acquisition
        .within(nanos)
        .whenCompleteAsync(
            (granted, failure) -> {
              if (failure != null) {
                future.completeExceptionally(Failures.unwrap(failure));
                return;
              }
              Optional<LockHandle> handle;
              try {
                handle = granted.map(this::adopt);
              } catch (IllegalStateException closed) {
                future.completeExceptionally(closed);
                return;
              }
              if (future.isDone() || !future.complete(meaning.apply(handle))) {
                handle.ifPresent(LockHandle::releaseAsync);
              }
            },
            session.scheduler().leaseCallbacks());
    var _ = future.whenComplete((value, failure) -> acquisition.abandon());
    return future;
  }

  private Acquisition request(long waitNanos) {
    return Acquisition.start(
        session.acquisitions(), new Acquisition.Wish(name, waitNanos, label, null, leaseMillis));
  }

  private LockHandle adopt(Lease lease) {
    HandleKeeper.Handle kept =
        session.handles().adopt(lease, leaseMillis, renewal != Renewal.NEVER);
    LockHandle handle = new LockHandle(session, kept);
    if (renewal == Renewal.WHILE_REACHABLE) {
      session.handles().renewWhileReachable(kept, handle);
    }
    if (session.isClosed()) {
      throw Failures.closed();
    }
    return handle;
  }
}
