// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EventLoopQueueTest {
  private static final int ITEMS = 3_000;

  private final NetworkThread network = new NetworkThread("test");

  @AfterEach
  void close() {
    network.shutdown();
  }

  @Test
  @DisplayName(
      "takes all items even if a flush fails, for example because there is no direct memory")
  void goesOnAfterFailure() throws Exception {
    AtomicInteger flushes = new AtomicInteger();
    CountDownLatch taken = new CountDownLatch(ITEMS);
    EventLoopQueue<Integer> queue = new EventLoopQueue<>(
        network.loop(),
        item -> taken.countDown(),
        () -> {
          if (flushes.getAndIncrement() == 0) {
            throw new OutOfMemoryError("on purpose");
          }
        },
        item -> {});
    // Add all items before the loop takes the first one.
    network
        .loop()
        .submit(() -> {
          for (int i = 0; i < ITEMS; i++) {
            queue.add(i);
          }
        })
        .sync();
    assertThat(taken.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }
}
