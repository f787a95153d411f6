// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Quorate;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three servers under load while an operator works on them with the command line. */
@Timeout(180)
@Tag("slow")
class ClusterTest {
  private static final NodeId N4 = NodeId.of("n4");
  private static final NodeId N5 = NodeId.of("n5");
  private static final NodeId N6 = NodeId.of("n6");

  @RegisterExtension
  private final ServerProcesses servers = new ServerProcesses();

  @Test
  @DisplayName("survives the loss of its leader, and of all servers at once")
  void survives() throws IOException {
    servers.startLoad();
    servers.awaitAdditions(50);
    NodeId leader = servers.leader();
    servers.cluster().kill(leader);
    servers.awaitAdditions(50);
    servers.cluster().close();
    for (NodeId seed : LocalCluster.SEEDS) {
      servers.cluster().start(seed);
    }
    servers.awaitAdditions(50);
    servers.endLoadAndCheck();
  }

  @Test
  @DisplayName("three servers become five and three again, and the leader is replaced")
  @Tag("thorough")
  void growsAndShrinks() throws IOException {
    servers.startLoad();
    servers.add(N4);
    servers.add(N5);
    NodeId replaced = servers.leader();
    servers.cluster().start(N6);
    servers.awaitStart(N6);
    servers.change("replace", replaced.value(), "n6", servers.cluster().address(N6));
    retire(replaced);
    for (int i = 0; i < 2; i++) {
      NodeId leader = servers.leader();
      servers.change("remove", leader.value());
      retire(leader);
    }
    servers.awaitAdditions(50);
    servers.endLoadAndCheck();
    assertThat(servers.status(servers.leader()).configuration().members())
        .hasSize(3)
        .isEqualTo(servers.cluster().running());
  }

  private void retire(NodeId server) {
    servers.awaitAdditions(50);
    servers.cluster().kill(server);
  }

  @Test
  @DisplayName("a voter that has lost its disk gets the log and its vote back")
  @Tag("thorough")
  void returnsWithoutDisk() throws IOException {
    servers.startLoad();
    servers.awaitAdditions(50);
    NodeId wiped = servers.follower();
    servers.cluster().kill(wiped);
    servers.wipe(wiped);
    servers.cluster().start(wiped);
    servers.await(status -> status.self().equals(wiped)
        && status.configuration().isVoter(wiped)
        && !status.lostDisk()
        && status.lastApplied() > 0);
    servers.cluster().kill(servers.leader());
    servers.awaitAdditions(50);
    servers.endLoadAndCheck();
  }

  @Test
  @DisplayName("the last of three servers becomes a cluster by force, and gets new members")
  @Tag("thorough")
  void recoversFromLostMajority() throws IOException {
    servers.startLoad();
    servers.awaitAdditions(50);
    servers.endLoadAndCheck();
    NodeId left = servers.leader();
    List<NodeId> lost = new ArrayList<>(LocalCluster.SEEDS);
    lost.remove(left);
    for (NodeId server : lost) {
      servers.cluster().kill(server);
      servers.wipe(server);
    }
    assertThat(force(left)).as("the server still runs").isEqualTo(1);
    servers.cluster().kill(left);
    assertThat(force(left)).isZero();

    servers.cluster().start(left);
    servers.startLoad();
    servers.awaitAdditions(50);
    servers.add(lost.get(0));
    servers.add(lost.get(1));
    servers.cluster().kill(left);
    servers.awaitAdditions(50);
    servers.endLoadAndCheck();
  }

  private int force(NodeId server) {
    String directory = servers.data(server).toString();
    return Quorate.run("force-configuration", server.value(), "--data", directory, "--yes");
  }
}
