// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.MembershipChange;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers outside of the cluster, which send clients to other servers. */
class NoMemberTest {
  private static Server startEmpty(ClusterConfiguration seeds) {
    RecoveredLog log = new RecoveredLog(
        HardState.ofNewDisk(7),
        SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY),
        0,
        List.of(),
        List.of());
    return new Server(
        Server.options(), new InitialState(log, null, 0, false, new ClusterNumber(1, 1), seeds));
  }

  private static void pass(Server server, long time) {
    server.now += time;
    server.step(new Input.TimePassed());
    server.flush();
  }

  @Test
  @DisplayName("a new server waits to be added until it hears a leader")
  void waits() {
    for (ClusterConfiguration seeds : List.of(ClusterConfiguration.EMPTY, Server.voters(B, C))) {
      Server server = startEmpty(seeds);
      assertThat(server.core.whyNoMember()).isEqualTo("a waits to be added to a cluster");
      server.step(new Input.ClusterTold(new ClusterNumber(1, 1)));
      server.receiveAppend(B, 1, EntryId.NONE, 0);
      assertThat(server.core.whyNoMember()).isNull();
    }
  }

  @Test
  @DisplayName("a seed may form the cluster soon, but not after five seconds without the others")
  void seed() {
    Server server = startEmpty(Server.voters(A, B, C));
    pass(server, 4_999_999_999L);
    assertThat(server.core.whyNoMember()).isNull();
    pass(server, 1);
    assertThat(server.core.whyNoMember())
        .isEqualTo("a waits for the other seeds: no answer from [b, c]");
  }

  @Test
  @DisplayName("a leader that removes itself is needed until the removal is committed")
  void removedLeader() {
    Server server = new Server();
    assertThat(server.core.whyNoMember()).isNull();
    pass(server, 2 * T);
    server.becomeLeader();
    server.receiveAccepted(B, 1);
    server.flush();
    server.step(new Input.Change(() -> MembershipChange.NONE.remove(A)));
    pass(server, 1);
    assertThat(server.core.status().configuration().isMember(A)).isFalse();
    assertThat(server.core.whyNoMember()).isNull();

    long last = server.core.status().last().index();
    server.receiveAccepted(B, last);
    server.receiveAccepted(C, last);
    server.flush();
    assertThat(server.core.role()).isNotEqualTo(RaftRole.LEADER);
    assertThat(server.core.whyNoMember()).isEqualTo("a has been removed from the cluster");
  }
}
