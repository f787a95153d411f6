// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static io.quorate.structures.VirtualProcess.LOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.structures.state.Command;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The timers of leases go on after a moment without memory, in virtual time. */
class FullHeapTest {
  private final VirtualProcess process = new VirtualProcess();

  @Test
  void aLockIsStillRenewed() {
    FencedLock lock = process.structures.lock("a");
    assertThat(lock.tryLock()).isTrue();
    runWithShortage();
    assertThat(lock.isLockedByCurrentThread()).isTrue();
  }

  @Test
  void aHandleIsStillRenewed() {
    LockHandle handle = process
        .structures
        .leasedLock("a")
        .withLease(LEASE)
        .withAutoRenewal()
        .tryAcquire()
        .orElseThrow();
    runWithShortage();
    assertThat(handle.isHeld()).isTrue();
  }

  @Test
  void aHandleIsStillChecked() {
    LockHandle handle = process
        .structures
        .leasedLock("a")
        .withLease(Duration.ofHours(1))
        .tryAcquire()
        .orElseThrow();
    runWithShortage();
    process.apply(new Command.RevokeHandle("a", handle.getFence()));
    process.advance(LEASE);
    assertThat(handle.isHeld()).isFalse();
  }

  @Test
  void aLeaseStillExpires() {
    process.isLeader = false;
    var _ = process.structures.leasedLock("a").withLease(LEASE).tryAcquire().orElseThrow();
    process.advance(LEASE.plusMillis(100));
    assertThat(process.isTaken(LOCK)).isTrue();
    runWithShortage();
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void theHolderOfALockStillLearnsOfItsLoss() {
    FencedLock lock = process.structures.lock("a");
    assertThat(lock.tryLock()).isTrue();
    loseWithShortage(lock.whenLost());
  }

  @Test
  void theHolderOfAHandleStillLearnsOfItsLoss() {
    loseWithShortage(process
        .structures
        .leasedLock("a")
        .withLease(LEASE)
        .tryAcquire()
        .orElseThrow()
        .whenLost());
  }

  private void loseWithShortage(CompletableFuture<Void> whenLost) {
    process.beforeLoss = failingTwice();
    process.pause(LEASE.multipliedBy(2));
    runForLeases();
    assertThat(whenLost).isCompleted();
  }

  private void runWithShortage() {
    process.advance(Duration.ZERO);
    process.beforeSchedule = failingTwice();
    runForLeases();
  }

  private static Runnable failingTwice() {
    AtomicInteger failures = new AtomicInteger(2);
    return () -> {
      if (failures.getAndDecrement() > 0) {
        throw new OutOfMemoryError("Java heap space");
      }
    };
  }

  private void runForLeases() {
    try {
      process.advance(LEASE.multipliedBy(3));
    } catch (OutOfMemoryError e) {
      throw new AssertionError("a timer has given up", e);
    }
  }
}
