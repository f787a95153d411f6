// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.cli.Quorate;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plays "Backup and restore" of {@code docs/operate/backup.md}. */
@Timeout(120)
@SuppressWarnings("NullAway") // The maps contain all servers.
@Tag("slow")
class BackupTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");

  /** A leader gives up a change if the new voters are silent for two of its election timeouts. */
  private static final RaftConfig LONG_ELECTION_TIMEOUT = RaftConfig.builder()
      .electionTimeout(Duration.ofSeconds(20))
      .heartbeatInterval(Duration.ofMillis(100))
      .build();

  private final Map<NodeId, String> servers = new TreeMap<>();
  private final Map<NodeId, Counter> counters = new HashMap<>();
  private final Map<NodeId, RaftNode<Long, Long>> nodes = new HashMap<>();

  BackupTest() {
    for (NodeId id : List.of(N1, N2, N3)) {
      servers.put(id, LoopbackPorts.reserveAddress());
    }
  }

  @AfterEach
  void close() {
    nodes.values().forEach(RaftNode::close);
  }

  @Test
  void aBackupBringsALostClusterBack(@TempDir Path before, @TempDir Path after)
      throws IOException, InterruptedException {
    for (NodeId id : servers.keySet()) {
      start(id, before, RaftConfig.DEFAULT);
    }
    awaitReady();
    node(N1).propose(5L).join();
    node(N3).read(counter(N3)::value).join();
    node(N3).close();
    Folders.copy(before.resolve("n3"), after.resolve("n3"));
    start(N3, before, RaftConfig.DEFAULT);
    node(N1).propose(1L).join();
    nodes.values().forEach(RaftNode::close); // All servers and their disks are lost now.

    String copy = after.resolve("n3").toString();
    assertThat(Quorate.run("force-configuration", "n3", "--data", copy, "--yes"))
        .isZero();
    for (NodeId id : servers.keySet()) {
      start(id, after, id.equals(N3) ? LONG_ELECTION_TIMEOUT : RaftConfig.DEFAULT);
    }
    node(N3).campaign(); // It need not wait for its long election timeout.
    node(N3)
        .change(c -> c.addVoter(N1, servers.get(N1)).addVoter(N2, servers.get(N2)))
        .join();
    node(N3).close();
    assertThat(node(N1).propose(2L).join().result()).isEqualTo(7);
    assertThat(node(N2).read(counter(N2)::value).join()).isEqualTo(7);
  }

  private void awaitReady() {
    Await.until(
        nodes.values(),
        () -> nodes.values().stream().allMatch(node -> node.health().ready()));
  }

  private void start(NodeId id, Path data, RaftConfig config) throws IOException {
    Counter counter = new Counter();
    counters.put(id, counter);
    nodes.put(
        id,
        RaftNode.builder(counter, Codec.int64())
            .transport(
                NettyTransport.builder("counter", id).listen(servers.get(id)).build())
            .dataDirectory(data.resolve(id.value()))
            .config(config)
            .seeds(servers)
            .start());
  }

  private RaftNode<Long, Long> node(NodeId id) {
    return nodes.get(id);
  }

  private Counter counter(NodeId id) {
    return counters.get(id);
  }
}
