// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The loss of a server that leads all groups, in virtual time and with the default timeouts. */
record Failover(int servers, int groups, Duration roundTrip, Duration sync, Loss loss) {
  private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

  enum Loss {
    KILLED,
    VANISHED
  }

  /**
   * The outcome of a failover.
   *
   * @param pause time until the new leaders of all groups have committed an entry
   * @param terms highest number of terms that a group has needed
   * @param successors number of groups that each survivor leads
   */
  record Result(Duration pause, long terms, Map<NodeId, Integer> successors) {}

  Result play(long seed) {
    GrayServer.Setup setup =
        new GrayServer.Setup(1L << 30, 6, GrayServer.Keys.UNUSED, sync, RaftConfig.DEFAULT);
    GrayPlan.Shape shape = new GrayPlan.Shape(servers, groups, GrayPlan.Leaders.TOGETHER);
    try (GrayCluster cluster =
        new GrayCluster(seed, shape, setup, new SimulatedNetwork.Observer() {})) {
      cluster.start();
      cluster.placeLeaders();
      for (NodeId from : cluster.voters()) {
        cluster.voters().forEach(to -> cluster.network().slow(from, to, roundTrip.toNanos() / 2));
      }
      return loseLeader(cluster, cluster.newRandom());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Result loseLeader(GrayCluster cluster, SplittableRandom random) throws IOException {
    GrayServer lost = cluster.server(cluster.voters().get(0));
    cluster.runFor(random.nextLong(5_000, 6_000) * MILLISECOND);
    for (int i = 0; i < 30; i++) {
      var _ = lost.node(0).propose(GrayServer.command(8, 0));
      cluster.runFor(random.nextLong(2 * MILLISECOND));
    }
    List<RaftStatus> before = lost.report().groups();
    lost.crash();
    cluster.network().silence(lost.id());
    if (loss == Loss.KILLED) {
      for (GrayServer survivor : cluster.answering()) {
        long noticed = roundTrip.toNanos() * 3 / 2 + random.nextLong(30 * MILLISECOND);
        refuseIn(noticed, cluster, survivor.id(), 50, cluster.newRandom());
      }
    }
    long began = cluster.time().now();
    List<RaftStatus> leaders = new ArrayList<>();
    while (leaders.size() < groups) {
      if (cluster.time().now() - began > TimeUnit.MINUTES.toNanos(1)) {
        throw new AssertionError("group " + leaders.size() + " finds no leader");
      }
      int group = leaders.size();
      cluster.answering().stream()
          .map(server -> server.node(group).status())
          .filter(status -> status.role() == RaftRole.LEADER)
          .filter(status -> status.commitIndex() == status.lastIndex())
          .findAny()
          .ifPresentOrElse(leaders::add, () -> cluster.runFor(MILLISECOND));
    }
    long terms = 0;
    Map<NodeId, Integer> successors = new TreeMap<>();
    for (int group = 0; group < groups; group++) {
      terms = Math.max(terms, leaders.get(group).term() - before.get(group).term());
      successors.merge(leaders.get(group).self(), 1, Integer::sum);
    }
    return new Result(Duration.ofNanos(cluster.time().now() - began), terms, successors);
  }

  /** Refuses a survivor's attempts to connect, whose pauses grow like those of the transport. */
  private void refuseIn(
      long nanos, GrayCluster cluster, NodeId survivor, int pauseMillis, SplittableRandom random) {
    cluster.time().at(cluster.time().now() + nanos, () -> {
      cluster.network().refuseAttempt(survivor, cluster.voters().get(0));
      long pause = random.nextLong(pauseMillis / 2, pauseMillis) * MILLISECOND;
      refuseIn(
          roundTrip.toNanos() + pause, cluster, survivor, Math.min(200, 2 * pauseMillis), random);
    });
  }
}
