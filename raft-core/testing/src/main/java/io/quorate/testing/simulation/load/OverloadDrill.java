// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.load.CrowdedCluster.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Offers three equal servers half as many commands again as they can apply (G3). Some server must
 * stay ready, and no group may change its leader twice (L10). The commands of one more group, which
 * is quiet, must wait only for a few turns (L11). Afterwards all threads of one server hang, and
 * its groups must hand over.
 *
 * @param busyGroups number of groups that get the load
 * @param threads number of threads for the state machines of each server
 * @param call time for each command of a busy group
 * @param length duration of the overload
 */
record OverloadDrill(
    long seed,
    int busyGroups,
    int threads,
    Duration call,
    Duration length,
    Duration requestTimeout,
    Duration maxApplyStall)
    implements Runnable {
  private static final double LOAD = 1.5;

  /** A command through a follower waits for the state machines of two servers. */
  private static final int TURNS_TO_ANSWER = 4;

  /** Time for messages, and for tasks that wait for a tick. */
  private static final Duration SLACK = Duration.ofMillis(100);

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final int TIMEOUTS_TO_REPLACE = 3;

  /** Draws a drill. In many, a group waits for its turn for longer than it may hang. */
  static OverloadDrill draw(SplittableRandom random) {
    int threads = random.nextInt(1, 3);
    Duration call = Duration.ofMillis(random.nextLong(80, 300));
    return new OverloadDrill(
        random.nextLong(),
        threads * random.nextInt(3, 11),
        threads,
        call,
        Duration.ofSeconds(12),
        Duration.ofSeconds(random.nextInt(3, 6)),
        call.multipliedBy(3).plusMillis(random.nextInt(300, 600)));
  }

  @Override
  public void run() {
    CrowdedCluster cluster = start();
    overload(cluster);
    cluster.require(
        cluster.runUntil(cluster::isSettled, length.multipliedBy(2)),
        Property.CONVERGENCE,
        "the backlogs do not end");
    hangThreads(cluster);
  }

  CrowdedCluster start() {
    CrowdedCluster cluster = new CrowdedCluster(
        this, seed, new CrowdedCluster.Shape(3, busyGroups + 1, threads, Duration.ZERO));
    cluster.start(RaftConfig.builder()
        .requestTimeout(requestTimeout)
        .maxApplyStall(maxApplyStall)
        .build());
    cluster.elect(3);
    return cluster;
  }

  /** Runs the overload, and returns the share of the capacity that has served callers in time. */
  double overload(CrowdedCluster cluster) {
    SplittableRandom random = new SplittableRandom(~seed);
    List<Long> terms =
        IntStream.rangeClosed(0, busyGroups).mapToObj(cluster::term).toList();
    List<CompletableFuture<?>> commands = new ArrayList<>();
    long end = cluster.now() + length.toNanos();
    cluster.repeat((long) (call.toNanos() / LOAD / threads), () -> cluster.now() < end, () -> {
      int group = commands.size() < busyGroups ? commands.size() : random.nextInt(busyGroups);
      commands.add(anyNode(cluster, group, random).propose(call.toNanos()));
    });
    // Before its first turn, a busy group looks like a quiet one.
    cluster.runFor(call.toNanos() * (busyGroups / threads + 1));
    Duration bound = call.multipliedBy(TURNS_TO_ANSWER).plus(SLACK);
    while (cluster.now() < end) {
      cluster.requireAnswer(
          anyNode(cluster, busyGroups, random).propose(0L), bound, "a quiet group's command");
      cluster.runFor(random.nextLong(PAUSE.toNanos()));
      cluster.require(
          cluster.hosts().stream().anyMatch(Host::isReady),
          Property.OVERLOAD,
          "no server is ready");
    }
    for (int group = 0; group <= busyGroups; group++) {
      long elections = cluster.term(group) - terms.get(group);
      cluster.require(
          elections <= 1, Property.OVERLOAD, "group " + group + " has " + elections + " new terms");
    }
    long served = commands.stream().filter(CrowdedCluster::hasSucceeded).count();
    return (double) served * call.toNanos() / threads / length.toNanos();
  }

  private static RaftNode<Long, Long> anyNode(
      CrowdedCluster cluster, int group, SplittableRandom random) {
    return cluster.hosts().get(random.nextInt(cluster.hosts().size())).nodes().get(group);
  }

  /** Checks that the groups which wait for a thread hand over if no thread finishes a call. */
  void hangThreads(CrowdedCluster cluster) {
    Host hung = cluster.hosts().get(0);
    hung.workers().hang("apply", Long.MAX_VALUE);
    hung.nodes().forEach(node -> {
      var _ = node.propose(0L);
    });
    Duration bound =
        maxApplyStall.plus(RaftConfig.DEFAULT.electionTimeout().multipliedBy(TIMEOUTS_TO_REPLACE));
    cluster.require(
        cluster.runUntil(() -> !hung.isReady() && hasHandedOver(cluster, hung), bound),
        Property.STABLE_LEADER,
        hung.id() + " still leads or is ready, although all its threads hang");
  }

  private boolean hasHandedOver(CrowdedCluster cluster, Host host) {
    return IntStream.rangeClosed(0, busyGroups)
        .mapToObj(cluster::leader)
        .allMatch(leader -> leader != null && !leader.id().equals(host.id()));
  }
}
