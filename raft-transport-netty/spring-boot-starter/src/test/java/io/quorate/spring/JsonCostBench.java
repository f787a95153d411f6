// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StatePosition;
import io.quorate.model.NodeId;
import io.quorate.testing.TestCluster;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * A benchmark that prints the thread's CPU time for a digest, a replay and a snapshot. No build
 * runs it; {@code docs/use/json.md} has the command.
 */
class JsonCostBench {
  private static final int SECONDS_IN_LOG = 100;

  enum Status {
    OPEN,
    DONE
  }

  record Order(long id, String customer, Status status, Instant at, List<String> items) {}

  static final class State {
    TreeMap<Long, Order> orders = new TreeMap<>();
  }

  static final class Orders extends JsonStateMachine<State, Long, Long> {
    private final boolean hasDigest;

    Orders(boolean hasDigest) {
      super(new State());
      this.hasDigest = hasDigest;
    }

    /** Adds as many orders as the command says. */
    @Override
    public Long apply(Entry<Long> entry) {
      for (int i = 0; i < entry.command(); i++) {
        long id = state().orders.size();
        Order order =
            new Order(id, "customer " + id, Status.OPEN, entry.time(), List.of("item " + id));
        state().orders.put(id, order);
      }
      return 0L;
    }

    @Override
    public long digest() {
      return hasDigest ? digestOfState() : NO_DIGEST;
    }

    /** With this method, the test cluster does not check the state after each command. */
    @Override
    public Capture snapshot(StatePosition position) {
      return snapshot();
    }
  }

  @Test
  void measure() throws Exception {
    row(10_000); // The compiler warms up.
    System.out.println("| orders | JSON | digest | pause | check | replay without, with digest |");
    for (int size : new int[] {1_000, 10_000, 100_000}) {
      System.out.println(row(size));
    }
  }

  private static String row(int size) throws Exception {
    Orders orders = new Orders(true);
    orders.apply(new Entry<>(1, 1, (long) size));
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    var capture = orders.snapshot();
    double without = replayMillis(size, false);
    double with = replayMillis(size, true);
    double check = medianMillis(() -> {
      json.reset();
      capture.writeTo(json);
      return json;
    });
    return "| %,d | %.1f MB | %.2f ms | %.1f ms | %.1f ms | %.0f ms, %.0f ms |"
        .formatted(
            size,
            json.size() / 1e6,
            medianMillis(orders::digest),
            medianMillis(orders::snapshot),
            check,
            without,
            with);
  }

  private static double replayMillis(int size, boolean hasDigest) {
    try (var cluster = TestCluster.start(1, 1, () -> new Orders(hasDigest), Codec.int64())) {
      cluster.propose((long) size);
      for (int second = 0; second < SECONDS_IN_LOG; second++) {
        cluster.propose(1L);
        cluster.advance(Duration.ofSeconds(1));
      }
      NodeId id = cluster.leader();
      assertThat(cluster.node(id).status().snapshotIndex()).isZero();
      cluster.crash(id);
      double start = cpuMillis();
      cluster.restart(id);
      cluster.settle();
      assertThat(cluster.stateMachine(id).state().orders.size()).isEqualTo(size + SECONDS_IN_LOG);
      return cpuMillis() - start;
    }
  }

  private static double medianMillis(Callable<?> work) throws Exception {
    double[] times = new double[7];
    for (int i = 0; i < times.length; i++) {
      double start = cpuMillis();
      work.call();
      times[i] = cpuMillis() - start;
    }
    Arrays.sort(times);
    return times[times.length / 2];
  }

  private static double cpuMillis() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e6;
  }
}
