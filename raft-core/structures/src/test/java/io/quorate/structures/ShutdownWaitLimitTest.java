// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LOCK;
import static io.quorate.structures.lease.ShutdownWaitLimit.FOR_A_HOLDER;
import static io.quorate.structures.lease.ShutdownWaitLimit.FOR_THE_CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.Lease;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The waits of a process that lets its tasks finish before the close, in virtual time. */
@SuppressWarnings("LockNotBeforeTry") // No test leaves anything behind.
class ShutdownWaitLimitTest {
  private static final Duration MOMENT = Duration.ofMillis(200);
  private static final ClaimId FOREIGN = new ClaimId(7, 1);

  private final VirtualProcess process = new VirtualProcess();
  private final Thread closer = new Thread(() -> {});

  private void holdElsewhere(LockName lock) {
    process.apply(new Command.Acquire(FOREIGN, lock, 3_600_000, /* waits= */ false, "other"));
  }

  private CompletableFuture<Optional<Lease>> waitOn(Thread thread) {
    return Acquisition.start(
            process.session.acquisitions(),
            new Acquisition.Wish(LOCK, /* waits= */ true, "", thread))
        .result;
  }

  private static void assertEnded(CompletableFuture<?> wait) {
    assertThat(wait).isCompletedExceptionally();
    assertThatThrownBy(wait::join).hasMessageContaining("closed");
  }

  @Test
  void aStandbyLeavesTheQueueAndFreeLocksStayAvailable() {
    holdElsewhere(LOCK);
    var wait = waitOn(Thread.currentThread());
    process.session.limitWaits(closer, Acquisition.Wish::waits);
    process.advance(FOR_A_HOLDER.minus(MOMENT));
    assertThat(wait).isNotDone();
    process.advance(MOMENT.multipliedBy(2));
    assertEnded(wait);
    assertThat(process.structures.lock(LOCK.name()).getQueueLength()).isZero();
    assertThat(process.structures.lock(LOCK.name()).tryLock()).isFalse();
    assertThat(process.structures.lock("free").lockAndGetFence()).isPositive();
  }

  @Test
  void aLoopOfShortWaitsEndsToo() {
    holdElsewhere(LOCK);
    process.session.limitWaits(closer, Acquisition.Wish::waits);
    LeasedLock lock = process.structures.leasedLock(LOCK.name());
    var wait = lock.tryAcquireAsync(MOMENT);
    for (int round = 0; round < 20 && !wait.isCompletedExceptionally(); round++) {
      wait = lock.tryAcquireAsync(MOMENT);
      process.advance(MOMENT);
    }
    assertEnded(wait);
  }

  @Test
  void aCandidateThatDoesNotLeadIsClosed() throws InterruptedException {
    holdElsewhere(new LockName(true, "taken"));
    Candidate standby = process.structures.election("taken").campaign("ann");
    Candidate leader = process.structures.election("free").campaign("ann");
    process.session.limitWaits(closer, Acquisition.Wish::waits);
    process.advance(FOR_A_HOLDER.plus(MOMENT));
    assertThat(standby.awaitLeadership(1, TimeUnit.DAYS)).isFalse();
    assertThat(leader.isLeader()).isTrue();
  }

  @Test
  void aTaskWaitsForAnotherTaskOfItsProcess() {
    FencedLock lock = process.structures.lock(LOCK.name());
    lock.lock();
    var wait = waitOn(new Thread(() -> {}));
    process.session.limitWaits(closer, Acquisition.Wish::waits);
    process.advance(FOR_THE_CLUSTER.multipliedBy(2));
    lock.unlock();
    process.advance(MOMENT);
    assertThat(wait.getNow(Optional.empty())).isPresent();
  }

  @Test
  void aTaskWaitsForAHandleOfItsProcess() {
    LockHandle handle = process
        .structures
        .leasedLock(LOCK.name())
        .withAutoRenewal()
        .tryAcquire()
        .orElseThrow();
    var wait = waitOn(Thread.currentThread());
    process.session.limitWaits(closer, Acquisition.Wish::waits);
    process.advance(FOR_THE_CLUSTER.multipliedBy(2));
    assertThat(wait).isNotDone();
    assertThat(handle.getFence()).isPositive();
  }

  @Test
  void aHolderWaitsForItsSecondLock() {
    holdElsewhere(LOCK);
    process.structures.lock("first").lock();
    var wait = waitOn(Thread.currentThread());
    process.session.limitWaits(closer, Acquisition.Wish::waits);
    process.advance(FOR_THE_CLUSTER.multipliedBy(2));
    assertThat(wait).isNotDone();
  }

  @Test
  void nobodyWaitsForTheClosingThread() {
    process.structures.lock(LOCK.name()).lock();
    var wait = waitOn(new Thread(() -> {}));
    process.structures.limitWaits();
    process.advance(FOR_A_HOLDER.plus(MOMENT));
    assertEnded(wait);
  }

  @Test
  void aClusterThatDoesNotAnswerGetsMoreTime() {
    process.isDelayed = command -> command instanceof Command.Acquire;
    var wait = waitOn(Thread.currentThread());
    process.session.limitWaits(closer, Acquisition.Wish::waits);
    process.advance(FOR_THE_CLUSTER.minus(MOMENT));
    assertThat(wait).isNotDone();
    process.advance(MOMENT.multipliedBy(2));
    assertEnded(wait);
  }

  @Test
  void aWaitWithATimeoutCanBeLeftToIt() {
    holdElsewhere(LOCK);
    LeasedLock lock = process.structures.leasedLock(LOCK.name());
    var standby = lock.acquireAsync();
    var task = lock.tryAcquireAsync(FOR_THE_CLUSTER.multipliedBy(2));
    process.structures.limitUntimedWaits();
    process.advance(FOR_THE_CLUSTER.plus(MOMENT));
    assertEnded(standby);
    assertThat(task).isNotDone();
    process.advance(FOR_THE_CLUSTER);
    assertThat(task).isCompletedWithValue(Optional.empty());
  }
}
