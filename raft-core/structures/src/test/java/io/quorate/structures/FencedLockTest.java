// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.NodeStoppedException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.structures.Servers.Background;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The lock on real threads. */
@SuppressWarnings("LockNotBeforeTry") // Closing the servers releases all locks.
class FencedLockTest {
  private final Servers servers = new Servers();
  private final FencedLock here = servers.first.lock("a");
  private final FencedLock there = servers.second.lock("a");

  FencedLockTest() throws IOException {}

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  void isReentrantForOneThreadOfOneProcess() throws Exception {
    long fence = here.lockAndGetFence();
    assertThat(servers.first.lock("a").tryLockAndGetFence()).isEqualTo(fence);
    assertThat(here.getHoldCount()).isEqualTo(2);
    assertThat(there.tryLock()).isFalse();
    assertThat(Background.start(here::tryLock).get()).isFalse();
    assertThatThrownBy(Background.start(here::getFence)::get)
        .isExactlyInstanceOf(IllegalMonitorStateException.class);
    assertThatThrownBy(there::unlock).isExactlyInstanceOf(IllegalMonitorStateException.class);

    here.unlock();
    assertThat(there.isCurrent(fence)).isTrue();
    here.unlock();
    assertThat(there.isLocked()).isFalse();
    assertThat(here.isLockedByCurrentThread()).isFalse();
    assertThat(there.lockAndGetFence()).isGreaterThan(fence);
    assertThat(here.isCurrent(fence)).isFalse();
  }

  @Test
  void aFreeLockAndItsReleaseAreOneEntryEach() {
    Steady.awaitSettled(
        List.of(servers.leader.node(), servers.first.node(), servers.second.node()));
    FencedLock lock = servers.leader.lock("a");
    lock.lock();
    long next = servers.leader.node().changes(1).join().next();
    lock.unlock();
    lock.lock();
    lock.lock();
    lock.unlock();
    lock.unlock();
    Await.until(() -> servers.leader.node().changes(next).join().entries().size() == 3);
  }

  @Test
  void waitersGetTheLockInTheOrderOfTheirArrival() throws Exception {
    here.lock();
    List<Background<Long>> waiters = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      FencedLock lock = i % 2 == 0 ? here : there;
      waiters.add(Background.start(() -> {
        long fence = lock.lockAndGetFence();
        lock.unlock();
        return fence;
      }));
      Await.until(() -> here.getQueueLength() == waiters.size());
    }
    here.unlock();
    List<Long> fences = new ArrayList<>();
    for (Background<Long> waiter : waiters) {
      fences.add(waiter.get());
    }
    assertThat(fences).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void waitersThatGiveUpNeverOverlapWithTheHolderOrKeepTheLock() throws Exception {
    AtomicCounter counter = servers.leader.counter("sum");
    List<Background<Integer>> workers = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      FencedLock lock = i % 2 == 0 ? here : there;
      workers.add(Background.start(() -> {
        int additions = 0;
        for (int round = 0; round < 20; round++) {
          if (lock.tryLock(round % 5, MILLISECONDS)) {
            counter.withFence(lock.getFence()).set(counter.get() + 1);
            additions++;
            lock.unlock();
          }
        }
        return additions;
      }));
    }
    long additions = 0;
    for (Background<Integer> worker : workers) {
      additions += worker.get();
    }
    assertThat(counter.get()).isEqualTo(additions);
    Await.until(() -> !here.isLocked());
  }

  @Test
  void anInterruptEndsOnlyAnInterruptibleWait() throws Exception {
    here.lock();
    Background<Boolean> uninterruptible = Background.start(() -> {
      there.lock();
      there.unlock();
      return Thread.interrupted();
    });
    Background<Boolean> interruptible = Background.start(() -> {
      there.lockInterruptibly();
      return true;
    });
    Await.until(() -> here.getQueueLength() == 2);
    uninterruptible.thread().interrupt();
    interruptible.thread().interrupt();
    assertThatThrownBy(interruptible::get).isInstanceOf(InterruptedException.class);
    Await.until(() -> here.getQueueLength() == 1);
    here.unlock();
    assertThat(uninterruptible.get()).as("the interrupt is kept").isTrue();
  }

  @Test
  void closeReleasesTheLocksAndEndsTheWaits() throws Exception {
    here.lock();
    here.lock();
    CompletableFuture<Void> lost = here.whenLost();
    Background<Long> own = Background.start(here::lockAndGetFence);
    Await.until(() -> here.getQueueLength() == 1);

    servers.first.close();

    assertThatThrownBy(own::get).hasMessage("the Structures are closed");
    Await.until(lost::isDone);
    Await.until(() -> !there.isLocked());
    assertThatThrownBy(here::lock).isInstanceOf(LockOwnershipLostException.class);
    assertThat(here.getHoldCount()).isZero();
    assertThatThrownBy(here::getFence).hasMessageContaining("the Structures are closed");
    assertThatThrownBy(here::unlock).isInstanceOf(LockOwnershipLostException.class);
    assertThatThrownBy(here::unlock).isInstanceOf(LockOwnershipLostException.class);
    assertThatThrownBy(here::unlock).isExactlyInstanceOf(IllegalMonitorStateException.class);
    assertThatThrownBy(here::lock).isExactlyInstanceOf(IllegalStateException.class);
  }

  @Test
  void aWaitEndsWhenTheNodeStops() {
    there.lock();
    Background<Long> waiter = Background.start(here::lockAndGetFence);
    Await.until(() -> there.getQueueLength() == 1);
    servers.first.node().close();
    assertThatThrownBy(waiter::get).isInstanceOf(NodeStoppedException.class);
    there.unlock();
  }

  @Test
  void aBlockingCallOnAThreadOfTheLibraryFailsWithoutAnEffect() {
    AtomicCounter counter = servers.first.counter("c");
    for (Runnable call : List.<Runnable>of(here::lock, counter::incrementAndGet)) {
      CompletableFuture<Boolean> inside = servers.first.node().read(() -> {
        assertThatThrownBy(call::run).hasMessageContaining("might never end");
        return Thread.currentThread().isInterrupted();
      });
      assertThat(inside.join()).isFalse();
    }
    assertThat(here.isLocked()).isFalse();
    assertThat(counter.get()).isZero();
  }

  @Test
  void aHolderThatIsCutOffLosesItsLockAndItsTokenIsRefused() throws Exception {
    try (Servers brief = new Servers(Structures.builder().lease(Duration.ofMillis(300)))) {
      FencedLock old = brief.first.lock("a");
      long fence = old.lockAndGetFence();
      CompletableFuture<Void> lost = old.whenLost();
      brief.cluster.isolate(brief.first.node().id());

      assertThat(brief.second.lock("a").lockAndGetFence()).isGreaterThan(fence);
      assertThat(old.isLockedByCurrentThread()).isFalse();
      Await.until(lost::isDone);
      assertThatThrownBy(old::getFence).isInstanceOf(LockOwnershipLostException.class);

      brief.cluster.heal();
      assertThatThrownBy(() -> brief.first.map("m").withFence(fence).set("k", "late"))
          .isInstanceOf(LockOwnershipLostException.class);
      assertThat(brief.leader.map("m").size()).isZero();
      brief.second.close();
      assertThat(old.lockAndGetFence()).as("a new start needs no unlock").isGreaterThan(fence);
    }
  }
}
