// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import io.quorate.Applied;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.load.CrowdedCluster.Host;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a follower of many groups catch up from the log of one leader. Meanwhile the leader's
 * commands and its newest changes must wait only for a few reads (L11), although neither is in a
 * cache. The catch-up must end although these reads never stop.
 *
 * @param missed number of commands that the follower misses in each group
 * @param read time for each read of the log
 */
record CatchUpDrill(long seed, int groups, int missed, Duration read) implements Runnable {
  /** A reader waits for the read under way, for one more of the catch-up, and for its own. */
  private static final int READS_TO_ANSWER = 3;

  /** Time for messages, and for tasks that wait for a tick. */
  private static final Duration SLACK = Duration.ofMillis(50);

  /** An append has room for only a few entries. */
  private static final int BATCH_BYTES = 128;

  static CatchUpDrill draw(SplittableRandom random) {
    return new CatchUpDrill(
        random.nextLong(),
        random.nextInt(10, 20),
        random.nextInt(4, 10),
        Duration.ofMillis(random.nextInt(10, 60)));
  }

  @Override
  public void run() {
    CrowdedCluster cluster =
        new CrowdedCluster(this, seed, new CrowdedCluster.Shape(3, groups + 1, 1, read));
    cluster.start(RaftConfig.builder().cacheBytes(1).maxBatchBytes(BATCH_BYTES).build());
    cluster.elect(1);
    // A leader that first hears the follower in the catch-up appends a configuration. The bound
    // does not count the read of that entry, which is as urgent as those of the quiet group.
    cluster.require(
        cluster.runUntil(cluster::isSettled, Duration.ofMinutes(1)),
        Property.CONVERGENCE,
        "the new groups do not settle");
    Host leader = cluster.hosts().get(0);
    Host follower = cluster.hosts().get(2);
    leaveBehind(cluster, leader, follower);

    // At worst, a read has one entry, and the catch-up gets half of the time.
    long end = cluster.now() + 2 * timeForAllEntries().toNanos();
    Duration bound = read.multipliedBy(READS_TO_ANSWER).plus(SLACK);
    RaftNode<Long, Long> quiet = leader.nodes().get(groups);
    while (!hasCaughtUp(follower, leader)) {
      cluster.require(cluster.now() < end, Property.CONVERGENCE, "the catch-up does not end");
      CompletableFuture<Applied<Long>> command = quiet.propose(0L);
      // The leader may read the command for a follower first, and then for its state machine.
      cluster.requireAnswer(command, bound.multipliedBy(2), "a command beside a catch-up");
      cluster.requireAnswer(
          quiet.changes(command.join().index()), bound, "a read of the newest change");
    }
  }

  private Duration timeForAllEntries() {
    return read.multipliedBy((long) groups * (missed + 2)).plusSeconds(3);
  }

  private void leaveBehind(CrowdedCluster cluster, Host leader, Host follower) {
    cluster
        .network()
        .cut(List.of(follower.id()), cluster.hosts().stream().map(Host::id).toList());
    Duration maxWait = timeForAllEntries().multipliedBy(2);
    CompletableFuture<?> all = CompletableFuture.allOf(leader.nodes().stream()
        .limit(groups)
        .<CompletableFuture<?>>mapMulti((node, commands) -> {
          for (int i = 0; i < missed; i++) {
            commands.accept(node.propose(0L, maxWait));
          }
        })
        .toArray(CompletableFuture<?>[]::new));
    cluster.requireAnswer(all, maxWait, "a burst of commands");
    cluster.network().mend();
  }

  private boolean hasCaughtUp(Host follower, Host leader) {
    for (int group = 0; group < groups; group++) {
      if (follower.nodes().get(group).status().lastIndex()
          < leader.nodes().get(group).status().lastIndex()) {
        return false;
      }
    }
    return true;
  }
}
