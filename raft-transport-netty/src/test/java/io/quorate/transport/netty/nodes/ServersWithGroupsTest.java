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
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole servers with many groups, which learn the secrets of all their clusters. */
@Timeout(120)
@Tag("slow")
class ServersWithGroupsTest {
  private static final int GROUPS = 20;
  private static final NodeId D = NodeId.of("d");
  private static final List<NodeId> VOTERS =
      List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));
  private static final RaftConfig CONFIG =
      RaftConfig.builder().electionTimeout(Duration.ofMillis(500)).build();

  private final Recorder recorder = new Recorder();
  private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
  private final Map<NodeId, MemoryDisk> disks = new TreeMap<>();
  private final Map<NodeId, RaftServer> servers = new TreeMap<>();
  private final Map<NodeId, List<RaftNode<String, Integer>>> nodes = new TreeMap<>();

  ServersWithGroupsTest() throws IOException {
    for (NodeId id : VOTERS) {
      addresses.put(id, FreePorts.next());
      disks.put(id, new MemoryDisk());
    }
  }

  @AfterEach
  void close() {
    servers.values().forEach(RaftServer::close);
  }

  @Test
  @DisplayName("all groups work after the start, after a restart, and on an additional server")
  void works() throws Exception {
    for (NodeId id : VOTERS) {
      start(id);
      for (int group = 0; group < GROUPS; group++) {
        nodes(id).add(node(id, group).bootstrap(VOTERS).start());
      }
    }
    writeToAll();

    NodeId restarted = VOTERS.get(0);
    requireNonNull(servers.get(restarted)).close();
    start(restarted);
    for (int group = 0; group < GROUPS; group++) {
      nodes(restarted).add(node(restarted, group).restart().start());
    }
    writeToAll();

    NodeAddress addressOfD = FreePorts.next();
    addresses.put(D, addressOfD);
    disks.put(D, new MemoryDisk());
    start(D);
    for (int group = 0; group < 3; group++) {
      RaftNode<String, Integer> joining = node(D, group).join().start();
      addVoter(group, addressOfD);
      Await.until(joining, () -> joining.status().configuration().isVoter(D));
    }
    assertThat(recorder.otherEvents()).noneMatch(event -> event.startsWith("refused"));
  }

  private void start(NodeId id) throws IOException {
    nodes.put(id, new ArrayList<>());
    servers.put(
        id,
        RaftServer.builder()
            .transport(NettyTransport.builder("cluster", id)
                .listen(requireNonNull(addresses.get(id)))
                .peers(addresses)
                .listener(recorder)
                .build())
            .storage(MemoryLogStorage.open(requireNonNull(disks.get(id))))
            .snapshots(MemorySnapshotStore.create())
            .config(CONFIG)
            .start());
  }

  private RaftNode.Builder<String, Integer> node(NodeId id, int group) {
    return requireNonNull(servers.get(id))
        .node(group, entry -> entry.command().length(), Codec.utf8());
  }

  private List<RaftNode<String, Integer>> nodes(NodeId id) {
    return requireNonNull(nodes.get(id));
  }

  private void writeToAll() throws Exception {
    for (int group = 0; group < GROUPS; group++) {
      nodes(VOTERS.get(1)).get(group).propose("command", Await.LIMIT).get();
    }
  }

  private void addVoter(int group, NodeAddress address) throws InterruptedException {
    while (true) {
      try {
        nodes(VOTERS.get(1))
            .get(group)
            .change(change -> change.addVoter(D, address.toString()))
            .get();
        return;
      } catch (ExecutionException e) {
        // A pause of the machine can make the new voters miss their turn.
        assertThat(e).hasMessageContaining("which do not answer");
      }
    }
  }
}
