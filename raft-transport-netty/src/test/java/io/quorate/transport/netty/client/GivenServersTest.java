// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.OverviewPage;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lists of groups of clusters that have one server each. */
@Tag("slow")
class GivenServersTest {
  private static final NodeId A = NodeId.of("a");

  private final List<RaftServer> servers = new ArrayList<>();

  @AfterEach
  void close() {
    servers.forEach(RaftServer::close);
  }

  private String start(long... groups) throws IOException {
    String address = FreePorts.next().toString();
    RaftServer server = RaftServer.builder()
        .transport(Untimed.transport("cluster", A).listen(address).build())
        .storage(MemoryLogStorage.create())
        .config(Steady.ALONE)
        .start();
    servers.add(server);
    List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    for (long group : groups) {
      var node = server
          .node(group, new CounterCluster.Counter(), Codec.int64())
          .clients(Codec.int64())
          .attribute("ballast", "x".repeat(900))
          .bootstrap(Map.of(A, address))
          .start();
      nodes.add(node);
    }
    nodes.forEach(node -> node.propose(1L).join());
    return address;
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5})
  void disagreeAlsoIfOnlyOneRunsTheChosenGroup(long chosen) throws IOException {
    try (var tool = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(List.of(start(0, 2, 5), start(1, 2)))
        .group(chosen)
        .build()) {
      // An address that needs more than a second is not compared.
      Await.until(() ->
          ToolClient.of(tool).compareGivenServers().join().disagreement(new GroupId(2)) != null);
    }
  }

  @Test
  void pagesForARelayAreSmall() throws IOException {
    NodeAddress address = NodeAddress.of(start(LongStream.range(0, 100).toArray()));
    var request = new ClientRequest(GroupId.FIRST, 10_000, new ClientRequest.ListGroupsOf(A, 100));
    try (OneServerClient client = new OneServerClient(Untimed.settings("cluster"), address)) {
      Await.until(() -> {
        var response = ClientResponse.fromBytes(
            client.request(request.content(), Await.LIMIT).join());
        assertThat(response.content().size()).isLessThan(72 << 10);
        return OverviewPage.fromBytes(response.content()).next() != null;
      });
    }
  }
}
