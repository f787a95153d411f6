// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.runtime.worker.ThreadWorkers;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class WaitsTest {
  /** The ways in which the library or its user waits. */
  enum Way {
    JOIN,
    GET,
    TIMED_GET,
    DERIVED_STAGE,
    RETRY_OF_REFUSAL,
    UNINTERRUPTIBLY,
    WORKERS;

    void await(CompletableFuture<Integer> future) {
      try {
        switch (this) {
          case JOIN -> future.join();
          case GET -> future.get();
          case TIMED_GET -> future.get(1, HOURS);
          case DERIVED_STAGE -> future.thenApply(value -> value + 1).copy().join();
          case RETRY_OF_REFUSAL ->
            RequestFuture.<Integer>failed(new ArithmeticException())
                .exceptionallyCompose(refusal -> future)
                .join();
          case UNINTERRUPTIBLY -> Waits.awaitUninterruptibly(future, Long.MAX_VALUE);
          case WORKERS -> new ThreadWorkers("test").await(future, Long.MAX_VALUE);
        }
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        throw new AssertionError(e);
      }
    }
  }

  private final CompletableFuture<Integer> future = new RequestFuture<>(() -> false);
  private ForkJoinPool pool = new ForkJoinPool(1);

  @AfterEach
  void stopPool() {
    future.cancel(false);
    pool.shutdownNow();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a task that is queued behind a waiting one runs on another thread of the pool")
  void runsNoOtherTask(Way way) {
    assertThat(awaitOtherTask(way, future, pool).join()).isFalse();
  }

  /** Queues a task that completes the future, and waits. Tells whether the waiter has run it. */
  private static CompletableFuture<Boolean> awaitOtherTask(
      Way way, CompletableFuture<Integer> future, ForkJoinPool pool) {
    AtomicReference<Thread> other = new AtomicReference<>();
    return CompletableFuture.supplyAsync(
        () -> {
          CompletableFuture<?> _ = CompletableFuture.runAsync(
              () -> {
                other.set(Thread.currentThread());
                future.complete(1);
              },
              pool);
          way.await(future);
          return Thread.currentThread().equals(other.get());
        },
        pool);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a waiting thread runs no callback, even if the completing thread is held up")
  void runsNoCallback(Way way) throws InterruptedException {
    AtomicReference<Thread> ofCallback = new AtomicReference<>();
    Thread waiter = new Thread(() -> way.await(future));
    // The callbacks of a future run from the last one to the first one.
    var _ = future.thenRun(() -> ofCallback.set(Thread.currentThread()));
    var _ = future.thenRun(() -> Await.until(() -> !waiter.isAlive()));
    waiter.start();
    awaitBlocked(waiter);

    future.complete(1);

    waiter.join();
    assertThat(ofCallback).hasValue(Thread.currentThread());
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a wait goes on in a pool that may start no further thread")
  void poolAtItsLimit(Way way) throws Exception {
    pool = new ForkJoinPool(
        1, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, false, 1, 1, 1, null, 1, HOURS);
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    CompletableFuture<?> waiter = CompletableFuture.runAsync(
        () -> {
          thread.complete(Thread.currentThread());
          way.await(future);
        },
        pool);
    awaitBlocked(thread.get());
    assertThat(waiter).isNotDone();

    future.complete(1);

    waiter.get();
  }

  @Test
  @DisplayName("waits that have timed out leave nothing on the future")
  void detaches() throws InterruptedException {
    for (int i = 0; i < 100; i++) {
      assertThat(Waits.await(future, 1000)).isFalse();
      assertThat(Waits.awaitUninterruptibly(future, Long.MIN_VALUE)).isFalse();
    }
    assertThatThrownBy(() -> future.get(1, MILLISECONDS)).isInstanceOf(TimeoutException.class);
    assertThat(future.getNumberOfDependents()).isZero();
  }

  @Test
  @DisplayName("an interrupt ends get, and stays set after join")
  void interrupts() throws Exception {
    CountDownLatch getEnded = new CountDownLatch(1);
    FutureTask<Boolean> task = new FutureTask<>(() -> {
      assertThatThrownBy(future::get).isInstanceOf(InterruptedException.class);
      assertThat(Thread.currentThread().isInterrupted()).isFalse();
      assertThat(future.getNumberOfDependents()).isZero();
      Thread.currentThread().interrupt();
      getEnded.countDown();
      return future.join() == 1 && future.get() == 1 && Thread.interrupted();
    });
    Thread waiter = new Thread(task);
    waiter.start();
    awaitBlocked(waiter);
    waiter.interrupt();
    Await.until(() -> getEnded.getCount() == 0 || task.isDone());
    awaitBlocked(waiter);

    future.complete(1);

    assertThat(task.get()).isTrue();
  }

  @Test
  @DisplayName("failures have the types that CompletableFuture gives them")
  void failures() {
    CompletableFuture<Integer> failed = CompletableFuture.failedFuture(new ArithmeticException());
    assertThatThrownBy(() -> Waits.join(failed)).isInstanceOf(CompletionException.class);
    assertThatThrownBy(() -> Waits.get(failed)).isInstanceOf(ExecutionException.class);
    assertThatThrownBy(() -> Waits.get(future, 0, HOURS)).isInstanceOf(TimeoutException.class);
    future.cancel(false);
    assertThatThrownBy(() -> Waits.join(future)).isInstanceOf(CancellationException.class);
  }

  private static void awaitBlocked(Thread thread) {
    Await.until(() ->
        thread.getState() != Thread.State.RUNNABLE && thread.getState() != Thread.State.BLOCKED);
  }
}
