// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Jvm;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A task that ran inside a blocking call would share the locks of the caller's thread. The JDK does
 * that only if the common pool has several threads, so the checks run in a JVM of their own.
 */
@Tag("slow")
class ForeignCodeTest {
  private static final int TASKS = 20;
  private static final ThreadLocal<String> CALL = new ThreadLocal<>();
  private static final Set<String> ENTERED = new ConcurrentSkipListSet<>();

  @Test
  void noBlockingCallRunsAnotherTask() throws Exception {
    Jvm.run(getClass(), "-Djava.util.concurrent.ForkJoinPool.common.parallelism=3");
  }

  public static void main(String[] args) throws Exception {
    ForkJoinPool common = ForkJoinPool.commonPool();
    for (Site.Place place : Site.Place.values()) {
      for (ForkJoinPool pool : new ForkJoinPool[] {common, new ForkJoinPool(1)}) {
        try (Site site = new Site(place)) {
          countInTasks(site.subject, pool);
          FutureTask<?> calls = new FutureTask<>(() -> callAll(site, pool));
          pool.execute(calls);
          calls.get();
        }
        assertThat(ENTERED).as("calls that ran another task, %s", place).isEmpty();
      }
      try (Site site = new Site(place)) {
        IntStream.range(0, TASKS).parallel().forEach(_ -> count(site.subject));
        assertThat(site.subject.counter("sum").getAndSet(0)).isEqualTo(TASKS);
        countInTasks(site.subject, Thread::startVirtualThread);
      }
    }
  }

  private static void countInTasks(Structures structures, Executor pool) throws Exception {
    CountDownLatch ended = new CountDownLatch(TASKS);
    pool.execute(() -> {
      for (int i = 0; i < TASKS; i++) {
        var _ = CompletableFuture.runAsync(() -> count(structures), pool).thenRun(ended::countDown);
      }
    });
    assertThat(ended.await(Await.LIMIT.toSeconds() / 2, SECONDS))
        .as("all tasks end")
        .isTrue();
    assertThat(structures.counter("sum").get()).isEqualTo(TASKS);
  }

  private static void count(Structures structures) {
    FencedLock lock = structures.lock("sum");
    lock.lock();
    try {
      AtomicCounter sum = structures.counter("sum").withFence(lock.getFence());
      sum.set(sum.get() + 1);
    } finally {
      lock.unlock();
    }
  }

  private static boolean callAll(Site site, Executor pool) throws Exception {
    Structures structures = site.subject;
    FencedLock lock = structures.lock("a");
    AtomicCounter counter = structures.counter("c");
    ReplicatedMap<String> map = structures.map("m");
    LeaderElection election = structures.election("e");
    check("lock", pool, lock::lockAndGetFence);
    check("isLocked", pool, lock::isLocked);
    check("unlock", pool, Executors.callable(lock::unlock));
    check("tryLock", pool, lock::tryLock);
    check("timed tryLock", pool, () -> site.other.lock("a").tryLock(5, MILLISECONDS));
    check("increment", pool, counter::incrementAndGet);
    check("join", pool, () -> counter.incrementAndGetAsync().join());
    check("get", pool, () -> map.getAsync("k").thenApply(String::valueOf).get());
    check("timed get", pool, () -> map.setAsync("k", "v").get(Await.LIMIT.toSeconds(), SECONDS));
    check("put", pool, () -> map.put("k", "w"));
    check(
        "watch",
        pool,
        () -> map.watch("none", 0, Duration.ofMillis(5)).handle((a, b) -> a).join());
    check(
        "whenLost",
        pool,
        () -> lock.whenLost().completeOnTimeout(null, 5, MILLISECONDS).join());
    LeasedLock leased = structures.leasedLock("b");
    check("acquire", pool, () -> leased.acquire().release());
    check(
        "acquireAsync", pool, () -> leased.acquireAsync().join().releaseAsync().join());
    check("renewAsync", pool, () -> leased.renewAsync(1).join());
    Candidate candidate = election.campaign("ann");
    check("awaitLeadership", pool, () -> candidate.awaitLeadership(Long.MAX_VALUE, SECONDS));
    check("getLeader", pool, election::getLeader);
    check("resign", pool, Executors.callable(candidate::close));
    check("close", pool, Executors.callable(structures::close));
    return true;
  }

  private static void check(String name, Executor pool, Callable<?> call) throws Exception {
    for (int i = 0; i < 200; i++) {
      var _ = CompletableFuture.runAsync(
          () -> {
            if (CALL.get() != null) {
              ENTERED.add(CALL.get());
            }
          },
          pool);
    }
    CALL.set(name);
    try {
      call.call();
    } finally {
      CALL.remove();
    }
  }
}
