// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static io.quorate.structures.VirtualProcess.LOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.OutcomeUnknownException;
import io.quorate.UnavailableException;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.Lease;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Limits;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Renewals, losses and unknown outcomes, in virtual time. */
@SuppressWarnings("LockNotBeforeTry") // No test leaves anything behind.
class LeaseTest {
  private final VirtualProcess process = new VirtualProcess();
  private final FencedLock lock = process.structures.lock(LOCK.name());

  @Test
  void aHolderAndAWaiterOutlastManyLeases() {
    long fence = lock.lockAndGetFence();
    Acquisition waiter = request(/* waits= */ true);
    Result stranger = process.apply(
        new Command.Acquire(new ClaimId(1, 1), LOCK, 100 * LEASE.toMillis(), true, ""));
    assertThat(stranger.status()).isEqualTo(Result.Status.QUEUED);

    process.advance(LEASE.multipliedBy(20));
    assertThat(lock.isCurrent(lock.getFence())).isTrue();
    assertThat(waiter.result).isNotDone();

    lock.unlock();
    assertThat(waiter.result).as("the waiter has kept its place").isDone();
    assertThat(waiter.result.join().orElseThrow().fence()).isGreaterThan(fence);
  }

  @Test
  void aHolderOutlastsAnOutageOfHalfALeaseAtAnyMoment() {
    lock.lock();
    for (int calm = 100; calm < 400; calm += 10) {
      process.isDelayed = command -> true;
      process.advance(LEASE.dividedBy(2));
      process.isDelayed = command -> false;
      process.advance(Duration.ofMillis(calm));
      assertThat(lock.isCurrent(lock.getFence())).isTrue();
    }
  }

  @Test
  void aHolderLearnsOfItsLossBeforeTheServersFreeTheLock() {
    lock.lock();
    CompletableFuture<Void> lost = lock.whenLost();
    process.isDelayed = command -> true;
    process.advance(LEASE.multipliedBy(9).dividedBy(10));
    assertThat(lost).isDone();
    assertThat(lock.isLocked()).isTrue();
    process.advance(LEASE.dividedBy(10));
    assertThat(lock.isLocked()).isFalse();

    process.delayed.forEach(process::apply);
    assertThat(lock.isLocked()).as("late renewals revive nothing").isFalse();
  }

  @Test
  void aPausedHolderNoticesItsLossBeforeAnyTimerRuns() {
    long fence = lock.lockAndGetFence();
    process.pause(LEASE);
    assertThatThrownBy(lock::getFence).isInstanceOf(LockOwnershipLostException.class);
    assertThat(lock.whenLost()).isDone();
    assertThatThrownBy(process.structures.counter("c").withFence(fence)::incrementAndGet)
        .isInstanceOf(LockOwnershipLostException.class);
  }

  @Test
  void aRequestThatArrivesAfterItsCallerHasLeftGetsNoLock() {
    process.isDelayed = Command.Acquire.class::isInstance;
    assertThatThrownBy(lock::tryLock).isInstanceOf(OutcomeUnknownException.class);
    process.advance(LEASE.multipliedBy(30));
    assertThat(process.apply(process.delayed.get(0)).status()).isEqualTo(Result.Status.NO);
    assertThat(lock.isLocked()).isFalse();
  }

  @Test
  void aWaiterAsksAgainAfterAnUnknownOutcomeWhichHasTakenEffect() {
    process.isDelayed = command -> true;
    Acquisition waiter = request(/* waits= */ true);
    long orphan = process.apply(process.delayed.get(0)).number();
    process.isDelayed = command -> false;
    process.advance(LEASE.dividedBy(2));
    assertThat(waiter.result).isDone();
    assertThat(waiter.result.join().orElseThrow().fence()).isGreaterThan(orphan);
  }

  @Test
  void anUnconfirmedReleaseIsRepeatedAndDoesNotEndTheNextHold() {
    lock.lock();
    process.isDelayed = Command.Release.class::isInstance;
    assertThatThrownBy(lock::unlock).isInstanceOf(OutcomeUnknownException.class);
    process.advance(LEASE.dividedBy(10));
    long fence = lock.tryLockAndGetFence();
    process.delayed.forEach(process::apply);
    assertThat(lock.isCurrent(fence)).isTrue();
  }

  @Test
  void cancellationsDoNotPileUpInALongOutage() {
    process.isDelayed = command -> true;
    assertThatThrownBy(lock::tryLock).isInstanceOf(OutcomeUnknownException.class);
    process.advance(Duration.ofMinutes(2));
    process.delayed.clear();
    process.advance(LEASE);
    assertThat(process.delayed).isEmpty();
  }

  @Test
  void aLeaseThatIsTooShortForTheClusterFailsTheRequest() {
    for (int millis : new int[] {700, 1500}) {
      process.latency = Duration.ofMillis(millis);
      Acquisition attempt = request(/* waits= */ false);
      process.advance(LEASE.multipliedBy(10));
      assertThat(attempt.result).isDone();
      assertThatThrownBy(attempt.result::join).hasCauseInstanceOf(UnavailableException.class);
      assertThat(lock.isLocked()).isFalse();
    }
  }

  @Test
  void aLossThatAQueryHasToldDoesNotFailTheNextLock() {
    long fence = lock.lockAndGetFence();
    process.pause(LEASE);
    assertThat(lock.isLockedByCurrentThread()).isFalse();
    assertThat(lock.lockAndGetFence()).isGreaterThan(fence);
  }

  @Test
  void anInnerHoldDoesNotHideTheLossOfTheOuterOne() {
    lock.lock();
    process.pause(LEASE);
    assertThatThrownBy(lock::lock).isInstanceOf(LockOwnershipLostException.class);
    lock.lock();
    lock.unlock();
    assertThatThrownBy(lock::unlock).isInstanceOf(LockOwnershipLostException.class);
  }

  @Test
  void aTryWithoutTimeReturnsFalseInAnOutage() throws InterruptedException {
    process.isDelayed = command -> true;
    assertThat(lock.tryLock(0, TimeUnit.SECONDS)).isFalse();
    assertThat(lock.tryLock(Long.MIN_VALUE, TimeUnit.DAYS)).isFalse();
    process.isDelayed = command -> false;
    assertThat(lock.tryLock(0, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aReleaseWaitsForEarlierWritesAndItsLeaseIsRenewedMeanwhile() {
    Lease lease = request(/* waits= */ false).result.join().orElseThrow();
    AtomicCounter counter = process.structures.counter("c");
    process.isQueued = Command.Add.class::isInstance;
    CompletableFuture<Long> earlier = counter.withFence(lease.fence()).incrementAndGetAsync();
    CompletableFuture<Boolean> release = process.session.keeper().release(lease);
    process.advance(LEASE);
    CompletableFuture<Long> later = counter.incrementAndGetAsync();
    process.advance(LEASE.multipliedBy(2));
    assertThat(earlier).isCompletedWithValue(1L);
    assertThat(release).isCompletedWithValue(true);
    assertThat(later).isNotDone();
  }

  @Test
  void aCancellationDoesNotOvertakeItsRequest() {
    process.apply(new Command.Cancel(1, List.of(1L)));
    process.apply(new Command.SetLimits(new Limits(1, 1, 1, 1, 1))); // No room for a tombstone.
    process.isQueued = Command.Acquire.class::isInstance;
    CompletableFuture<?> left = request(/* waits= */ true).giveUp();
    process.advance(process.queueTime);
    assertThat(left).isDone();
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void aWaiterWhoseWatchesAreUnavailableStillLearnsOfItsGrant() {
    process.refusesWatches = true;
    process.refusal = new UnavailableException("the server has refused each attempt");
    lock.lock();
    Acquisition waiter = request(/* waits= */ true);
    lock.unlock();
    process.advance(LEASE);
    assertThat(waiter.result).isCompleted();
  }

  private Acquisition request(boolean waits) {
    return Acquisition.start(
        process.session.acquisitions(), new Acquisition.Wish(LOCK, waits, "", null));
  }
}
