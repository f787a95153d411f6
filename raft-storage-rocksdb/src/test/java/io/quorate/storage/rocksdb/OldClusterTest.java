// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static io.quorate.storage.rocksdb.OldServers.SUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters that continue with the logs and snapshots of preview 1. */
@Tag("slow")
@Timeout(120)
class OldClusterTest {
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(200))
      .requestTimeout(Duration.ofSeconds(60))
      .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
      .build();

  @TempDir
  private Path data;

  private final List<RaftNode<Long, Long>> nodes = new ArrayList<>();
  private MemoryNetwork network = new MemoryNetwork();

  @AfterEach
  void stop() {
    nodes.forEach(RaftNode::close);
    nodes.clear();
    network = new MemoryNetwork();
  }

  private RaftNode.Builder<Long, Long> builder(NodeId id, Sum sum) {
    return RaftNode.builder(sum, Codec.int64()).config(CONFIG).transport(network.transport(id));
  }

  private List<NodeId> start(String members, Supplier<Sum> sums) throws IOException {
    List<NodeId> ids = Stream.of(members.split(" ")).map(NodeId::of).toList();
    for (NodeId id : ids) {
      Path directory = data.resolve(id.value());
      nodes.add(builder(id, sums.get())
          .storage(RocksDbLogStorage.open(directory, new LogOwner("counter", id)))
          .snapshots(FileSnapshotStore.open(directory.resolve("snapshots")))
          .restart()
          .start());
    }
    return ids;
  }

  private void allHave(long sum) {
    for (RaftNode<Long, Long> node : nodes) {
      assertThat(node.propose(0L).join().result()).as("sum on %s", node.id()).isEqualTo(sum);
    }
  }

  @Test
  void theFilesAreThoseThatTheReleaseWrote() throws Exception {
    try (InputStream archive = OldServers.archive()) {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(archive.readAllBytes());
      assertThat(HexFormat.of().formatHex(hash))
          .isEqualTo("4c66b7eceab7b95a5a9e03aa5b721c7385af237a1e7e6ce05bc55ad447a3e69c");
    }
  }

  @ParameterizedTest
  @CsvSource({"plain, n1 n2 n3", "failed, n1 n2 n3", "replaced, n2 n3 n4", "killed, n2 n3 n4"})
  void continuesTakesSnapshotsAndRestarts(String cluster, String members) throws IOException {
    OldServers.unpack(cluster, data);

    List<NodeId> voters = start(members, Sum::new);
    allHave(SUM);
    for (RaftNode<Long, Long> node : nodes) {
      Await.until(nodes, () -> node.status().configuration().cluster().isKnown());
      assertThat(node.status().configuration().voters()).isEqualTo(voters);
      assertThat(node.status().lostDisk()).isFalse();
      node.propose(10L).join();
      node.snapshot().join();
    }
    nodes.get(0).propose(1L).join();
    stop();

    start(members, Sum::new);
    allHave(SUM + 31);
  }

  @Test
  void sendsAConvertedSnapshotToANewServerWithADataDirectory() throws IOException {
    OldServers.unpack("killed", data);
    start("n2 n3 n4", Sum::new);
    allHave(SUM);
    NodeId n5 = NodeId.of("n5");

    nodes.add(builder(n5, new Sum()).dataDirectory(data.resolve("n5")).join().start());
    nodes.get(0).change(c -> c.addVoter(n5)).join();

    allHave(SUM);
    assertThat(nodes.get(3).status().snapshotIndex()).isPositive();
  }

  @Test
  void movesIntoADataDirectoryThroughABackup() throws IOException {
    OldServers.unpack("replaced", data);
    start("n2 n3 n4", Sum::new);
    allHave(SUM);
    nodes.get(0).backup(data.resolve("backup")).join();
    stop();
    NodeId n2 = NodeId.of("n2");

    Recovery.restore(data.resolve("backup"), data.resolve("new"), n2, Map.of(n2, "n2"));

    nodes.add(
        builder(n2, new Sum()).dataDirectory(data.resolve("new")).restart().start());
    allHave(SUM);
  }

  @Test
  void stopsInsteadOfDroppingCommandsThatTheOldReleaseHasApplied() throws IOException {
    OldServers.unpack("plain", data);

    start("n1 n2 n3", () -> new Sum(number -> number == 1));

    Await.until(nodes, () -> nodes.stream().anyMatch(node -> node.status().stopReason() != null));
    assertThat(nodes)
        .anySatisfy(node -> assertThat(node.status().stopReason()).contains("was applied before"));
    stop();
    start("n1 n2 n3", Sum::new);
    allHave(SUM);
  }

  @Test
  void saysThatTheSnapshotStoreIsMissing() throws IOException {
    OldServers.unpack("killed/n2", data);

    assertThatThrownBy(() -> builder(NodeId.of("n2"), new Sum())
            .storage(RocksDbLogStorage.open(data))
            .restart()
            .start())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("call snapshots(…)")
        .hasMessageNotContaining("empty disk");
  }
}
