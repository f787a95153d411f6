// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OfferedThreadTest {
  private final NetworkThread network = new NetworkThread("test");
  private final List<Integer> written = new ArrayList<>();
  private final List<List<Integer>> flushes = new CopyOnWriteArrayList<>();
  private final EventLoopQueue<Integer> messages =
      new EventLoopQueue<>(network.loop(), written::add, this::endBurst, item -> {});
  private final OfferedThread thread = new OfferedThread(network.loop(), messages::schedule);

  @AfterEach
  void close() {
    network.shutdown();
  }

  private void endBurst() {
    if (!thread.postponesFlush()) {
      flushes.add(List.copyOf(written));
      written.clear();
    }
  }

  /** Queues a message and then a task, before the loop takes either. */
  private List<Integer> firstFlushBefore(Runnable task) {
    network.loop().execute(() -> {
      messages.add(0);
      thread.execute(task);
    });
    return Await.value(() -> List.copyOf(flushes), all -> !all.isEmpty()).get(0);
  }

  @Test
  @DisplayName("the messages of a queued task share the flush of the earlier ones")
  void sharesFlush() {
    assertThat(firstFlushBefore(() -> messages.add(1))).containsExactly(0, 1);
  }

  @Test
  @DisplayName("the flush follows also if the task sends nothing and throws")
  void flushesAfterFailure() {
    assertThat(firstFlushBefore(() -> {
          throw new IllegalStateException("on purpose");
        }))
        .containsExactly(0);
  }

  @Test
  @DisplayName("a stream of tasks postpones a flush only once")
  void postponesOnce() {
    assertThat(firstFlushBefore(() -> sendFrom(1))).containsExactly(0, 1, 2);
  }

  private void sendFrom(int message) {
    if (message < 100) {
      thread.execute(() -> sendFrom(message + 1));
      messages.add(message);
    }
  }

  @Test
  @DisplayName("no flush waits for a task that the loop has refused")
  void refusedTask() {
    network.shutdown();
    assertThatThrownBy(() -> thread.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
    assertThat(thread.postponesFlush()).isFalse();
  }
}
