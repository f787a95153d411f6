// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The order in which closing structures stop the user's code and pass their locks on. */
@SuppressWarnings("LockNotBeforeTry") // Closing the servers releases all locks.
class CloseTest {
  private final Servers servers = new Servers();

  CloseTest() throws IOException {}

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  void aServiceCanWriteWhileACallbackClosesTheStructures() {
    CountDownLatch started = new CountDownLatch(1);
    servers.first.election("e").campaign("first", fence -> {
      started.countDown();
      return () -> servers.first.counter("checkpoint").withFence(fence).set(7);
    });
    Await.until(() -> started.getCount() == 0);
    servers.first.map("m").addListener("k", state -> servers.first.close());
    Await.until(() -> servers.leader.election("e").getLeader().isEmpty());
    assertThat(servers.leader.counter("checkpoint").get()).isEqualTo(7);
  }

  @Test
  void aHolderIsToldBeforeItsLockIsPassedOn() {
    FencedLock lock = servers.first.lock("a");
    lock.lock();
    CompletableFuture<Boolean> isStillLocked = lock.whenLost().thenApply(lost -> {
      // The write gives a release that is under way the time to take effect.
      servers.second.counter("c").set(1);
      return servers.second.lock("a").isLocked();
    });
    servers.first.close();
    assertThat(isStillLocked).isCompletedWithValue(true);
    assertThat(servers.leader.lock("a").isLocked()).isFalse();
  }

  @Test
  void manyServicesThatBlockAllStartAndAreAllInterrupted() {
    AtomicInteger running = new AtomicInteger();
    for (int i = 0; i < 20; i++) {
      servers.first.election("e" + i).campaign("first", fence -> {
        running.incrementAndGet();
        try {
          new CountDownLatch(1).await();
          return () -> {};
        } finally {
          running.decrementAndGet();
        }
      });
    }
    Await.until(() -> running.get() == 20);
    servers.first.close();
    assertThat(running).hasValue(0);
  }
}
