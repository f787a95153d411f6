// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static io.quorate.structures.VirtualProcess.LOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.OutcomeUnknownException;
import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.structures.lease.Lease;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock that is not tied to a thread, in virtual time. */
@SuppressWarnings("LockNotBeforeTry") // No test leaves anything behind.
class LeasedLockTest {
  private static final Duration MOMENT = Duration.ofMillis(2);
  private static final Duration HOUR = Duration.ofHours(1);

  private final VirtualProcess process = new VirtualProcess();
  private final LeasedLock lock = process.structures.leasedLock(LOCK.name());
  private final FencedLock threadLock = process.structures.lock(LOCK.name());

  /** The same lock in another process. */
  private final LeasedLock elsewhere =
      new Structures(new Session(process, process, LEASE), null).leasedLock(LOCK.name());

  @Test
  void sharesTheQueueAndTheTokensOfAFencedLockAndIsNotReentrant() {
    long first = threadLock.lockAndGetFence();
    CompletableFuture<LockHandle> second = lock.acquireAsync();
    CompletableFuture<LockHandle> third = lock.acquireAsync();
    process.advance(LEASE.multipliedBy(5));
    assertThat(threadLock.getQueueLength()).isEqualTo(2);
    threadLock.unlock();
    process.advance(MOMENT);

    LockHandle handle = second.getNow(null);
    assertThat(handle.getFence()).isGreaterThan(first);
    assertThat(threadLock.isCurrent(handle.getFence())).isTrue();
    assertThat(process.structures.counter("c").withFence(handle.getFence()).incrementAndGet())
        .isOne();
    assertThat(threadLock.tryLock()).isFalse();
    assertThat(lock.tryAcquire()).isEmpty();
    assertThat(third).isNotDone();
    CompletableFuture<Void> lost = handle.whenLost();
    handle.close();
    handle.close();
    process.advance(MOMENT);
    assertThat(third.getNow(null).getFence()).isGreaterThan(handle.getFence());
    assertThat(handle.isHeld()).isFalse();
    assertThat(handle.release()).isFalse();
    assertThat(lost).isNotDone();
  }

  @Test
  @Tag("slow")
  void nobodyRenewsALeaseThatTheCallerHasNamed() {
    for (Duration lease : List.of(Duration.ofMillis(50), Duration.ofDays(2))) {
      LockHandle handle = lock.withLease(lease).tryAcquire().orElseThrow();
      CompletableFuture<Void> lost = handle.whenLost();
      process.advance(lease.dividedBy(10).multipliedBy(8));
      assertThat(handle.isHeld()).isTrue();
      process.advance(lease.dividedBy(10));
      assertThat(lost).isDone();
      assertThat(handle.renew(lease)).isFalse();
      requireFreeAfter(lease.dividedBy(10));
      assertThatThrownBy(handle::close).isInstanceOf(LockOwnershipLostException.class);
    }
  }

  @Test
  void aHandleRenewsItselfUntilItIsClosed() {
    try (LockHandle handle = lock.withLabel("job").tryAcquire().orElseThrow()) {
      System.gc();
      process.advance(LEASE.multipliedBy(5));
      assertThat(handle.isHeld()).isTrue();
      assertThat(elsewhere.tryAcquire()).isEmpty();
    }
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void theRenewalsEndWhenTheProgramDropsTheHandle() {
    CompletableFuture<LockHandle> granted = lock.acquireAsync();
    process.advance(LEASE.multipliedBy(2));
    CompletableFuture<Void> lost = granted.join().whenLost();
    assertThat(lost).isNotDone();
    var handle = new WeakReference<>(granted.join());
    granted = null;
    awaitCollection(handle);
    process.advance(LEASE.multipliedBy(2));
    assertThat(process.isTaken(LOCK)).isFalse();
    assertThat(lost).isDone();
  }

  @Test
  void automaticRenewalNeedsNoReferenceInAnyOrderWithALease() {
    for (LeasedLock view : List.of(
        lock.withAutoRenewal(),
        lock.withAutoRenewal().withLease(LEASE),
        lock.withLease(LEASE).withAutoRenewal())) {
      LockHandle handle = view.tryAcquire().orElseThrow();
      long fence = handle.getFence();
      var dropped = new WeakReference<>(handle);
      handle = null;
      awaitCollection(dropped);
      process.advance(LEASE.multipliedBy(3));
      assertThat(lock.release(fence)).isTrue();
    }
  }

  private static void awaitCollection(WeakReference<?> reference) {
    Await.until(() -> {
      System.gc();
      return reference.get() == null;
    });
  }

  @Test
  void automaticRenewalOutlastsAnOutageOfHalfALeaseAndEndsInALongerOne() {
    LockHandle handle = lock.withAutoRenewal().tryAcquire().orElseThrow();
    for (int calm = 100; calm < 400; calm += 10) {
      process.isDelayed = command -> true;
      process.advance(LEASE.dividedBy(2));
      process.isDelayed = command -> false;
      process.advance(Duration.ofMillis(calm));
      assertThat(handle.isHeld() && threadLock.isCurrent(handle.getFence())).isTrue();
    }
    process.pause(LEASE);
    assertThat(handle.isHeld()).isFalse();
    assertThat(handle.whenLost()).isDone();
  }

  @Test
  void anotherProcessRenewsAndReleasesByNameAndToken() {
    LockHandle handle = lock.withAutoRenewal().tryAcquire().orElseThrow();
    long fence = handle.getFence();
    assertThat(elsewhere.renew(fence + 1) || elsewhere.release(fence + 1)).isFalse();
    assertThat(process.structures.leasedLock("b").release(fence)).isFalse();
    assertThat(handle.isHeld()).isTrue();
    assertThat(elsewhere.renewAsync(fence)).isCompletedWithValue(true);
    assertThat(elsewhere.releaseAsync(fence)).isCompletedWithValue(true);
    assertThat(process.isTaken(LOCK)).isFalse();
    process.advance(LEASE.dividedBy(3));
    assertThat(handle.whenLost()).isDone();
    assertThat(elsewhere.renew(fence) || elsewhere.release(fence)).isFalse();
  }

  @Test
  void aReleaseByTokenInTheSameProcessTellsTheHandleAtOnce() {
    LockHandle handle = lock.tryAcquire().orElseThrow();
    assertThat(lock.release(handle.getFence())).isTrue();
    assertThat(handle.isHeld()).isFalse();
    assertThat(handle.whenLost()).isDone();
  }

  @Test
  void noTokenRenewsOrReleasesAFencedLockOrAnElection() {
    long fence = threadLock.lockAndGetFence();
    Candidate candidate = process.structures.election(LOCK.name()).campaign("ann");
    for (long token : new long[] {fence, candidate.getFence(), 0}) {
      assertThat(lock.renew(token) || lock.release(token)).isFalse();
    }
    assertThat(threadLock.isCurrent(fence)).isTrue();
    assertThat(process.structures.election(LOCK.name()).getLeader()).isPresent();
  }

  @Test
  void aRenewalNeverShortensALease() {
    LockHandle handle = lock.withLease(LEASE).tryAcquire().orElseThrow();
    assertThat(handle.renew(HOUR)).isTrue();
    assertThat(elsewhere.withLease(MOMENT).renew(handle.getFence())).isTrue();
    process.advance(HOUR.dividedBy(2));
    assertThat(handle.isHeld()).isTrue();
    requireFreeAfter(HOUR.dividedBy(2));
  }

  @Test
  void aLateRenewalOfTheWaiterNeitherProlongsNorEndsTheHandle() {
    assertThat(lock.withLease(Duration.ofMillis(200)).tryAcquire()).isPresent();
    ClaimId id = ((Command.Acquire) process.log.get(0)).id();
    Command late =
        new Command.Renew(id.owner(), 9000, List.of(new Command.Renewal(id.number(), 0)));
    assertThat(process.apply(late).numbers()).isEmpty();
    requireFreeAfter(Duration.ofMillis(200));
  }

  @Test
  void aDelayedReleaseKeepsTheLockAndCannotBeUndone() {
    LockHandle handle = lock.withLease(HOUR).withAutoRenewal().tryAcquire().orElseThrow();
    assertThat(handle.releaseAfter(LEASE)).isTrue();
    assertThat(handle.isHeld()).isFalse();
    assertThat(elsewhere.withLease(HOUR).renew(handle.getFence())).isFalse();
    requireFreeAfter(LEASE);
  }

  @Test
  void aWaiterThatDiesGetsNoLongLease() {
    threadLock.lock();
    var _ = elsewhere.withLease(HOUR).acquireAsync();
    process.isDelayed = command -> !(command instanceof Command.Release);
    threadLock.unlock();
    requireFreeAfter(LEASE);
  }

  @Test
  void aWaitEndsAtItsTimeOrWhenItIsCancelled() {
    threadLock.lock();
    CompletableFuture<Optional<LockHandle>> none = lock.tryAcquireAsync(Duration.ZERO);
    CompletableFuture<Optional<LockHandle>> timed = lock.tryAcquireAsync(Duration.ofSeconds(25));
    CompletableFuture<LockHandle> cancelled = lock.acquireAsync();
    process.advance(Duration.ofSeconds(25).minus(MOMENT));
    assertThat(none).isCompletedWithValue(Optional.empty());
    assertThat(threadLock.getQueueLength()).isEqualTo(2);
    cancelled.cancel(false);
    process.advance(MOMENT);
    assertThat(timed).isCompletedWithValue(Optional.empty());
    assertThat(threadLock.getQueueLength()).isZero();
  }

  @Test
  void aGrantThatNobodyTakesLeavesNoLockBehind() {
    lock.withLease(HOUR).acquireAsync().cancel(false);
    process.advance(MOMENT);
    assertThat(process.isTaken(LOCK)).isFalse();

    process.isDelayed = Command.Detach.class::isInstance;
    assertThatThrownBy(lock.withLease(HOUR)::tryAcquire)
        .isInstanceOf(OutcomeUnknownException.class);
    process.delayed.forEach(process::apply);
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void aReleaseWaitsForEarlierWritesAndIsRetried() {
    LockHandle handle = lock.withAutoRenewal().tryAcquire().orElseThrow();
    process.isQueued = Command.Add.class::isInstance;
    process.isDelayed = Command.ReleaseHandle.class::isInstance;
    var write = process.structures.counter("c").withFence(handle.getFence()).incrementAndGetAsync();
    CompletableFuture<Boolean> release = handle.releaseAsync();
    process.advance(process.queueTime);
    assertThat(write).isCompletedWithValue(1L);
    assertThat(release).isCompletedExceptionally();
    requireFreeAfter(LEASE.dividedBy(20));
  }

  @Test
  void aCloseLeavesTheLockToItsLease() {
    LockHandle handle = lock.withAutoRenewal().tryAcquire().orElseThrow();
    CompletableFuture<Void> lost = handle.whenLost();
    CompletableFuture<LockHandle> waiter = lock.acquireAsync();
    CompletableFuture<?> closed = process.session.beginClose(Thread.currentThread());
    process.advance(Duration.ZERO);
    assertThat(closed).isDone();
    assertThat(lost).isDone();
    assertThat(waiter).isCompletedExceptionally();
    assertThatThrownBy(handle::release).hasMessageContaining("closed");
    assertThatThrownBy(handle::close).isInstanceOf(LockOwnershipLostException.class);
    requireFreeAfter(LEASE);
  }

  @Test
  void eachRequestFailsClearlyUntilTheVersionIsRaised() {
    process.version = 1;
    for (Runnable call :
        List.<Runnable>of(lock::tryAcquire, () -> lock.renew(1), () -> lock.release(1))) {
      assertThatThrownBy(call::run)
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("quorate version 3");
    }
    assertThat(process.isTaken(LOCK))
        .as("the refused request has left no claim")
        .isFalse();
    var waiter = lock.withAutoRenewal().acquireAsync();
    process.advance(LEASE);
    assertThat(waiter).isNotDone();
    process.version = 3;
    process.advance(LEASE.multipliedBy(2));
    assertThat(waiter).isCompletedWithValueMatching(LockHandle::isHeld);
  }

  @Test
  void leasesOutOfRangeAreRefused() {
    for (Duration lease :
        List.of(Duration.ZERO, Duration.ofDays(366), Duration.ofSeconds(Long.MIN_VALUE))) {
      assertThatThrownBy(() -> lock.withLease(lease)).isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(() -> lock.withAutoRenewal().withLease(MOMENT))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aHandleWhoseAnswerCameTooLateIsNotHandedOut() {
    assertThat(lock.renew(1)).isFalse();
    process.latency = Duration.ofMillis(300);
    var late = lock.withLease(Duration.ofMillis(200)).tryAcquireAsync(Duration.ZERO);
    process.advance(LEASE);
    assertThat(late).isCompletedWithValue(Optional.empty());
  }

  @Test
  void aFailedReleaseIsRetriedForAsLongAsTheLeaseOfItsHandle() {
    LockHandle handle = lock.withLease(HOUR).tryAcquire().orElseThrow();
    process.isDelayed = command -> true;
    assertThatThrownBy(handle::release).isInstanceOf(OutcomeUnknownException.class);
    process.advance(Duration.ofMinutes(3));
    process.isDelayed = command -> false;
    process.advance(LEASE);
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void aHandleThatItsUserHasDroppedTakesNoMemory() {
    Lease lease = process.session.keeper().open(LOCK, null);
    var handle =
        new WeakReference<>(process.session.handles().adopt(lease, HOUR.toMillis(), false));
    awaitCollection(handle);
  }

  @Test
  void shortRenewalsDoNotHideTheEndOfALongLeaseFromARestart() throws Exception {
    long fence =
        lock.withLease(Duration.ofMinutes(5)).tryAcquire().orElseThrow().getFence();
    for (int i = 0; i < 800; i++) {
      process.advance(LEASE.dividedBy(2));
      assertThat(lock.renew(fence)).isTrue();
    }
    process.restoreSnapshot();
    requireFreeAfter(LEASE);
  }

  private void requireFreeAfter(Duration time) {
    process.advance(time.minus(MOMENT));
    assertThat(process.isTaken(LOCK)).isTrue();
    process.advance(MOMENT.multipliedBy(2));
    assertThat(process.isTaken(LOCK)).isFalse();
  }
}
