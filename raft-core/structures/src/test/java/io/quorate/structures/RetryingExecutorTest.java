// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.structures.request.RetryingExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class RetryingExecutorTest {
  private final VirtualProcess time = new VirtualProcess();
  private final Queue<Runnable> threads = new ArrayDeque<>();
  private final Queue<Runnable> reserve = new ArrayDeque<>();
  private final List<Integer> ran = new ArrayList<>();
  private boolean isAtLimit = true;
  private int attempts;
  private final Executor executor = new RetryingExecutor(this::start, reserve::add, time);

  @Test
  void theReserveRunsEachTaskOnceAndInOrder() {
    executor.execute(() -> {
      throw new IllegalStateException("planned");
    });
    submit(1, 2, 3);
    drain(reserve);
    time.advance(Duration.ofSeconds(5));
    assertThat(ran).containsExactly(1, 2, 3);
    assertThat(attempts).isOne();
  }

  @Test
  void tasksBehindABlockedReserveGetThreadsWhenTheLimitHasPassed() {
    submit(1, 2);
    time.advance(Duration.ofSeconds(5));
    isAtLimit = false;
    time.advance(Duration.ofNanos(RetryingExecutor.PAUSE_NANOS));
    assertThat(threads).hasSize(2);
    drain(threads);
    drain(reserve);
    assertThat(ran).containsExactly(1, 2);
  }

  @Test
  void aThreadThatExistsTakesTheWaitingTasks() {
    isAtLimit = false;
    submit(1);
    isAtLimit = true;
    submit(2, 3);
    drain(threads);
    assertThat(ran).containsExactly(1, 2, 3);
  }

  @Test
  void withoutAReserveTheCallerRunsTheTask() {
    Executor ended = turn -> {
      throw new RejectedExecutionException();
    };
    new RetryingExecutor(this::start, ended, time).execute(() -> ran.add(1));
    assertThat(ran).containsExactly(1);
  }

  @Test
  void aFullHeapNeitherLosesATaskNorRunsItOnTheCaller() {
    Executor lacksMemory = turn -> {
      if (++attempts < 4) {
        throw new OutOfMemoryError("Java heap space");
      }
      reserve.add(turn);
    };
    new RetryingExecutor(this::start, lacksMemory, time).execute(() -> ran.add(1));
    assertThat(ran).isEmpty();
    drain(reserve);
    assertThat(ran).containsExactly(1);
  }

  private void start(Runnable turn) {
    attempts++;
    if (isAtLimit) {
      throw new OutOfMemoryError("unable to create native thread");
    }
    threads.add(turn);
  }

  private void submit(Integer... tasks) {
    List.of(tasks).forEach(task -> executor.execute(() -> ran.add(task)));
  }

  private static void drain(Queue<Runnable> turns) {
    while (!turns.isEmpty()) {
      turns.remove().run();
    }
  }
}
