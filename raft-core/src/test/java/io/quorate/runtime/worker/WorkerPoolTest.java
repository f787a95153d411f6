// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.text.SafeLogger;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The threads of the workers survive whatever is thrown between two tasks. */
class WorkerPoolTest {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** Returns a clock that advances with each reading, and throws at one reading by the threads. */
  private static LongSupplier failingClock(int failingReading, CountDownLatch failed) {
    AtomicInteger readings = new AtomicInteger();
    AtomicLong time = new AtomicLong();
    return () -> {
      if (WorkerThread.isCurrent() && readings.incrementAndGet() == failingReading) {
        failed.countDown();
        throw new OutOfMemoryError("planned");
      }
      return time.incrementAndGet();
    };
  }

  // The threads read the clock after a batch, before they look at the alarms, and while they sleep.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void aWorkerContinuesOrLearnsOfTheFailure(int failingReading) throws InterruptedException {
    CountDownLatch failed = new CountDownLatch(1);
    WorkerPool threads =
        new WorkerPool("test", PoolSize.fixed(1), failingClock(failingReading, failed), null);
    QueuedWorker<String> worker = new QueuedWorker<>(threads, null);
    Semaphore calls = new Semaphore(0);
    CountDownLatch stopped = new CountDownLatch(1);
    AtomicLong deadline = new AtomicLong();
    worker.start(
        tasks -> {
          calls.release();
          return deadline.addAndGet(5);
        },
        (failure, tasks) -> {
          stopped.countDown();
          calls.release();
        });
    worker.post("first");
    assertThat(failed.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

    // Nobody posts a task, so only the deadline or the failure can cause another call.
    calls.drainPermits();
    assertThat(
            stopped.getCount() == 0 || calls.tryAcquire(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
        .isTrue();
    worker.post("last");
    CountDownLatch ended = new CountDownLatch(1);
    worker.close(Duration.ZERO);
    worker.whenEnded(ended::countDown);
    assertThat(ended.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aThreadThatHangsInTheLogAfterAFailureHoldsUpNoWorker() {
    CompletableFuture<Void> logging = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    Error failure = new OutOfMemoryError() {
      @Override
      public String getMessage() {
        logging.complete(null);
        released.join();
        return "planned";
      }
    };
    failure.setStackTrace(new StackTraceElement[0]);
    AtomicInteger readings = new AtomicInteger();
    LongSupplier clock = () -> {
      if (WorkerThread.isCurrent() && readings.getAndIncrement() == 0) {
        throw failure; // The first thread is about to sleep.
      }
      return 0;
    };
    System.setProperty("org.slf4j.simpleLogger.log." + getClass().getName(), "error");
    WorkerPool pool =
        new WorkerPool("logging", PoolSize.fixed(2), clock, null, SafeLogger.limited(getClass()));
    QueuedWorker<Runnable> worker = running(new QueuedWorker<Runnable>(pool, null));
    Await.until(logging::isDone);

    AtomicInteger calls = new AtomicInteger();
    worker.post(calls::incrementAndGet);
    Await.until(() -> calls.get() == 1);
    released.complete(null);
    worker.close(LIMIT);
    Await.until(() -> threadsOf(pool) == 0);
  }

  @Test
  void aFailingActionAtTheEndOfAWorkerHarmsNobodyElse() {
    WorkerPool threads = new WorkerPool("test", PoolSize.fixed(1), () -> 0, null);
    QueuedWorker<Runnable> ending = running(new QueuedWorker<>(threads, null));
    QueuedWorker<Runnable> other = running(new QueuedWorker<>(threads, null));
    CompletableFuture<Void> secondAction = new CompletableFuture<>();
    ending.post(() -> {
      ending.close(Duration.ZERO);
      ending.whenEnded(() -> {
        throw new OutOfMemoryError("planned");
      });
      ending.whenEnded(() -> secondAction.complete(null));
    });
    assertThat(secondAction).succeedsWithin(LIMIT);

    CompletableFuture<Void> handled = new CompletableFuture<>();
    other.post(() -> handled.complete(null));
    assertThat(handled).succeedsWithin(LIMIT);
    assertThat(other.close(LIMIT)).isTrue();
  }

  @Test
  void aBlockedPoolGrowsUpToItsLimitAndShrinksAgain() {
    WorkerPool pool =
        new WorkerPool("growing", new PoolSize(1, 3, Duration.ofMillis(20)), () -> 0, null);
    CompletableFuture<Void> released = new CompletableFuture<>();
    AtomicInteger calls = new AtomicInteger();
    List<QueuedWorker<Runnable>> workers = Stream.generate(
            () -> running(new QueuedWorker<Runnable>(pool, null)))
        .limit(5)
        .toList();
    workers.forEach(worker -> worker.post(() -> {
      calls.incrementAndGet();
      released.join();
    }));
    Await.until(() -> calls.get() >= 3);
    assertThat(threadsOf(pool)).isEqualTo(3);

    released.complete(null);
    Await.until(() -> calls.get() == 5 && threadsOf(pool) == 1);
    workers.forEach(worker -> worker.close(LIMIT));
    Await.until(() -> threadsOf(pool) == 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7})
  void eachWorkerOfABurstGetsAThreadIfTheOthersBlock(int max) {
    WorkerPool pool =
        new WorkerPool("burst", new PoolSize(4, max, Duration.ofMillis(1)), () -> 0, null);
    List<QueuedWorker<Runnable>> workers = Stream.generate(
            () -> running(new QueuedWorker<Runnable>(pool, null)))
        .limit(max)
        .toList();
    // From the second burst on, the threads exist and sleep.
    for (int burst = 0; burst < 20; burst++) {
      CompletableFuture<Void> released = new CompletableFuture<>();
      AtomicInteger blocked = new AtomicInteger();
      Runnable block = () -> {
        blocked.incrementAndGet();
        released.join();
        blocked.decrementAndGet();
      };
      WakeupBatch.run(false, () -> workers.forEach(worker -> worker.post(block)));
      Await.until(() -> blocked.get() == max);
      released.complete(null);
      Await.until(() -> blocked.get() == 0 && threadsOf(pool) == 4);
    }
    workers.forEach(worker -> worker.close(LIMIT));
    Await.until(() -> threadsOf(pool) == 0);
  }

  // The spare thread races with the thread that empties the queue.
  @RepeatedTest(10)
  void aSpareThreadOutlastsAShortBurstAndEndsWithThePool() {
    WorkerPool pool =
        new WorkerPool("bursts", new PoolSize(1, 3, Duration.ofHours(1)), () -> 0, null);
    QueuedWorker<Runnable> first = running(new QueuedWorker<>(pool, null));
    QueuedWorker<Runnable> second = running(new QueuedWorker<>(pool, null));
    CompletableFuture<Void> handled = new CompletableFuture<>();
    first.post(() -> second.post(() -> handled.complete(null)));
    assertThat(handled).succeedsWithin(LIMIT);
    Await.until(() -> threadsOf(pool, Thread.State.RUNNABLE, Thread.State.BLOCKED) == 0);
    long parked = threadsOf(pool);

    first.close(LIMIT);
    second.close(LIMIT);
    Await.until(() -> threadsOf(pool) == 0);
    assertThat(parked).isEqualTo(2);
  }

  private static long threadsOf(WorkerPool pool) {
    return threadsOf(pool, Thread.State.values());
  }

  private static long threadsOf(WorkerPool pool, Thread.State... states) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith(pool.name()))
        .filter(thread -> List.of(states).contains(thread.getState()))
        .count();
  }

  @Test
  void threadsHaveTheContextClassLoaderOfTheirOwnerWhoeverStartsThem() {
    Thread current = Thread.currentThread();
    ClassLoader owner = current.getContextClassLoader();
    ThreadWorkers workers = new ThreadWorkers("test");
    CompletableFuture<ClassLoader> ofWorker = new CompletableFuture<>();
    CompletableFuture<ClassLoader> aside = new CompletableFuture<>();
    current.setContextClassLoader(new URLClassLoader(new URL[0]));
    try {
      Workers.Worker<Runnable> worker = running(workers.<Runnable>worker("loader"));
      worker.post(() -> ofWorker.complete(Thread.currentThread().getContextClassLoader()));
      workers.runAside(() -> aside.complete(Thread.currentThread().getContextClassLoader()));
      worker.close(LIMIT);
    } finally {
      current.setContextClassLoader(owner);
    }
    assertThat(ofWorker).succeedsWithin(LIMIT).isSameAs(owner);
    assertThat(aside).succeedsWithin(LIMIT).isSameAs(owner);
  }

  private static <W extends Workers.Worker<Runnable>> W running(W worker) {
    worker.start(
        tasks -> {
          tasks.forEach(Runnable::run);
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
    return worker;
  }
}
