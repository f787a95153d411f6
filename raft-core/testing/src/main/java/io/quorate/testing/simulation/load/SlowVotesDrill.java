// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.runtime.NodeStarter;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.load.CrowdedCluster.Host;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Kills the leader while writes take longer than the election timeout, but less than
 * {@code maxWriteStall}. The others must elect a leader that commits its first entry (L12).
 *
 * @param slowDisks number of the remaining servers whose disks are slow
 * @param write time for each write to such a disk
 */
record SlowVotesDrill(long seed, int servers, int slowDisks, Duration write, boolean hasPreVote)
    implements Runnable {
  /** Elections can end with divided votes, and each one takes several writes. */
  private static final int WRITES_TO_LEAD = 60;

  static SlowVotesDrill draw(SplittableRandom random) {
    int servers = random.nextBoolean() ? 3 : 5;
    long least = RaftConfig.DEFAULT.electionTimeout().toMillis();
    long most = RaftConfig.DEFAULT.maxWriteStall().toMillis() * 9 / 10;
    return new SlowVotesDrill(
        random.nextLong(),
        servers,
        random.nextInt(1, servers),
        Duration.ofMillis(random.nextLong(least, most)),
        random.nextBoolean());
  }

  @Override
  public void run() {
    CrowdedCluster cluster =
        new CrowdedCluster(this, seed, new CrowdedCluster.Shape(servers, 1, 1, Duration.ZERO));
    RaftConfig config = RaftConfig.DEFAULT;
    cluster.start(
        config, NodeStarter.coreOptions(config).with(options -> options.preVote = hasPreVote));
    cluster.elect(1);
    cluster.runFor(config.electionTimeout().toNanos());
    cluster.kill(cluster.hosts().get(0));
    for (Host host : cluster.hosts().subList(0, slowDisks)) {
      host.workers().slow("log-writer", write.toNanos(), write.toNanos() * 21 / 20);
    }
    cluster.require(
        cluster.runUntil(() -> hasLeader(cluster), write.multipliedBy(WRITES_TO_LEAD)),
        Property.SLOW_VOTES,
        "no leader commits the first entry of its term");
  }

  private static boolean hasLeader(CrowdedCluster cluster) {
    RaftNode<Long, Long> leader = cluster.leader(0);
    RaftStatus status = leader == null ? null : leader.status();
    return status != null && status.commitIndex() == status.lastIndex();
  }
}
