// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LoadLoopTest {
  @Test
  @DisplayName("a measurement that is shorter than a command goes on until one has ended")
  void measuresAtLeastOneCommand() throws InterruptedException {
    Executor slow = CompletableFuture.delayedExecutor(30, TimeUnit.MILLISECONDS);
    LoadLoop loop = LoadLoop.closed(command -> CompletableFuture.runAsync(() -> {}, slow), 1, 8);
    loop.measure(Duration.ofNanos(1));
    assertThat(loop.finish().latencies().getTotalCount()).isPositive();
  }

  @Test
  @DisplayName("a target that never answers ends the measurement")
  void givesUpWithoutAnswers() {
    LoadLoop loop = LoadLoop.closed(command -> new CompletableFuture<>(), 1, 8);
    assertThatThrownBy(() -> loop.measure(Duration.ofMillis(1), Duration.ofMillis(30)))
        .hasMessageContaining("no request has ended");
  }

  @Test
  @DisplayName("steps of a measurement add up, and the warm-up counts only for the totals")
  void addsStepsUp() throws InterruptedException {
    AtomicInteger sent = new AtomicInteger();
    LoadLoop loop = LoadLoop.open(
        command -> sent.incrementAndGet() == 1
            ? CompletableFuture.failedFuture(new IllegalStateException("first"))
            : CompletableFuture.completedFuture(command),
        1000,
        8);
    loop.run(Duration.ofMillis(5));
    loop.measure(Duration.ofMillis(10));
    loop.measure(Duration.ofMillis(20));
    LoadResult result = loop.finish();
    assertThat(result.latencies().getTotalCount()).isEqualTo(30);
    assertThat(result.succeeded()).isEqualTo(34);
    assertThat(result.failed()).isOne();
    assertThat(result.firstFailure()).endsWith("first");
    assertThat(result.plus(result).latencies().getTotalCount()).isEqualTo(60);
  }
}
