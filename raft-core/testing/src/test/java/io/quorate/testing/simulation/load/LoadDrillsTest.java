// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.model.RaftRole;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The drills about load with the default timeouts and threads, and with more groups. */
@Tag("clockless")
@Tag("slow")
class LoadDrillsTest {
  private static final int THREADS = 6;

  private static OverloadDrill overload(int groups, long callMillis, long seconds) {
    return new OverloadDrill(
        1,
        groups,
        THREADS,
        Duration.ofMillis(callMillis),
        Duration.ofSeconds(seconds),
        RaftConfig.DEFAULT.requestTimeout(),
        RaftConfig.DEFAULT.maxApplyStall());
  }

  @Test
  @DisplayName("24 overloaded groups stay ready, keep their leaders, and serve most that they can")
  @Tag("thorough")
  void lastingOverload() {
    OverloadDrill drill = overload(24, 100, 80);

    assertThat(drill.overload(drill.start())).isGreaterThanOrEqualTo(0.8);
  }

  @Test
  @DisplayName("followers do not take an overloaded state machine of the leader for slow commits")
  void overloadIsNoCongestion() {
    for (long seed : List.of(16L, 31L, 45L)) {
      OverloadDrill drill = OverloadDrill.draw(new SplittableRandom(seed));

      assertThat(drill.overload(drill.start())).isPositive();
    }
  }

  @Test
  @DisplayName("300 groups that wait longer than maxApplyStall for a turn do not count as hung")
  @Tag("thorough")
  void manyGroups() {
    OverloadDrill drill = overload(300, 150, 30);

    assertThat(drill.overload(drill.start())).isGreaterThanOrEqualTo(0.8);
  }

  @Test
  @DisplayName("groups whose turns are seconds apart refuse in time, and serve most that they can")
  @Tag("thorough")
  void rareTurns() {
    OverloadDrill drill = overload(60, 400, 100);

    assertThat(drill.overload(drill.start())).isGreaterThanOrEqualTo(0.8);
  }

  @Test
  @DisplayName("the only slow server hands its busy groups over, and the others stay ready")
  @Tag("thorough")
  void oneSlowServer() {
    int groups = 60;
    CrowdedCluster cluster = overload(groups, 0, 0).start();
    CrowdedCluster.Host slow = cluster.hosts().get(0);
    slow.workers().slowCalls("apply", Duration.ofMillis(800).toNanos());
    SplittableRandom random = new SplittableRandom(1);
    cluster.repeat(Duration.ofMillis(30).toNanos(), () -> true, () -> {
      int group = random.nextInt(groups);
      // Half of the groups have callers only on the server that leads them at first.
      int host = group % 2 == 0 ? group % 3 : random.nextInt(3);
      var _ = cluster.hosts().get(host).nodes().get(group).propose(0L);
    });

    cluster.runFor(Duration.ofSeconds(100).toNanos());

    assertThat(slow.nodes().subList(0, groups))
        .noneMatch(node -> node.status().role() == RaftRole.LEADER);
    assertThat(cluster.hosts())
        .map(CrowdedCluster.Host::isReady)
        .containsExactly(false, true, true);
  }

  @Test
  @DisplayName("a busy server stays ready while it hands over, but not if no leader follows")
  void readyInTransfer() {
    CrowdedCluster cluster = overload(0, 0, 0).start();
    List<CrowdedCluster.Host> hosts = List.copyOf(cluster.hosts());
    RaftNode<Long, Long> leader = hosts.get(0).nodes().get(0);
    assertThat(cluster.runUntil(hosts.get(0)::isReady, Duration.ofSeconds(1))).isTrue();
    for (int i = 0; i < 1_000; i++) {
      var _ = hosts.get(1).nodes().get(0).propose(Duration.ofMillis(100).toNanos());
    }
    long limit = cluster.now() + Duration.ofSeconds(5).toNanos();
    while (leader.status().leader() != null && cluster.now() < limit) {
      cluster.runFor(20_000);
    }
    assertThat(leader.status().leader()).isNull();
    assertThat(hosts.get(0).isReady()).isTrue();

    hosts.subList(1, 3).forEach(cluster::kill);
    cluster.runFor(RaftConfig.DEFAULT.electionTimeout().toNanos());
    assertThat(hosts.get(0).isReady()).isFalse();
  }

  @Test
  @DisplayName("groups that wait for a thread hand over if no thread finishes a call")
  void hungThreads() {
    OverloadDrill drill = overload(24, 50, 0);

    drill.hangThreads(drill.start());
  }

  @Test
  @DisplayName("commands and the newest changes pass the catch-up of 100 groups, which still ends")
  void catchUp() {
    new CatchUpDrill(1, 100, 6, Duration.ofMillis(10)).run();
  }

  @ParameterizedTest(name = "{0} servers, {1} slow disks, {2} ms for a write")
  @CsvSource({"3, 2, 1100", "3, 2, 2500", "3, 2, 4500", "3, 1, 2500", "5, 4, 2500", "5, 2, 4500"})
  @DisplayName("a majority with slow disks elects a leader, with and without pre-votes")
  void slowDisks(int servers, int slowDisks, long writeMillis) {
    for (int seed = 0; seed < 6; seed++) {
      new SlowVotesDrill(seed, servers, slowDisks, Duration.ofMillis(writeMillis), seed % 2 == 0)
          .run();
    }
  }
}
