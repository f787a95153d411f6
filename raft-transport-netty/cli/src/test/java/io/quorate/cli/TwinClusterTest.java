// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two clusters with the same name and the same ids. */
@Timeout(120)
@Tag("slow")
class TwinClusterTest {
  private static final NodeId N3 = NodeId.of("n3");

  private final List<RaftNode<String, Long>> nodes = new ArrayList<>();
  private final String[] own = addresses();
  private final String[] twin = addresses();

  private static String[] addresses() {
    return Stream.generate(TestServers::freeAddress).limit(3).toArray(String[]::new);
  }

  /**
   * Both clusters tell clients the addresses of the twin, as short names in another namespace do.
   */
  @BeforeEach
  void start() throws IOException {
    for (String[] addresses : List.of(own, twin)) {
      Map<NodeId, String> voters =
          Map.of(NodeId.of("n1"), addresses[0], NodeId.of("n2"), addresses[1], N3, addresses[2]);
      for (int i = 0; i < 3; i++) {
        nodes.add(RaftNode.builder(new Lengths(1), Codec.utf8())
            .transport(NettyTransport.builder(TestServers.CLUSTER, NodeId.of("n" + (i + 1)))
                .trustedNetwork()
                .listen(addresses[i])
                .build())
            .storage(MemoryLogStorage.create())
            .snapshots(MemorySnapshotStore.open(new MemorySnapshotDisk()))
            .attribute("quorate.clients", twin[i])
            .clients(Codec.int64())
            .config(Steady.CONFIG)
            .bootstrap(voters)
            .start());
      }
      Steady.settle(nodes.subList(nodes.size() - 3, nodes.size()));
    }
    Await.until(() -> nodes
        .get(1)
        .status()
        .configuration()
        .member(NodeId.of("n1"))
        .attributes()
        .containsValue(twin[0]));
  }

  @AfterEach
  void close() {
    Steady.close(nodes);
  }

  private static Run run(String servers, String... args) {
    return Run.of(TestServers.with(servers, args));
  }

  private void assertRemovedOnlyFromOwn(Run run) {
    assertThat(run.code()).as("%s", run).isZero();
    assertThat(nodes.get(0).status().configuration().members()).doesNotContain(N3);
    assertThat(nodes.get(3).status().configuration().members()).contains(N3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--group=0", "--all-groups"})
  void changesTheClusterAtTheGivenAddress(String scope) {
    assertRemovedOnlyFromOwn(run(own[1], "member", "remove", "n3", scope));
  }

  @Test
  void actsOnDisagreeingAddressesOnlyWithAnIdentity() {
    String both = twin[0] + "," + own[0];
    String identity =
        run(own[0], "status").out().replaceAll("(?s).*Identity of group 0: (\\w{32}).*", "$1");
    assertThat(run(own[1], "status", "--json").out())
        .contains("\"identities\":{\"0\":\"" + identity);

    Run status = run(both, "status");
    assertThat(status.code()).isOne();
    assertThat(status.out()).contains("different clusters", identity).doesNotContain("No problems");
    // An address that needs more than a second is not compared.
    Run refused = Await.value(() -> run(both, "snapshot", "n1"), run -> run.code() == 1);
    assertThat(refused.err()).contains("different clusters", identity);
    assertThat(run(both, "status", "--identity", "orders").code()).isEqualTo(2);

    assertRemovedOnlyFromOwn(run(both, "member", "remove", "n3", "--identity", identity));
  }

  @Test
  void namesAProxyWithoutItsServer() throws IOException {
    try (TcpProxy sidecar = TcpProxy.to(LoopbackPorts.reserve()).mayStayIdle()) {
      assertThat(run(sidecar.address(), "status").err())
          .contains(
              "a proxy accepts connections for a server that is down", "that the servers run");
    }
  }
}
