// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two state machines of different types on servers with one port and one directory each. */
@Timeout(60)
@Tag("slow")
class TwoStateMachinesTest {
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(500))
      .requestTimeout(Await.LIMIT)
      .build();

  /** Adds numbers, and returns the sum. */
  private static final class Counter implements StateMachine<Long, Long> {
    private long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      sum += entry.command();
      return sum;
    }
  }

  /** Stores commands of the form {@code key=value}, and returns the number of keys. */
  private static final class KeyValues implements StateMachine<String, Integer> {
    private final Map<String, String> values = new HashMap<>();

    @Override
    public Integer apply(Entry<String> entry) {
      String[] words = entry.command().split("=", 2);
      values.put(words[0], words[1]);
      return values.size();
    }
  }

  @TempDir
  private Path directory;

  private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
  private final List<RaftServer> servers = new ArrayList<>();

  TwoStateMachinesTest() throws IOException {
    for (String name : List.of("a", "b", "c")) {
      addresses.put(NodeId.of(name), FreePorts.next());
    }
  }

  @AfterEach
  void close() {
    servers.forEach(RaftServer::close);
    servers.clear();
  }

  private void startServers() throws IOException {
    for (NodeId id : addresses.keySet()) {
      servers.add(RaftServer.builder()
          .transport(NettyTransport.builder("cluster", id)
              .listen(requireNonNull(addresses.get(id)))
              .peers(addresses)
              .build())
          .dataDirectory(directory.resolve(id.value()))
          .config(CONFIG)
          .start());
    }
  }

  @Test
  @DisplayName("a counter and a map share three servers, also after a restart")
  void shareServers() throws Exception {
    startServers();
    List<RaftNode<Long, Long>> counters = new ArrayList<>();
    List<RaftNode<String, Integer>> maps = new ArrayList<>();
    for (RaftServer server : servers) {
      counters.add(server
          .node(1, new Counter(), Codec.int64())
          .bootstrap(addresses.keySet())
          .start());
      maps.add(server
          .node(2, new KeyValues(), Codec.utf8())
          .bootstrap(addresses.keySet())
          .start());
    }
    assertThat(propose(counters, 5L)).isEqualTo(5);
    assertThat(propose(maps, "colour=blue")).isEqualTo(1);
    try (Stream<Path> directories = Files.list(directory)) {
      assertThat(directories).hasSize(3);
    }

    close();
    counters.clear();
    maps.clear();
    startServers();
    for (RaftServer server : servers) {
      counters.add(server.node(1, new Counter(), Codec.int64()).restart().start());
      maps.add(server.node(2, new KeyValues(), Codec.utf8()).restart().start());
    }
    assertThat(propose(counters, 6L)).isEqualTo(11);
    assertThat(propose(maps, "shape=round")).isEqualTo(2);
  }

  private static <C, R> R propose(List<RaftNode<C, R>> nodes, C command) throws Exception {
    return nodes.get(0).propose(command).get().result();
  }
}
