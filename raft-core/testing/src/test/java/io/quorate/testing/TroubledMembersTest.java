// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.MembershipChangeException;
import io.quorate.NotLeaderException;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaders and planned operations beside members that are down, cut off, full or hanging. */
@Tag("slow")
class TroubledMembersTest {
  private final MixedServers servers = new MixedServers();

  @Test
  @DisplayName(
      "a quiescent leader that nobody hears steps down, although it still hears a follower")
  void unheardQuiescentLeader() {
    servers.areQuiescent = true;
    servers.form();
    servers.cut(N1, N2);
    servers.network.cut(N1, N3);
    servers.pass(ofSeconds(4));
    assertThat(servers.leaders()).hasSize(1).doesNotContain(N1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  @DisplayName("the removal of a running voter beside a crashed one needs a caller who insists")
  void removalOfWrongServer(String asked) {
    servers.form();
    servers.server(N3).crash();
    RaftNode<Long, Long> node = servers.node(NodeId.of(asked));
    assertThatThrownBy(() -> servers.await(node.change(change -> change.remove(N2))))
        .isInstanceOf(MembershipChangeException.class)
        .hasMessageContaining("the voters [n1, n3] need [n3]");
    assertThat(servers.await(node.propose(1L)).result()).isEqualTo(2);

    CompletableFuture<?> _ = node.changeUnchecked(change -> change.remove(N2));
    servers.pass(Duration.ofMillis(200));
    assertThat(servers.node(N1).status().configuration().voters()).containsExactly(N1, N3);
  }

  @Test
  @DisplayName("a leader that is replaced serves until the state machine of its successor can")
  void replacementOfLeader() {
    servers.form();
    NodeId n4 = NodeId.of("n4");
    servers.server(n4).start();
    servers.server(n4).hang("apply", ofSeconds(15));
    CompletableFuture<?> replaced = servers
        .node(N1)
        .change(change -> change.addVoter(n4).remove(N1).remove(N2).remove(N3));
    servers.pass(ofSeconds(14));
    assertThat(servers.await(servers.node(N1).propose(1L, ofSeconds(1))).result())
        .isEqualTo(2);

    servers.await(replaced);
    assertThat(servers.await(servers.node(n4).propose(1L, ofSeconds(1))).result())
        .isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("a server without timers that has missed its removal learns of it from a request")
  void missedRemoval(boolean writes) {
    RaftConfig config = RaftConfig.builder().electionTimers(false).build();
    List.of(N1, N2, N3).forEach(id -> servers.server(id).config = config);
    servers.form();
    servers.cut(N1, N3);
    servers.await(servers.node(N1).change(change -> change.remove(N3)));
    servers.pass(ofSeconds(2));
    servers.network.mend();

    RaftNode<Long, Long> removed = servers.node(N3);
    CompletableFuture<?> request = writes ? removed.propose(100L) : removed.read(() -> 7);
    assertThatThrownBy(() -> servers.await(request))
        .isInstanceOf(NotLeaderException.class)
        .hasMessageContaining("removed this server");
    assertThat(servers.await(servers.node(N1).propose(0L)).result()).isEqualTo(1);
  }

  @Test
  @DisplayName("a member names the full disks for which its leader refuses a command")
  void reasonOfLeader() {
    servers.form();
    NodeId learner = NodeId.of("n4");
    servers.server(learner).start();
    servers.await(servers.node(N1).change(change -> change.addLearner(learner)));
    servers.server(N2).setFull(true);
    servers.server(N3).setFull(true);
    servers.await(servers.node(N1).propose(0L));
    servers.pass(ofSeconds(1));

    assertThatThrownBy(() -> servers.await(servers.node(learner).propose(1L)))
        .isInstanceOf(OverloadedException.class)
        .hasMessageContaining("the disks of [n2, n3] are full");
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "log-writer"})
  @DisplayName("with the default settings, a hanging leader is replaced before requests time out")
  void hangingLeader(String worker) {
    // A state on disk gets no command before the log has it, so both workers hold commands up.
    servers.server(N1).hasStateOnDisk = true;
    servers.form();
    servers.await(servers.node(N2).propose(1L));
    servers.server(N1).hang(worker, ofHours(1));

    assertThat(servers.await(servers.node(N2).propose(1L)).result()).isEqualTo(3);
    assertThat(servers.leaders()).doesNotContain(N1);
  }
}
