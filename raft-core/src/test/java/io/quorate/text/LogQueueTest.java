// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LogQueueTest {
  @Test
  void aBlockedLogHoldsNobodyUpAndLinesKeepTheirOrder() throws Exception {
    List<Integer> written = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> free = new CompletableFuture<>();
    LogQueue.add(
        () -> {
          entered.complete(null);
          free.join();
        },
        0);
    try {
      Await.until(entered::isDone);
      LogQueue.add(
          () -> {
            throw new StackOverflowError();
          },
          0);
      for (int i = 0; i < 2 * LogQueue.MAX_LINES; i++) {
        int line = i;
        LogQueue.add(() -> written.add(line), 1);
      }
      LogQueue.addError(() -> written.add(Integer.MAX_VALUE), 1);
      Thread.currentThread().interrupt();
      for (int part = 0; part < 10_000; part++) {
        LogQueue.flush();
      }
      assertThat(Thread.interrupted()).isTrue();
    } finally {
      free.complete(null);
    }
    AtomicBoolean hasCaughtUp = new AtomicBoolean();
    Await.until(() -> {
      LogQueue.add(() -> hasCaughtUp.set(true), 0);
      return hasCaughtUp.get();
    });
    assertThat(written)
        .startsWith(0)
        .isSorted()
        .endsWith(Integer.MAX_VALUE)
        .hasSizeLessThanOrEqualTo(LogQueue.MAX_LINES);
  }

  @Test
  void aThreadIsCoveredOnlyDuringItsWork() {
    LogQueue.run(() -> {
      LogQueue.run(() -> {});
      assertThat(LogQueue.coversThisThread()).isTrue();
    });
    assertThat(LogQueue.coversThisThread()).isFalse();
  }
}
