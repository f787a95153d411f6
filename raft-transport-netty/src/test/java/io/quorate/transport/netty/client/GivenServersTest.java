// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Codec;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Patient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two clusters of one server each, which run different sets of groups. */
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
        .transport(Patient.transport("cluster", A).listen(address).build())
        .storage(MemoryLogStorage.create())
        .config(Steady.ALONE)
        .start();
    servers.add(server);
    for (long group : groups) {
      var node = server
          .node(group, new CounterCluster.Counter(), Codec.int64())
          .clients(Codec.int64())
          .bootstrap(Map.of(A, address))
          .start();
      node.propose(1L).join();
    }
    return address;
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5})
  void disagreeAlsoIfOnlyOneRunsTheChosenGroup(long chosen) throws IOException {
    try (var tool = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(List.of(start(0, 2, 5), start(1, 2)))
        .group(chosen)
        .keepIdentity()
        .build()) {
      // An address that needs more than a second is not compared.
      Await.until(() -> tool.compareGivenServers().join().disagreement(new GroupId(2)) != null);
    }
  }
}
