// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class UsageTest {
  @Test
  @DisplayName("a thread that ends does not take back what it has allocated")
  void endedThread() throws InterruptedException {
    AtomicReference<byte[]> kept = new AtomicReference<>();
    AtomicLong before = new AtomicLong();
    Thread thread = new Thread(() -> {
      kept.set(new byte[16 << 20]);
      before.set(Usage.ofThisProcess().allocatedBytes());
    });
    thread.start();
    thread.join(Await.LIMIT.toMillis());

    assertThat(before.get()).isGreaterThan(16 << 20);
    assertThat(Usage.ofThisProcess().allocatedBytes()).isGreaterThanOrEqualTo(before.get());
  }
}
