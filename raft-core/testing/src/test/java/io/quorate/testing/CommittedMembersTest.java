// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.NotLeaderException;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The members that an application may publish. */
class CommittedMembersTest {
  private static final StateMachine<Long, Long> ECHO = entry -> entry.command();

  @Test
  @DisplayName("a learner that an isolated leader adds is never among the committed members")
  void undoneChange() {
    try (var cluster = TestCluster.start(3, 1, () -> ECHO, Codec.int64())) {
      cluster.propose(1L);
      NodeId added = cluster.join();
      cluster.advance(Duration.ofSeconds(1));
      assertThat(cluster.node(added).committedConfiguration().value().isEmpty()).isTrue();
      assertThat(cluster.node(added).status().configurationCommitted()).isFalse();
      RaftNode<Long, Long> isolated = cluster.node(cluster.leader());
      var before = isolated.committedConfiguration();

      cluster.isolate(isolated.id());
      var _ = isolated.change(change -> change.addLearner(added));
      cluster.advance(Duration.ofSeconds(30));
      assertThat(isolated.status().configuration().isMember(added)).isTrue();
      assertThat(isolated.status().configurationCommitted()).isFalse();
      assertThat(isolated.committedConfiguration()).isEqualTo(before);

      cluster.heal();
      cluster.runUntil(() -> isolated.status().configurationCommitted());
      assertThat(isolated.status().configuration()).isEqualTo(before.value());
    }
  }

  @Test
  @DisplayName("a server that is no member says so when it is asked for a change")
  void noMember() {
    try (var cluster = TestCluster.start(3, 1, () -> ECHO, Codec.int64())) {
      NodeId added = cluster.join();
      var change = cluster.node(added).change(members -> members.addVoter(added));

      Throwable refusal = cluster.await(change.handle((members, failure) -> failure));
      assertThat(refusal)
          .isInstanceOf(NotLeaderException.class)
          .hasMessageContaining("this server is no member");
    }
  }
}
