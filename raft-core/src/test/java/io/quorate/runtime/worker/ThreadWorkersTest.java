// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The queue and the thread of a worker. The tests use real threads and wait for events, never for
 * time to pass.
 */
@Timeout(60)
@Tag("slow")
class ThreadWorkersTest {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final ThreadWorkers workers = new ThreadWorkers("test");

  private <T> Workers.Worker<T> start(String name, Workers.Handler<T> handler) {
    Workers.Worker<T> worker = workers.worker(name);
    worker.start(handler, (failure, tasks) -> {
      throw new AssertionError(failure);
    });
    return worker;
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @DisplayName("a worker handles each task once, in the order in which a thread posted them")
  void order() throws InterruptedException {
    int posters = 4;
    int each = 5_000;
    List<int[]> handled = new ArrayList<>();
    Workers.Worker<int[]> worker = start("order", tasks -> {
      handled.addAll(tasks);
      return Long.MAX_VALUE;
    });
    List<Thread> threads = new ArrayList<>();
    for (int p = 0; p < posters; p++) {
      int poster = p;
      Thread thread = new Thread(() -> {
        for (int i = 0; i < each; i++) {
          worker.post(new int[] {poster, i});
        }
      });
      thread.start();
      threads.add(thread);
    }
    for (Thread thread : threads) {
      thread.join();
    }
    worker.close(LIMIT);

    assertThat(handled).hasSize(posters * each);
    for (int p = 0; p < posters; p++) {
      int poster = p;
      assertThat(handled.stream().filter(task -> task[0] == poster).mapToInt(task -> task[1]))
          .containsExactlyElementsOf(IntStream.range(0, each).boxed().toList());
    }
  }

  @Test
  @DisplayName("a worker never handles two batches at once, or an empty batch before a deadline")
  void oneAtATime() {
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger wrong = new AtomicInteger();
    CountDownLatch all = new CountDownLatch(10_000);
    Workers.Worker<Integer> worker = start("one", tasks -> {
      if (inside.incrementAndGet() != 1 || tasks.isEmpty()) {
        wrong.incrementAndGet();
      }
      tasks.forEach(task -> all.countDown());
      inside.decrementAndGet();
      return Long.MAX_VALUE;
    });
    for (int i = 0; i < 10_000; i++) {
      worker.post(i);
    }
    await(all);
    worker.close(LIMIT);

    assertThat(wrong).hasValue(0);
  }

  private static int recurse(int depth) {
    return depth == 0 ? 0 : 1 + recurse(depth - 1);
  }

  @Test
  @DisplayName("a state machine can recurse more deeply than the JVM's default stack allows")
  void deepStack() {
    List<Integer> reached = Collections.synchronizedList(new ArrayList<>());
    Workers.Worker<Integer> worker = start("apply", depths -> {
      depths.forEach(depth -> reached.add(recurse(depth)));
      return Long.MAX_VALUE;
    });
    worker.post(70_000);
    worker.close(LIMIT);

    assertThat(reached).containsExactly(70_000);
  }

  @Test
  @DisplayName("close() handles the queued tasks, and post() refuses tasks afterwards")
  void closeDrains() {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch go = new CountDownLatch(1);
    List<Integer> handled = Collections.synchronizedList(new ArrayList<>());
    Workers.Worker<Integer> worker = start("drain", tasks -> {
      begun.countDown();
      await(go);
      handled.addAll(tasks);
      return Long.MAX_VALUE;
    });
    worker.post(1);
    await(begun);
    worker.post(2);
    worker.post(3);
    go.countDown();
    worker.close(LIMIT);

    assertThat(handled).containsExactly(1, 2, 3);
    assertThat(worker.post(4)).isFalse();
    worker.close(LIMIT);
    assertThat(handled).containsExactly(1, 2, 3);
  }

  @Test
  @DisplayName("a worker handles every accepted task, even if close() and post() run together")
  void closeRacesWithPost() throws InterruptedException {
    for (int round = 0; round < 200; round++) {
      AtomicInteger handled = new AtomicInteger();
      AtomicInteger taken = new AtomicInteger();
      Workers.Worker<Integer> worker = start("race", tasks -> {
        handled.addAndGet(tasks.size());
        return Long.MAX_VALUE;
      });
      CountDownLatch posted = new CountDownLatch(1);
      Thread poster = new Thread(() -> {
        while (worker.post(1)) {
          taken.incrementAndGet();
          posted.countDown();
        }
      });
      poster.start();
      await(posted);
      worker.close(LIMIT);
      poster.join();

      assertThat(handled).hasValue(taken.get());
    }
  }

  @Test
  @DisplayName("a worker calls its handler once at the deadline of a batch, and not earlier")
  void deadline() {
    Semaphore calls = new Semaphore(0);
    AtomicLong deadline = new AtomicLong();
    AtomicLong woken = new AtomicLong();
    AtomicInteger empty = new AtomicInteger();
    Workers.Worker<String> worker = start("deadline", tasks -> {
      if (!tasks.isEmpty()) {
        deadline.set(workers.nanoTime() + Duration.ofMillis(30).toNanos());
        return deadline.get();
      }
      woken.set(workers.nanoTime());
      empty.incrementAndGet();
      calls.release();
      return Long.MAX_VALUE;
    });
    worker.post("go");
    try {
      assertThat(calls.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    worker.close(LIMIT);

    assertThat(woken.get()).isGreaterThanOrEqualTo(deadline.get());
    assertThat(empty).hasValue(1);
  }

  @Test
  @DisplayName("a worker handles tasks although the deadline has passed")
  void pastDeadline() {
    CountDownLatch tasks = new CountDownLatch(100);
    Workers.Worker<Integer> worker = start("past", batch -> {
      batch.forEach(task -> tasks.countDown());
      return 0;
    });
    for (int i = 0; i < 100; i++) {
      worker.post(i);
    }
    await(tasks);
    worker.close(LIMIT);
  }

  @Test
  @DisplayName("a worker handles its queued tasks if its own handler closes it")
  void closeFromItself() {
    List<Workers.Worker<Integer>> self = new CopyOnWriteArrayList<>();
    List<Integer> handled = Collections.synchronizedList(new ArrayList<>());
    CountDownLatch end = new CountDownLatch(2);
    CountDownLatch known = new CountDownLatch(1);
    Workers.Worker<Integer> worker = start("self", tasks -> {
      await(known);
      for (int task : tasks) {
        handled.add(task);
        if (task == 1) {
          self.get(0).post(2);
          self.get(0).close(LIMIT);
          assertThat(self.get(0).post(3)).isFalse();
        }
        end.countDown();
      }
      return Long.MAX_VALUE;
    });
    self.add(worker);
    worker.post(1);
    known.countDown();
    await(end);
    worker.close(LIMIT);

    assertThat(handled).containsExactly(1, 2);
  }

  @Test
  @DisplayName("the clock begins near zero and never goes back")
  void clock() {
    long last = workers.nanoTime();
    assertThat(last).isBetween(0L, Duration.ofMinutes(10).toNanos());
    for (int i = 0; i < 10_000; i++) {
      long now = workers.nanoTime();
      assertThat(now).isGreaterThanOrEqualTo(last);
      last = now;
    }
  }

  @Test
  @DisplayName("a worker never calls its handler after it has thrown, and loses no task")
  void failure() {
    List<Integer> handled = Collections.synchronizedList(new ArrayList<>());
    List<Integer> left = Collections.synchronizedList(new ArrayList<>());
    CountDownLatch failed = new CountDownLatch(1);
    Workers.Worker<Integer> worker = workers.worker("failing");
    worker.post(1);
    worker.start(
        tasks -> {
          handled.addAll(tasks);
          throw new OutOfMemoryError("no memory");
        },
        (failure, tasks) -> {
          assertThat(failure).hasMessage("no memory");
          left.addAll(tasks);
          failed.countDown();
        });
    await(failed);
    worker.post(2);
    worker.close(LIMIT);

    assertThat(handled).containsExactly(1);
    assertThat(left).containsExactly(1, 2);
  }

  @Test
  @DisplayName("a worker reports its failure again if the first report fails")
  void failureOfTheFailureHandler() {
    AtomicInteger attempts = new AtomicInteger();
    CountDownLatch reported = new CountDownLatch(1);
    Workers.Worker<Integer> worker = workers.worker("failing");
    worker.start(
        tasks -> {
          throw new IllegalStateException("broken");
        },
        (failure, tasks) -> {
          if (attempts.incrementAndGet() < 3) {
            throw new OutOfMemoryError("still no memory");
          }
          reported.countDown();
        });
    worker.post(1);
    await(reported);
    worker.close(LIMIT);

    assertThat(attempts).hasValue(3);
  }

  @Test
  @DisplayName("an idle worker continues to sleep after an interrupt")
  void interrupted() {
    CompletableFuture<Thread> itself = new CompletableFuture<>();
    Workers.Worker<Integer> worker = start("idle", tasks -> {
      itself.complete(Thread.currentThread());
      return Long.MAX_VALUE;
    });
    worker.post(1);
    Thread thread = itself.join();
    thread.interrupt();
    while (thread.isInterrupted() || thread.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    worker.close(LIMIT);
  }

  @Test
  @DisplayName("an action can wait for the end of a worker that is still busy")
  void whenEnded() {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch go = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    List<Workers.Worker<Integer>> self = new CopyOnWriteArrayList<>();
    Workers.Worker<Integer> worker = workers.worker("busy");
    self.add(worker);
    worker.post(1);
    worker.start(
        tasks -> {
          assertThat(self.get(0).close(LIMIT)).isFalse();
          begun.countDown();
          await(go);
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
    await(begun);
    worker.whenEnded(ended::countDown);
    assertThat(ended.getCount()).isEqualTo(1);
    go.countDown();
    await(ended);
  }
}
