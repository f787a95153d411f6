// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static io.quorate.structures.VirtualProcess.LOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.concurrent.RequestFuture;
import io.quorate.fixtures.Jvm;
import io.quorate.structures.lease.LeaseExpirer;
import io.quorate.structures.state.ClaimId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fills the heap of a new JVM at a chosen step, and frees it only when that step waits. So the way
 * to the wait must not allocate, load a class or link a lambda.
 */
@Tag("slow")
class RealHeapTest {
  private static volatile Object[] ballast;
  private static volatile boolean isFull;
  private static int shortages;

  @Test
  void timersAndCallbacksGoOnWhenMemoryReturns() throws Exception {
    assertThat(Jvm.run(
            RealHeapTest.class,
            "-Xmx16m",
            "-XX:+UseSerialGC",
            "-XX:-UseTLAB",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"))
        .contains(
            "renewed: true",
            "told: true",
            "expired: true",
            "calls: 1",
            "proposals: 2",
            "shortages: 5");
  }

  public static void main(String[] arguments) {
    renewAndLose(new VirtualProcess());
    expire(new VirtualProcess());
    failExpiry(new VirtualProcess());
    listen(new VirtualProcess());
    System.out.println("shortages: " + shortages);
  }

  private static void renewAndLose(VirtualProcess process) {
    FencedLock lock = process.structures.lock("a");
    var _ = lock.lockAndGetFence();
    CompletableFuture<Void> lost = lock.whenLost();
    process.advance(Duration.ZERO);
    process.beforeSchedule = shortage();
    process.advance(LEASE.multipliedBy(3));
    System.out.println("renewed: " + lock.isLockedByCurrentThread());

    process.beforeLoss = shortage();
    process.pause(LEASE.multipliedBy(2));
    process.advance(LEASE);
    System.out.println("told: " + lost.isDone());
  }

  private static void expire(VirtualProcess process) {
    process.isLeader = false;
    var _ = process.structures.leasedLock("a").withLease(LEASE).tryAcquire().orElseThrow();
    process.advance(LEASE.plusMillis(100));
    process.beforeSchedule = shortage();
    process.advance(LEASE);
    System.out.println("expired: " + !process.isTaken(LOCK));
  }

  /** A stage between the proposal and the expirer would need memory to pass the failure on. */
  private static void failExpiry(VirtualProcess time) {
    RequestFuture<Object> first = new RequestFuture<>(() -> false);
    AtomicInteger proposals = new AtomicInteger();
    LeaseExpirer expirer = new LeaseExpirer(time);
    expirer.start(new LeaseExpirer.Server(
        command -> proposals.incrementAndGet() == 1 ? first : new CompletableFuture<>(),
        () -> true));
    expirer.onRenewed(new ClaimId(1, 1), 1, 1);
    time.advance(LEASE);
    Runnable shortage = shortage();
    time.beforeSchedule = shortage;
    // The newest stage runs first.
    CompletableFuture<?> _ = first.exceptionally(failure -> {
      try {
        shortage.run();
      } catch (OutOfMemoryError _) {
        // The heap stays full for the next stage.
      }
      return failure;
    });
    first.failSurely(new IllegalStateException());
    time.advance(LEASE);
    System.out.println("proposals: " + proposals);
  }

  private static void listen(VirtualProcess process) {
    var map = process.structures.map("m");
    AtomicInteger calls = new AtomicInteger();
    Subscription _ = map.addPrefixListener("", (key, state) -> calls.incrementAndGet());
    process.advance(LEASE);
    process.beforeSchedule = shortage();
    map.set("k", "v");
    process.advance(LEASE);
    System.out.println("calls: " + calls);
  }

  /** Returns a step that fills the heap at its first call, and needs memory at each call. */
  private static Runnable shortage() {
    Thread victim = Thread.currentThread();
    CompletableFuture<Void> isWatching = new CompletableFuture<>();
    Thread rescuer = new Thread(() -> {
      // The first pass links all calls.
      while (true) {
        sleepBriefly();
        boolean wasFull = isFull;
        if (victim.getState() == Thread.State.TIMED_WAITING && wasFull) {
          break;
        }
        isWatching.complete(null);
      }
      ballast = null;
      isFull = false;
    });
    rescuer.setDaemon(true);
    rescuer.start();
    isWatching.join();
    int number = shortages;
    return () -> {
      if (shortages == number) {
        shortages++;
        fill();
      }
      if (isFull) {
        ballast = new Object[1 << 18];
      }
    };
  }

  private static void sleepBriefly() {
    try {
      Thread.sleep(1);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void fill() {
    for (int size = 1 << 16; size > 0; size /= 16) {
      try {
        while (true) {
          Object[] next = new Object[size];
          next[0] = ballast;
          ballast = next;
        }
      } catch (OutOfMemoryError _) {
        // A smaller array may still fit.
      }
    }
    isFull = true;
  }
}
