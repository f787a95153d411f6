// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Measures how long three servers have no leader after the machine of the leader was lost:
 *
 * <pre>{@code
 * java -cp … io.quorate.testing.FailoverMain 50 1000 200
 * }</pre>
 *
 * <p>The arguments are the round trip time and the election timeout in milliseconds, and the number
 * of clusters. Time is virtual, so the result does not depend on the speed of the machine.
 */
public final class FailoverMain {
  /**
   * The durations after the loss.
   *
   * @param detected time until another server noticed the loss
   * @param elected time until another server led
   * @param confirmed time until a command that was proposed at once had succeeded
   */
  private record Times(Duration detected, Duration elected, Duration confirmed) {}

  private FailoverMain() {}

  /** Runs the measurement and prints one line. */
  public static void main(String[] arguments) {
    run(
        Duration.ofMillis(Long.parseLong(arguments[0])),
        Duration.ofMillis(Long.parseLong(arguments[1])),
        Long.parseLong(arguments[2]),
        new PrintStream(System.out, true, StandardCharsets.UTF_8));
  }

  static void run(Duration roundTrip, Duration timeout, long runs, PrintStream out) {
    List<Times> all = new ArrayList<>();
    for (long seed = 1; seed <= runs; seed++) {
      all.add(measure(seed, roundTrip, timeout));
    }
    out.println("median and longest time in ms: detected " + summary(all, Times::detected)
        + ", elected " + summary(all, Times::elected) + ", command confirmed "
        + summary(all, Times::confirmed));
  }

  private static String summary(List<Times> all, Function<Times, Duration> which) {
    List<Duration> sorted = all.stream().map(which).sorted().toList();
    return sorted.get(sorted.size() / 2).toMillis() + " " + sorted.getLast().toMillis();
  }

  private static Times measure(long seed, Duration roundTrip, Duration timeout) {
    RaftConfig config = RaftConfig.DEFAULT.toBuilder()
        .electionTimeout(timeout)
        .requestTimeout(Duration.ofMinutes(1))
        .build();
    try (TestCluster<Long, Long, StateMachine<Long, Long>> cluster =
        TestCluster.start(3, seed, config, () -> entry -> entry.command(), Codec.int64())) {
      cluster.slow(roundTrip.dividedBy(2));
      cluster.propose(1L);
      cluster.settle();
      NodeId lost = cluster.leader();
      List<NodeId> others =
          cluster.servers().stream().filter(id -> !id.equals(lost)).toList();
      cluster.isolate(lost);

      Duration start = cluster.now();
      var command = cluster.node(others.get(0)).propose(2L);
      cluster.runUntil(
          () -> others.stream().anyMatch(id -> role(cluster, id) != RaftRole.FOLLOWER));
      Duration detected = cluster.now().minus(start);
      cluster.runUntil(() -> others.stream().anyMatch(id -> role(cluster, id) == RaftRole.LEADER));
      Duration elected = cluster.now().minus(start);
      cluster.await(command);
      return new Times(detected, elected, cluster.now().minus(start));
    }
  }

  private static RaftRole role(TestCluster<?, ?, ?> cluster, NodeId id) {
    return cluster.node(id).status().role();
  }
}
