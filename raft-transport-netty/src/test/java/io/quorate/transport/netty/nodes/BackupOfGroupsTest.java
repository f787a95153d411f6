// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.Recovery;
import io.quorate.SnapshotFailedException;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups of servers with several state machines. */
@Timeout(120)
@Tag("slow")
class BackupOfGroupsTest {
  private static final class Sum implements StateMachine<Long, Long> {
    private long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      return sum += entry.command();
    }

    @Override
    public Capture snapshot() {
      long captured = sum;
      return out -> out.write(Codec.int64().encode(captured).toByteArray());
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = Codec.int64().decode(Bytes.wrap(in.readAllBytes()));
    }
  }

  private final Map<NodeId, String> seeds = new TreeMap<>();
  private final List<RaftServer> servers = new ArrayList<>();

  @TempDir
  private Path directory = Path.of("");

  @BeforeEach
  void chooseAddresses() {
    for (String name : List.of("a", "b", "c")) {
      seeds.put(NodeId.of(name), FreePorts.next().toString());
    }
  }

  @AfterEach
  void close() {
    servers.forEach(RaftServer::close);
    servers.clear();
  }

  /** Starts the servers. Returns a node of each group, all on the last server. */
  private Map<Long, RaftNode<Long, Long>> start(String data) throws IOException {
    Map<Long, RaftNode<Long, Long>> nodes = new TreeMap<>();
    for (NodeId id : seeds.keySet()) {
      RaftServer server = RaftServer.builder()
          .transport(NettyTransport.builder("groups", id)
              .listen(requireNonNull(seeds.get(id)))
              .build())
          .dataDirectory(directory.resolve(data).resolve(id.value()))
          .config(RaftConfig.builder()
              .electionTimeout(Duration.ofMillis(500))
              .requestTimeout(Duration.ofSeconds(30))
              .build())
          .seeds(seeds)
          .start();
      servers.add(server);
      for (long group = 1; group <= 2; group++) {
        nodes.put(group, server.node(group, new Sum(), Codec.int64()).start());
      }
      nodes.put(3L, server.node(3, Entry::command, Codec.int64()).start());
    }
    return nodes;
  }

  private RaftNode<Long, Long> node(Map<Long, RaftNode<Long, Long>> nodes, long group) {
    return requireNonNull(nodes.get(group));
  }

  @Test
  @DisplayName("each group has its own backup, and all of them can begin the same new cluster")
  void restoresAll() throws IOException {
    Map<Long, RaftNode<Long, Long>> old = start("old");
    for (long group = 1; group <= 2; group++) {
      node(old, group).propose(10 * group).join();
      node(old, group).backup(directory.resolve("backup" + group)).join();
    }
    assertThatThrownBy(() -> node(old, 3).backup(directory.resolve("backup3")).join())
        .hasCauseInstanceOf(SnapshotFailedException.class)
        .hasMessageContaining("the state machine does not implement snapshot()");
    close();

    for (long group = 1; group <= 2; group++) {
      Recovery.restore(
          directory.resolve("backup" + group), directory.resolve("new/a"), NodeId.of("a"), seeds);
    }
    Map<Long, RaftNode<Long, Long>> restored = start("new");
    assertThat(node(restored, 1).propose(1L).join().result()).isEqualTo(11);
    assertThat(node(restored, 2).propose(1L).join().result()).isEqualTo(21);
    assertThat(node(restored, 3).propose(1L).join().result()).isEqualTo(1);
  }
}
