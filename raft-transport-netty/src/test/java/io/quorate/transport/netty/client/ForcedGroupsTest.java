// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.MembershipChangeException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers with several state machines that have lost their majority. */
@Timeout(120)
@Tag("slow")
class ForcedGroupsTest {
  private static final NodeId A = NodeId.of("a");

  private final Map<NodeId, String> seeds = new TreeMap<>();
  private final Map<NodeId, RaftServer> servers = new TreeMap<>();

  @TempDir
  private Path directory;

  /** Starts three servers. Returns the nodes of the groups 1 and 2 on server a. */
  private List<RaftNode<Long, Long>> start() throws IOException {
    for (String name : List.of("a", "b", "c")) {
      seeds.put(NodeId.of(name), FreePorts.next().toString());
    }
    Map<NodeId, List<RaftNode<Long, Long>>> nodes = new TreeMap<>();
    for (NodeId id : seeds.keySet()) {
      RaftServer server = RaftServer.builder()
          .transport(NettyTransport.builder("groups", id)
              .trustedNetwork()
              .listen(requireNonNull(seeds.get(id)))
              .build())
          .dataDirectory(directory.resolve(id.value()))
          .config(RaftConfig.builder().electionTimeout(Duration.ofMillis(300)).build())
          .seeds(seeds)
          .start();
      servers.put(id, server);
      nodes.put(id, List.of(startNode(server, 1), startNode(server, 2)));
    }
    return requireNonNull(nodes.get(A));
  }

  private static RaftNode<Long, Long> startNode(RaftServer server, long group) throws IOException {
    return server
        .node(group, Entry<Long>::command, Codec.int64())
        .clients(Codec.int64())
        .start();
  }

  @AfterEach
  void close() {
    servers.values().forEach(RaftServer::close);
  }

  @Test
  @DisplayName("each group goes on after a configuration was forced on it")
  void eachGroup() throws IOException {
    List<RaftNode<Long, Long>> nodes = start();
    for (RaftNode<Long, Long> node : nodes) {
      Await.until(node, () -> node.status().commitIndex() > 0);
      node.propose(1L).join();
    }
    servers.forEach((id, server) -> {
      if (!id.equals(A)) {
        server.close();
      }
    });
    for (long group = 1; group <= 2; group++) {
      force(group);
    }
    for (RaftNode<Long, Long> node : nodes) {
      assertThat(node.propose(2L).join().result()).isEqualTo(2);
      assertThat(node.status().configuration().voters()).containsExactly(A);
    }
  }

  /** Repeats the request until server a has noticed that there is no leader. */
  private void force(long group) {
    try (RaftClient<Long, Long> client = RaftClient.builder("groups", Codec.int64(), Codec.int64())
        .servers(seeds.values())
        .group(group)
        .build()) {
      while (true) {
        try {
          client.forceConfiguration(List.of(A)).join();
          return;
        } catch (CompletionException e) {
          assertThat(e)
              .hasCauseInstanceOf(MembershipChangeException.class)
              .hasMessageContaining("in a few seconds");
        }
      }
    }
  }
}
