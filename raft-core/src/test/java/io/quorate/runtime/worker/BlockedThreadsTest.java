// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tasks that can wait get a thread at their time, while other workers block theirs. */
class BlockedThreadsTest {
  private static final int THREADS = 4;

  private final ThreadWorkers workers =
      new ThreadWorkers("test", Map.of("blocking", PoolSize.fixed(THREADS)));
  private final Semaphore begun = new Semaphore(0);
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final List<Workers.Worker<String>> all =
      Stream.generate(this::startBlocking).limit(THREADS).toList();

  private Workers.Worker<String> startBlocking() {
    Workers.Worker<String> worker = workers.worker("blocking");
    worker.start(
        tasks -> {
          begun.release();
          released.join();
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
    return worker;
  }

  @AfterEach
  void release() {
    released.complete(null);
    all.forEach(worker -> worker.close(Duration.ofSeconds(30)));
  }

  @Test
  void atTheSameTime() throws InterruptedException {
    long time = workers.nanoTime() + TimeUnit.MILLISECONDS.toNanos(20);
    all.forEach(worker -> worker.postLazily("task", time));

    assertThat(begun.tryAcquire(THREADS, 20, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void oneAfterTheOther() throws InterruptedException {
    for (Workers.Worker<String> worker : all) {
      worker.postLazily("task", workers.nextTick());

      assertThat(begun.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
    }
  }
}
