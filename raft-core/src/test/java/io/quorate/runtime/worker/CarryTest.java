// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which thread runs a worker, and with which batch. */
@Timeout(60)
class CarryTest {
  private record Batch(String thread, List<Runnable> tasks) {}

  private static final Runnable NOTHING = Thread::onSpinWait;

  private final ThreadWorkers workers =
      new ThreadWorkers("test", Map.of("pair", PoolSize.fixed(2)));
  private final List<Workers.Worker<?>> started = new ArrayList<>();
  private final BlockingQueue<Batch> quickBatches = new LinkedBlockingQueue<>();
  private final BlockingQueue<Batch> slowBatches = new LinkedBlockingQueue<>();
  private final Workers.Worker<Runnable> quick = newQuickWorker();
  private final Workers.Worker<Runnable> slow = start(workers.worker("slow"), slowBatches);

  private Workers.Worker<Runnable> newQuickWorker() {
    return start(workers.quickWorker("quick"), quickBatches);
  }

  private Workers.Worker<Runnable> start(Workers.Worker<Runnable> worker, Queue<Batch> batches) {
    worker.start(
        tasks -> {
          batches.add(new Batch(here(), List.copyOf(tasks)));
          tasks.forEach(Runnable::run);
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
    started.add(worker);
    return worker;
  }

  private static String here() {
    return Thread.currentThread().getName();
  }

  @AfterEach
  void closeWorkers() {
    started.forEach(worker -> assertThat(worker.close(Duration.ofSeconds(30))).isTrue());
  }

  @Test
  void theCarrierRunsAQuickWorkerOnceForAllItsTasks() {
    workers.carry(() -> {
      quick.post(NOTHING);
      workers.carry(() -> quick.post(NOTHING));
    });

    assertThat(quickBatches).containsExactly(new Batch(here(), List.of(NOTHING, NOTHING)));
  }

  @Test
  void aWorkerThatMayBlockGetsTheTasksOfAllQuickOnesTogetherOnItsOwnThread() throws Exception {
    List<Workers.Worker<Runnable>> groups = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      groups.add(newQuickWorker());
    }
    workers.carry(() -> groups.forEach(group -> group.post(() -> slow.post(NOTHING))));

    Batch batch = slowBatches.take();
    assertThat(batch.thread()).isEqualTo("test-slow");
    assertThat(batch.tasks()).hasSize(100);
  }

  @Test
  void aPoolGetsAllItsWorkersAtOnceAndInOrder() throws Exception {
    Queue<Integer> order = new LinkedBlockingQueue<>();
    CompletableFuture<List<Integer>> done = new CompletableFuture<>();
    Workers.Worker<Runnable> second = start(workers.worker("slow"), slowBatches);
    Workers.Worker<Runnable> third = start(workers.worker("slow"), slowBatches);
    Workers.Worker<Runnable> between = newQuickWorker();
    Queue<Runnable> lent = new ArrayDeque<>();
    // The carrier stands still after its first hand-over, as if it had lost its processor.
    workers.borrow(task -> {
      done.orTimeout(30, TimeUnit.SECONDS).join();
      lent.add(task);
    });

    workers.carry(() -> quick.post(() -> {
      slow.post(() -> order.add(1));
      between.post(NOTHING);
      second.post(() -> order.add(2));
      third.post(() -> done.complete(List.copyOf(order)));
    }));

    assertThat(done.get()).containsExactly(1, 2);
    lent.remove().run();
    assertThat(quickBatches).extracting(Batch::thread).containsExactly(here(), here());
  }

  @Test
  void aWorkerThatBlocksDelaysNoOtherOfItsRound() throws Exception {
    CompletableFuture<String> ofSamePool = new CompletableFuture<>();
    CompletableFuture<String> ofOtherPool = new CompletableFuture<>();
    Workers.Worker<Runnable> blocked = start(workers.worker("pair"), slowBatches);
    Workers.Worker<Runnable> next = start(workers.worker("pair"), slowBatches);

    workers.carry(() -> {
      blocked.post(CompletableFuture.allOf(ofSamePool, ofOtherPool)::join);
      slow.post(() -> ofOtherPool.complete(here()));
      next.post(() -> ofSamePool.complete(here()));
    });

    assertThat(ofSamePool.get()).startsWith("test-pair");
    assertThat(ofOtherPool.get()).isEqualTo("test-slow");
  }

  @Test
  void aCallerThatDoesNotCarryHandsOver() throws Exception {
    quick.post(NOTHING);

    assertThat(quickBatches.take().thread()).isEqualTo("test-quick");
  }

  @Test
  void tasksThatArriveMeanwhileDoNotKeepTheCarrier() throws Exception {
    workers.carry(() -> quick.post(() -> quick.post(NOTHING)));

    assertThat(quickBatches.take().thread()).isEqualTo(here());
    assertThat(quickBatches.take()).isEqualTo(new Batch("test-quick", List.of(NOTHING)));
  }

  @Test
  void aBusyWorkerKeepsItsThread() throws Exception {
    CompletableFuture<Void> go = new CompletableFuture<>();
    quick.post(go::join);
    quickBatches.take();
    workers.carry(() -> quick.post(NOTHING));
    assertThat(quickBatches).isEmpty();
    go.complete(null);

    assertThat(quickBatches.take()).isEqualTo(new Batch("test-quick", List.of(NOTHING)));
  }

  @Test
  void aThreadOfAPoolCarriesOnlyIfItHasNoOtherWork() throws Exception {
    slow.post(() -> workers.carry(() -> quick.post(NOTHING)));
    assertThat(quickBatches.take().thread()).isEqualTo("test-slow");

    slow.post(() -> {
      slow.post(NOTHING);
      workers.carry(() -> quick.post(NOTHING));
    });
    assertThat(quickBatches.take().thread()).isEqualTo("test-quick");
  }

  @Test
  void anActionThatThrowsLosesNoTask() throws Exception {
    assertThatIllegalStateException()
        .isThrownBy(() -> workers.carry(() -> {
          slow.post(NOTHING);
          throw new IllegalStateException("planned");
        }));
    slowBatches.take();

    quick.post(NOTHING);
    assertThat(quickBatches.take().thread()).isEqualTo("test-quick");
  }

  @Test
  void oneTaskOfTheLentThreadRunsAllQuickWorkers() throws Exception {
    Queue<Runnable> lent = new ArrayDeque<>();
    workers.borrow(lent::add);
    quick.post(NOTHING);
    newQuickWorker().post(NOTHING);
    slow.post(NOTHING);

    assertThat(slowBatches.take().thread()).isEqualTo("test-slow");
    assertThat(lent).hasSize(1);
    lent.remove().run();
    assertThat(quickBatches).extracting(Batch::thread).containsExactly(here(), here());
  }

  @Test
  void thePoolHelpsALentThreadThatFallsBehind() throws Exception {
    Queue<Runnable> lent = new ArrayDeque<>();
    workers.borrow(lent::add);
    for (int i = 0; i <= TransportExecutor.MAX_WAITING; i++) {
      newQuickWorker().post(NOTHING);
    }

    assertThat(quickBatches.take().thread()).isEqualTo("test-quick");
    lent.remove().run();
    assertThat(quickBatches).hasSize(TransportExecutor.MAX_WAITING);
  }

  @Test
  void thePoolTakesOverFromALentThreadThatHasEnded() throws Exception {
    workers.borrow(task -> {
      throw new RejectedExecutionException("closed");
    });
    quick.post(NOTHING);

    assertThat(quickBatches.take().thread()).isEqualTo("test-quick");
  }

  @Test
  void aTaskThatCanWaitRunsWithTheNextOne() {
    long far = workers.nanoTime() + TimeUnit.HOURS.toNanos(1);
    workers.carry(() -> quick.post(() -> quick.postLazily(NOTHING, far)));
    workers.carry(() -> quick.postLazily(NOTHING, far));
    workers.carry(() -> quick.post(NOTHING));

    assertThat(quickBatches).extracting(batch -> batch.tasks().size()).containsExactly(1, 3);
  }

  @Test
  void aTaskThatCanWaitRunsAtItsTime() throws Exception {
    long soon = workers.nanoTime() + TimeUnit.MILLISECONDS.toNanos(5);
    CompletableFuture<Long> first = new CompletableFuture<>();
    CompletableFuture<Long> second = new CompletableFuture<>();
    slow.postLazily(
        () -> {
          first.complete(workers.nanoTime());
          slow.postLazily(() -> second.complete(workers.nanoTime()), 2 * soon);
        },
        soon);

    assertThat(first.get()).isGreaterThanOrEqualTo(soon);
    assertThat(second.get()).isGreaterThanOrEqualTo(2 * soon);
  }

  @Test
  void closingHandlesTheTasksThatCouldWait() {
    slow.postLazily(NOTHING, workers.nanoTime() + TimeUnit.HOURS.toNanos(1));

    assertThat(slow.close(Duration.ofSeconds(30))).isTrue();
    assertThat(slowBatches).hasSize(1);
  }

  @Test
  void aWorkerEndsOnItsPoolBecauseItsEndActionsMayBlock() throws Exception {
    Queue<Runnable> lent = new ArrayDeque<>();
    workers.borrow(lent::add);
    CompletableFuture<String> ended = new CompletableFuture<>();
    quick.post(NOTHING);
    assertThat(quick.close(Duration.ZERO)).isFalse();
    quick.whenEnded(() -> ended.complete(here()));
    lent.remove().run();

    assertThat(ended.get()).isEqualTo("test-quick");
  }
}
