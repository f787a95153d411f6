// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The beginning of a new member with a state in memory, while the leader has the whole log. */
class NewMemberTest {
  @Test
  void beginsWithTheLeadersSnapshotIfThereIsOne() {
    assertThat(replaysLog(SnapshotPolicy.builder(), /* hasSnapshot= */ true)).isFalse();
    assertThat(replaysLog(SnapshotPolicy.builder(), /* hasSnapshot= */ false)).isTrue();
  }

  @Test
  void replaysTheLogIfTheUserKeepsTheWholeHistory() {
    assertThat(replaysLog(SnapshotPolicy.builder().joinBySnapshot(false), true)).isTrue();
    assertThat(replaysLog(SnapshotPolicy.builder().trailingEntries(Long.MAX_VALUE), true))
        .isTrue();
    assertThat(replaysLog(SnapshotPolicy.ON_DEMAND.toBuilder(), true)).isTrue();
    assertThat(replaysLog(SnapshotPolicy.ON_DEMAND.toBuilder().joinBySnapshot(true), true))
        .isFalse();
  }

  private static boolean replaysLog(SnapshotPolicy.Builder policy, boolean hasSnapshot) {
    RaftConfig config = RaftConfig.builder().snapshots(policy.build()).build();
    try (var cluster = TestCluster.start(1, 1, config, Sum::correct, Codec.int64())) {
      cluster.propose(5L);
      var leader = cluster.node(cluster.leader());
      if (hasSnapshot) {
        cluster.await(leader.snapshot());
      }
      NodeId added = cluster.join();
      cluster.change(change -> change.addVoter(added));
      cluster.advance(Duration.ofSeconds(1));

      assertThat(leader.status().firstIndex()).isOne();
      assertThat(leader.status().snapshotIndex() > 0).isEqualTo(hasSnapshot);
      assertThat(cluster.await(cluster.node(added).propose(1L)).result()).isEqualTo(6);
      return cluster.node(added).status().firstIndex() == 1;
    }
  }
}
