// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.Lease;
import io.quorate.structures.request.Failures;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.text.Printable;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A fair, reentrant lock of a whole cluster, with a lease and a fencing token.
 *
 * <pre>{@code
 * long fence = lock.lockAndGetFence();
 * try {
 *   storage.write(data, fence); // refuses tokens below the highest that it has seen
 * } finally {
 *   lock.unlock();
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/locks.md}.
 *
 * <p>The holder is a thread. Its process renews the {@linkplain Structures.Builder#lease lease} in
 * the background. The lock is lost if the process is paused or cut off for about a lease, if the
 * thread ends, or if it outlasts {@link Structures#close}. Then {@link #whenLost} completes, and
 * {@link #getFence} and {@link #unlock} throw a {@link LockOwnershipLostException}.
 *
 * <p><b>A paused holder can go on after it has lost the lock</b>, before it learns that. Only the
 * token protects you then. Send it with each write to another system, and use
 * {@link ReplicatedMap#withFence} and {@link AtomicCounter#withFence}. Each new holder has a higher
 * token than all before it.
 *
 * <p>A method that waits for the lock also waits while the cluster is unavailable. It throws a
 * {@link LimitExceededException} if the queue is full. Whenever a method fails to lock, its request
 * is withdrawn. A reentrant call sends no request, and throws a {@link LockOwnershipLostException}
 * if it is the first to notice a loss. If the network delivers a request only after its caller has
 * given up, that request can block the lock for at most one lease.
 *
 * <p>A waiter also has a lease, and goes to the back of the queue if its process cannot renew it.
 * Each waiter uses a watch, or {@linkplain Subscription polls} if there is no room for one.
 *
 * <h2>Threads</h2>
 *
 * A second task on the holder's thread would count as the holder too, so the structures never run
 * another task on a thread that waits in one of their methods or futures. The lock therefore works
 * in any {@link java.util.concurrent.ForkJoinPool}, in parallel streams and on virtual threads.
 * Other futures, such as the result of {@link CompletableFuture#allOf}, give no such promise. If a
 * holder joins one in a pool, the JDK may run another task on that thread, and that task re-enters
 * the lock, as it would a {@code ReentrantLock}.
 *
 * <h2>Load</h2>
 *
 * Renewals bypass the queues and limits of the client and the servers. But a holder on a server
 * that falls so far behind that it receives one snapshot after another cannot learn whether its
 * renewals have succeeded, and so counts its lock as lost.
 *
 * <p>A release is not refused for load as long as it fits into a reserve of 2 MiB, which holds
 * several thousand releases. It waits until all earlier writes of its {@link Structures} have an
 * outcome, and the lease is renewed meanwhile. A write whose outcome is unknown can still be
 * applied after the release, unless it goes through {@code withFence}.
 *
 * <h2>Restarts and repairs</h2>
 *
 * An election of the Raft group prolongs no lease, but no lease ends while the group has no leader.
 * If all servers restart, they forget how much of a lease has passed since they last recorded that
 * in the log. The lock of a dead holder then becomes free later, by the length of the outage plus
 * at most one lease or one minute, whichever is shorter. A restore brings back the holders in the
 * backup, and also counts their leases anew.
 *
 * <p>A restore or a forced configuration can lose a grant. Its holder learns that within a quarter
 * of its process's lease after it reaches the repaired cluster, and the lock can have two holders
 * until then.
 *
 * <p>A token is at least the current time in microseconds since 1970, so tokens also rise after
 * such a repair. If the clocks were set back, give {@code quorate restore} or the offline
 * {@code quorate force-configuration} the option {@code --highest-token} with the highest token or
 * map version that anybody has seen. Stop every process that waits for a lock first, because it may
 * otherwise get a lower token.
 */
public final class FencedLock implements Lock {
  /** The result of a {@code tryLockAndGetFence} that has not got the lock. No token is 0. */
  public static final long INVALID_FENCE = 0;

  /** Number of holds from which a thread forgets those whose loss it knows. */
  private static final int MANY_HOLDS = 256;

  private final Session session;
  private final LockName name;
  private final ThreadLocal<Map<String, Hold>> holds;
  private final String label;

  /** One thread's possession of a lock, until its last {@code unlock}. */
  static final class Hold {
    private final Lease lease;
    private int count = 1;
    private boolean isLossReported;

    /** The lost hold of an outer caller, which must still learn of its loss. */
    private @Nullable Hold outer;

    private Hold(Lease lease) {
      this.lease = lease;
    }
  }

  FencedLock(Session session, String name, ThreadLocal<Map<String, Hold>> holds, String label) {
    this.label = label;
    this.session = session;
    this.name = new LockName(false, name);
    this.holds = holds;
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
  public FencedLock withLabel(String label) {
    return new FencedLock(session, name.name(), holds, Bounds.name(label));
  }

  /** Waits for the lock. An interrupt does not end the wait. */
  @Override
  public void lock() {
    var _ = lockAndGetFence();
  }

  /** Waits for the lock like {@link #lock}, and returns the fencing token. */
  public long lockAndGetFence() {
    long fence = reenter();
    if (fence != INVALID_FENCE) {
      return fence;
    }
    session.scheduler().beginWait();
    try {
      return enter(Failures.join(request(Long.MAX_VALUE).result));
    } finally {
      session.scheduler().endWait();
    }
  }

  /**
   * Waits for the lock until this thread is interrupted. The thread then leaves the queue, and
   * waits up to a second for the cluster to confirm that.
   */
  @Override
  public void lockInterruptibly() throws InterruptedException {
    var _ = tryLockAndGetFence(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
  }

  /**
   * Takes the lock if it is free.
   *
   * @throws RaftException if the cluster does not answer within the timeout of a request
   */
  @Override
  public boolean tryLock() {
    return tryLockAndGetFence() != INVALID_FENCE;
  }

  /** Takes the lock like {@link #tryLock()}, and returns the token or {@link #INVALID_FENCE}. */
  public long tryLockAndGetFence() {
    long fence = reenter();
    return fence != INVALID_FENCE
        ? fence
        : enter(Failures.join(request(/* waitNanos= */ 0).result));
  }

  /**
   * Waits for the lock for at most this time. The call can take up to two seconds longer if the
   * cluster is slow, and returns false if the cluster is unavailable. Without a positive time, it
   * takes a free lock and never joins the queue.
   */
  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    return tryLockAndGetFence(time, unit) != INVALID_FENCE;
  }

  /**
   * Waits for the lock like {@link #tryLock(long, TimeUnit)}, and returns the token or
   * {@link #INVALID_FENCE}.
   */
  public long tryLockAndGetFence(long time, TimeUnit unit) throws InterruptedException {
    long nanos = Math.max(0, requireNonNull(unit, "unit").toNanos(time));
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    long fence = reenter();
    return fence != INVALID_FENCE ? fence : enter(request(nanos).await(nanos));
  }

  /**
   * Undoes one {@code lock}, and releases the lock after the last one. It does so also if it throws
   * one of the last two exceptions.
   *
   * @throws IllegalMonitorStateException if this thread has not locked
   * @throws LockOwnershipLostException if this thread has lost the lock
   * @throws OutcomeUnknownException if the cluster has not confirmed the release, which is then
   *     retried in the background
   */
  @Override
  public void unlock() {
    Hold hold = ownHold();
    if (hold.count > 1) {
      hold.count--;
      requireHeld(hold);
      return;
    }
    holds.get().compute(name.name(), (key, last) -> hold.outer);
    boolean wasHeld;
    try {
      wasHeld = Failures.join(session.keeper().release(hold.lease));
    } catch (RaftException e) {
      throw RaftException.forCaller(new OutcomeUnknownException(
          Printable.line("the release of " + name + " is not confirmed: " + e.getMessage())));
    }
    if (!wasHeld) {
      throw session.keeper().lossOf(hold.lease);
    }
  }

  /**
   * Returns the fencing token of this thread, without a request.
   *
   * @throws IllegalMonitorStateException if this thread has not locked
   * @throws LockOwnershipLostException if this thread has lost the lock
   */
  public long getFence() {
    Hold hold = ownHold();
    requireHeld(hold);
    return hold.lease.fence();
  }

  /**
   * Returns a future that completes if this thread loses the lock before its last {@code unlock}.
   * Its stages run on a thread for callbacks, and may block:
   *
   * <pre>{@code
   * lock.whenLost().thenRun(job::cancel);
   * }</pre>
   *
   * <p>Each call returns a future of its own. The stages of one hold run one after another, so one
   * that blocks delays the others. The futures that you only poll or wait for go first.
   *
   * <p>A future that you only poll leaves nothing in memory. One that has ever had a stage, or a
   * call of {@code toCompletableFuture}, stays until the hold ends or you cancel it. So call this
   * method once and reuse the future, instead of calling it for each piece of work.
   *
   * <p>Pass {@code whenLost().toCompletableFuture()} to {@code allOf} and {@code anyOf}. They do
   * not tell a future that it is in use, so it counts as polled, and could be dropped after 128
   * calls by any threads.
   *
   * @throws IllegalMonitorStateException if this thread has not locked
   */
  public CompletableFuture<Void> whenLost() {
    return session.keeper().whenLost(ownHold().lease);
  }

  /** Returns whether this thread has locked and has not lost the lock, without a request. */
  public boolean isLockedByCurrentThread() {
    return getHoldCount() > 0;
  }

  /** Returns how often this thread has locked without unlocking, or 0 if it has lost the lock. */
  public int getHoldCount() {
    Hold hold = holds.get().get(name.name());
    return hold != null && reportHeld(hold) ? hold.count : 0;
  }

  /** Asks the cluster whether anybody holds the lock. */
  public boolean isLocked() {
    return session.read(new Question.Holder(name), Result::isYes).await();
  }

  /**
   * Asks the cluster whether this is the token of the present holder. The holder can change right
   * afterwards, so this does not replace a check that is atomic with a write.
   */
  public boolean isCurrent(long fence) {
    return session
        .read(new Question.Holder(name), holder -> holder.isYes() && holder.number() == fence)
        .await();
  }

  /** Asks the cluster how many threads wait for the lock. */
  public int getQueueLength() {
    return session
        .read(new Question.QueueLength(name), queue -> (int) queue.number())
        .await();
  }

  /** Throws an {@link UnsupportedOperationException}. Use {@link ReplicatedMap#watch} to wait. */
  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a FencedLock has no conditions");
  }

  /** Asks the cluster who holds the lock, with the rest of its lease and the number of waiters. */
  public Optional<LockHolder> getHolder() {
    return LockHolder.of(session, name);
  }

  /** Returns the name, in a form that may change. */
  @Override
  public String toString() {
    return "FencedLock[" + name.name() + "]";
  }

  /** Returns the token if this thread holds the lock already, and counts the call. */
  private long reenter() {
    Hold hold = holds.get().get(name.name());
    // A caller that knows of its loss begins anew, perhaps without an unlock.
    if (hold == null || hold.isLossReported) {
      return INVALID_FENCE;
    }
    requireHeld(hold);
    hold.count = Math.incrementExact(hold.count);
    return hold.lease.fence();
  }

  private Acquisition request(long waitNanos) {
    session.requireMayBlock();
    return Acquisition.start(
        session.acquisitions(),
        new Acquisition.Wish(name, waitNanos, label, Thread.currentThread(), 0));
  }

  private long enter(Optional<Lease> granted) {
    if (granted.isEmpty()) {
      return INVALID_FENCE;
    }
    Map<String, Hold> own = holds.get();
    if (own.size() >= MANY_HOLDS && Integer.bitCount(own.size()) == 1) {
      own.values().removeIf(each -> each.isLossReported);
    }
    Hold hold = new Hold(granted.get());
    Hold lost = own.put(name.name(), hold);
    if (lost != null) {
      lost.outer = null;
      hold.outer = lost;
    }
    return hold.lease.fence();
  }

  private Hold ownHold() {
    Hold hold = holds.get().get(name.name());
    if (hold == null) {
      String who = Printable.nameOf(Thread.currentThread());
      throw new IllegalMonitorStateException(
          Printable.line("the thread " + who + " does not hold " + name));
    }
    return hold;
  }

  private void requireHeld(Hold hold) {
    if (!reportHeld(hold)) {
      throw session.keeper().lossOf(hold.lease);
    }
  }

  /** Returns whether the lock is still held, and notes that the caller now knows it. */
  private boolean reportHeld(Hold hold) {
    hold.isLossReported = !session.keeper().keepOrLose(hold.lease);
    return !hold.isLossReported;
  }
}
