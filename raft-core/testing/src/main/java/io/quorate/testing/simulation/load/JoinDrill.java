// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.load.CrowdedCluster.Host;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Interrupts a new voter in the middle of a long log, whose configurations all lack it. The server
 * must learn of a removal if the addition is cancelled, and never otherwise (I25).
 */
record JoinDrill(long seed, Interruption interruption) implements Runnable {
  enum Interruption {
    PAUSE,
    LOST_LEADER,
    CANCELLATION,
    CANCELLATION_AND_LOST_LEADER
  }

  /** With slow reads of a few entries each, the catch-up takes seconds. */
  private static final int ENTRIES = 100;

  private static final Duration READ = Duration.ofMillis(50);
  private static final RaftConfig CONFIG =
      RaftConfig.builder().cacheBytes(1).maxBatchBytes(128).build();
  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

  static JoinDrill draw(SplittableRandom random) {
    Interruption[] all = Interruption.values();
    return new JoinDrill(random.nextLong(), all[random.nextInt(all.length)]);
  }

  @Override
  public void run() {
    CrowdedCluster cluster = withLongLog();
    Host leader = cluster.hosts().get(0);
    RaftNode<Long, Long> caller = cluster.hosts().get(1).nodes().get(0);
    RaftNode<Long, Long> joiner = cluster.join(CONFIG).nodes().get(0);
    NodeId id = joiner.id();
    CompletableFuture<?> addition = caller.change(change -> change.addVoter(id));
    cluster.require(
        cluster.runUntil(() -> !joiner.status().configuration().isEmpty(), MAX_WAIT)
            && !joiner.status().configuration().isMember(id),
        Property.CONVERGENCE,
        id + " does not stop at an old configuration");
    if (interruption == Interruption.LOST_LEADER) {
      cluster.kill(leader);
    } else {
      cluster.network().cut(List.of(id), caller.status().configuration().voters());
    }
    cluster.require(
        !cluster.runUntil(() -> joiner.status().removed(), Duration.ofSeconds(3)),
        Property.TRUE_REMOVALS,
        id + " is told that it was removed while it catches up");
    if (interruption == Interruption.PAUSE || interruption == Interruption.LOST_LEADER) {
      cluster.network().mend();
      cluster.requireAnswer(addition, MAX_WAIT, "the addition");
      return;
    }
    cluster.requireAnswer(caller.change(change -> change.remove(id)), MAX_WAIT, "the cancellation");
    cluster.require(
        cluster.runUntil(addition::isCompletedExceptionally, MAX_WAIT),
        Property.FUTURES,
        "the cancelled addition does not fail");
    cluster.network().mend();
    if (interruption == Interruption.CANCELLATION_AND_LOST_LEADER) {
      cluster.kill(leader);
    }
    cluster.require(
        cluster.runUntil(() -> joiner.status().removed(), MAX_WAIT),
        Property.TRUE_REMOVALS,
        id + " does not learn that its addition was cancelled");
  }

  private CrowdedCluster withLongLog() {
    CrowdedCluster cluster =
        new CrowdedCluster(this, seed, new CrowdedCluster.Shape(3, 1, 1, READ));
    cluster.start(CONFIG);
    cluster.elect(1);
    cluster.runFor(CONFIG.electionTimeout().toNanos());
    RaftNode<Long, Long> leader = cluster.hosts().get(0).nodes().get(0);
    CompletableFuture<?>[] commands = IntStream.range(0, ENTRIES)
        .mapToObj(_ -> leader.propose(0L, MAX_WAIT))
        .toArray(CompletableFuture<?>[]::new);
    cluster.requireAnswer(CompletableFuture.allOf(commands), MAX_WAIT, "a burst of commands");
    cluster.require(
        cluster.runUntil(cluster::isSettled, MAX_WAIT),
        Property.CONVERGENCE,
        "the group does not settle");
    return cluster;
  }
}
