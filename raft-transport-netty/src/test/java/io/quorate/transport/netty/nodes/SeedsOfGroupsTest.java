// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers with several groups that know only their seeds. */
@Tag("slow")
class SeedsOfGroupsTest {
  private static final int GROUPS = 5;
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(500))
      .requestTimeout(LONG)
      .build();

  private final Map<NodeId, String> seeds = new TreeMap<>(Map.of(
      NodeId.of("a"), FreePorts.next().toString(),
      NodeId.of("b"), FreePorts.next().toString(),
      NodeId.of("c"), FreePorts.next().toString()));
  private final Map<NodeId, RaftServer> servers = new TreeMap<>();

  @AfterEach
  void close() {
    servers.values().forEach(RaftServer::close);
  }

  private void start(NodeId id) throws IOException {
    NettyTransport transport = NettyTransport.builder("cluster", id)
        .listen(requireNonNull(seeds.get(id)))
        .build();
    servers.put(
        id,
        RaftServer.builder()
            .transport(transport)
            .storage(MemoryLogStorage.open(new MemoryDisk()))
            .config(CONFIG)
            .seeds(seeds)
            .start());
  }

  private RaftNode<String, Integer> group(NodeId id, long group) throws IOException {
    return requireNonNull(servers.get(id))
        .<String, Integer>node(group, entry -> entry.command().length(), Codec.utf8())
        .start();
  }

  @Test
  @DisplayName("each group forms by itself, and a server with a new disk returns to all of them")
  void groups() throws Exception {
    for (NodeId id : seeds.keySet()) {
      start(id);
    }
    for (long group = 1; group <= GROUPS; group++) {
      // Most groups begin when the servers know the secrets of others already.
      RaftNode<String, Integer> last = null;
      for (NodeId id : seeds.keySet()) {
        last = group(id, group);
      }
      assertThat(requireNonNull(last)
              .propose("x")
              .get(LONG.toSeconds(), TimeUnit.SECONDS)
              .result())
          .isEqualTo(1);
    }
    NodeId lost = NodeId.of("b");
    requireNonNull(servers.remove(lost)).close();
    start(lost);
    List<RaftNode<String, Integer>> returned = new ArrayList<>();
    for (long group = 1; group <= GROUPS; group++) {
      returned.add(group(lost, group));
    }
    Await.until(returned, () -> returned.stream().allMatch(SeedsOfGroupsTest::votes));
  }

  private static boolean votes(RaftNode<String, Integer> node) {
    return node.status().configuration().isVoter(node.id())
        && !node.status().lostDisk()
        && node.status().lastApplied() > 0;
  }
}
