// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of a leader whose last entry only one follower has, as with thrifty replication. */
@Tag("slow")
class LaggingVoterTest {
  @ParameterizedTest(name = "leases: {0}")
  @ValueSource(booleans = {false, true})
  void theFirstTimeoutOfEitherFollowerLeadsToAnElection(boolean leases) {
    RaftConfig config = RaftConfig.builder().leaseReads(leases).build();
    for (long seed = 1; seed <= 20; seed++) {
      try (TestCluster<Long, Long, StateMachine<Long, Long>> cluster =
          TestCluster.start(3, seed, config, () -> entry -> entry.command(), Codec.int64())) {
        cluster.settle();
        NodeId lost = cluster.leader();
        List<NodeId> others =
            cluster.servers().stream().filter(id -> !id.equals(lost)).toList();
        cluster.await(cluster.node(lost).propose(1L));
        cluster.cut(lost, others.get(0));
        cluster.await(cluster.node(lost).propose(1L));
        cluster.isolate(lost);

        cluster.runUntil(() ->
            others.stream().anyMatch(id -> cluster.node(id).status().role() != RaftRole.FOLLOWER));
        cluster.advance(Duration.ofMillis(50));

        assertThat(cluster.node(others.get(1)).status().role())
            .as("seed %d", seed)
            .isEqualTo(RaftRole.LEADER);
      }
    }
  }
}
