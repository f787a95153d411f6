// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.examples.blocking.Tally.Add;
import io.quorate.examples.blocking.Tally.Sum;
import io.quorate.fixtures.Steady;
import io.quorate.json.BlockingCaller;
import io.quorate.json.Caller;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** 10,000 virtual threads wait together, on a leader, on a follower and with a client. */
class VirtualThreadsTest {
  private static final int THREADS = 10_000;

  /** Leaves room for the JVM's own threads, so that an application has fewer than 100. */
  private static final int MAX_NEW_PLATFORM_THREADS = 90;

  @TempDir
  private Path data;

  /** Only the timeouts differ from the defaults, so that a busy machine cannot fail a call. */
  @Test
  @Tag("slow")
  void withLongTimeouts() throws Exception {
    assertExactSums(Steady.CONFIG);
  }

  @Test
  @Tag("thorough")
  void withTheDefaults() throws Exception {
    assertExactSums(RaftConfig.DEFAULT);
  }

  private void assertExactSums(RaftConfig config) throws Exception {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    threads.resetPeakThreadCount();
    int before = threads.getThreadCount();
    try (var cluster = new TallyCluster(3, config, data)) {
      var leader = Steady.settle(cluster.nodes());
      var follower = cluster.nodes().stream()
          .filter(node -> !node.equals(leader))
          .findAny()
          .orElseThrow();
      long sum = 0;
      for (Caller<Tally> caller :
          List.of(cluster.callerOn(leader), cluster.callerOn(follower), cluster.remoteCaller())) {
        long[] expected = LongStream.rangeClosed(sum + 1, sum + THREADS).toArray();
        assertThat(sumsOfAllThreads(caller.blocking())).isEqualTo(expected);
        sum += THREADS;
        assertThat(caller.blocking().query(new Sum())).isEqualTo(sum);
      }
    }
    assertThat(threads.getPeakThreadCount() - before).isLessThan(MAX_NEW_PLATFORM_THREADS);
  }

  /** Lets each thread add 1 and read its write, and returns the sorted results of the commands. */
  private static long[] sumsOfAllThreads(BlockingCaller<Tally> tally) throws Exception {
    CountDownLatch allExist = new CountDownLatch(THREADS);
    List<Future<Long>> results = new ArrayList<>();
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < THREADS; i++) {
        results.add(executor.submit(() -> {
          allExist.countDown();
          allExist.await();
          long sum = tally.call(new Add(1));
          assertThat(tally.query(new Sum())).isGreaterThanOrEqualTo(sum);
          return sum;
        }));
      }
    }
    LongStream.Builder sums = LongStream.builder();
    for (Future<Long> result : results) {
      sums.add(result.get());
    }
    return sums.build().sorted().toArray();
  }
}
