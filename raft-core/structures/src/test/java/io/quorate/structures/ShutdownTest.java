// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static io.quorate.structures.VirtualProcess.LOCK;
import static io.quorate.structures.lease.Shutdown.GRACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.concurrent.RequestFuture;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.ClaimRemover;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times of an orderly close, in virtual time. */
@SuppressWarnings("LockNotBeforeTry") // No test leaves anything behind.
class ShutdownTest {
  private static final Duration MOMENT = Duration.ofMillis(20);
  private static final LockName ELECTION = new LockName(true, "e");

  private final VirtualProcess process = new VirtualProcess();
  private final FencedLock lock = process.structures.lock(LOCK.name());

  @Test
  void anotherHolderWorksAndUnlocksWithinTheGrace() {
    long fence = lock.lockAndGetFence();
    CompletableFuture<Void> lost = lock.whenLost();
    CompletableFuture<?> closed = closeOnAnotherThread();
    process.advance(GRACE.minus(LEASE));

    assertThat(process.structures.counter("c").withFence(fence).incrementAndGet())
        .isOne();
    assertThat(lock.lockAndGetFence()).as("a reentrant call is no new lock").isEqualTo(fence);
    assertThatThrownBy(process.structures.lock("b")::tryLock).hasMessageContaining("closed");
    assertThatThrownBy(() -> process.structures.election("e").campaign("ann"))
        .hasMessageContaining("closed");
    lock.unlock();
    assertThat(closed).isNotDone();
    lock.unlock();
    process.advance(MOMENT);

    assertThat(closed).isDone();
    assertThat(lost).isNotDone();
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void aHolderThatOutlastsTheGraceIsToldAndItsLeaseRunsOut() {
    lock.lock();
    CompletableFuture<Void> lost = lock.whenLost();
    CompletableFuture<?> closed = closeOnAnotherThread();
    process.advance(GRACE.minus(MOMENT));
    assertThat(lost).isNotDone();

    process.advance(MOMENT.multipliedBy(2));
    assertThat(lost).isDone();
    assertThat(closed).isDone();
    assertThatThrownBy(process.structures.counter("c")::get).hasMessageContaining("closed");
    assertThatThrownBy(lock::unlock).isInstanceOf(LockOwnershipLostException.class);
    process.advance(LEASE.dividedBy(2));
    assertThat(process.isTaken(LOCK)).isTrue();
    process.advance(LEASE.dividedBy(2));
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void aLeaseThatIsLostDuringTheCloseRunsOutToo() {
    lock.lock();
    process.isDelayed = Command.Renew.class::isInstance;
    CompletableFuture<?> closed = closeOnAnotherThread();
    process.advance(LEASE.minus(MOMENT));
    assertThat(closed).isDone();
    assertThat(process.isTaken(LOCK)).isTrue();
  }

  @Test
  void waitersAndTheClosingThreadDoNotWaitForOtherHolders() {
    lock.lock();
    Acquisition waiter = request(LOCK, Thread.currentThread());
    LockName kept = new LockName(false, "kept");
    assertThat(request(kept, null).result).isDone();
    CompletableFuture<?> closed = process.session.beginClose(Thread.currentThread());
    assertThat(waiter.result).isCompletedExceptionally();
    assertThat(lock.isLockedByCurrentThread()).isFalse();
    process.advance(Duration.ZERO);
    assertThat(process.isTaken(LOCK)).isFalse();
    assertThat(process.isTaken(kept)).isTrue();
    assertThat(closed).isNotDone();
  }

  @Test
  void aSecondCloseFreesTheLocksOfItsThread() {
    lock.lock();
    CompletableFuture<?> closed = closeOnAnotherThread();
    assertThat(process.session.beginClose(Thread.currentThread())).isNotDone();
    process.advance(MOMENT);
    assertThat(closed).isDone();
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void theLockOfAThreadThatHasEndedIsFreed() {
    assertThat(request(LOCK, new Thread(() -> {})).result).isDone();
    assertThat(closeOnAnotherThread()).isDone();
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void aCloseEndsAlthoughTheClusterDoesNotAnswer() {
    lock.lock();
    process.latency = Duration.ofDays(1);
    CompletableFuture<?> closed = process.session.beginClose(Thread.currentThread());
    process.advance(Duration.ofSeconds(3));
    assertThat(closed).isDone();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServiceThatDoesNotStopIsInterruptedAndItsLeaseRunsOut(boolean closesAll) {
    List<Boolean> facts = new ArrayList<>();
    Candidate candidate = process.structures.election("e").campaign("slow", fence -> () -> {
      process.advance(GRACE.minus(MOMENT));
      facts.add(!Thread.interrupted() && process.isTaken(ELECTION));
      process.advance(MOMENT.multipliedBy(2));
      facts.add(Thread.interrupted());
    });
    process.advance(LEASE);
    CompletableFuture<?> closed = closesAll ? closeOnAnotherThread() : candidate.resign();
    process.advance(Duration.ZERO);

    assertThat(facts).containsExactly(true, true);
    assertThat(closed).isDone();
    process.advance(LEASE.dividedBy(2));
    assertThat(process.isTaken(ELECTION)).as("the interrupt proves no stop").isTrue();
    process.advance(LEASE.dividedBy(2));
    assertThat(process.isTaken(ELECTION)).isFalse();
  }

  @Test
  void aCloseSeesACancellationThatTheTimerIsJustSending() {
    ClaimRemover remover = new ClaimRemover(process, process, 1, LEASE);
    List<CompletableFuture<?>> flushes = new ArrayList<>();
    process.isQueued = command -> flushes.add(remover.flush());
    remover.cancelSoon(new ClaimId(1, 1));
    process.advance(Duration.ZERO);
    assertThat(flushes.get(0)).isNotDone();
  }

  @Test
  void manyWaitersAreWithdrawnInFewCommands() {
    lock.lock();
    for (int i = 0; i < 1000; i++) {
      request(LOCK, null);
    }
    process.log.clear();
    process.latency = Duration.ofMillis(5);
    var _ = closeOnAnotherThread();
    process.advance(MOMENT);
    assertThat(process.log).hasSize(ClaimRemover.MAX_WITHDRAWALS_IN_FLIGHT + 1);
    assertThat(lock.getQueueLength()).isZero();
  }

  @Test
  void theFuturesAfterACloseAreThoseOfTheLibrary() {
    assertThat(closeOnAnotherThread()).isDone();
    assertThat(List.<CompletableFuture<?>>of(
            process.structures.counter("c").getAsync(),
            process.structures.map("m").watch("k", 0, LEASE),
            process.structures.leasedLock("a").renewAsync(1)))
        .allMatch(future -> future instanceof RequestFuture && future.isCompletedExceptionally());
  }

  private CompletableFuture<?> closeOnAnotherThread() {
    return process.session.beginClose(new Thread(() -> {}));
  }

  private Acquisition request(LockName name, Thread thread) {
    return Acquisition.start(
        process.session.acquisitions(), new Acquisition.Wish(name, true, "", thread));
  }
}
