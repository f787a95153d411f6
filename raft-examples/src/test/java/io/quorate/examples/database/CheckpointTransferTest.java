// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB's checkpoints travel over real sockets, and the sender stores no copy of them. */
@Tag("slow")
class CheckpointTransferTest {
  private static final int KEYS = 24;
  private static final int VALUE_BYTES = 200_000;
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final String address = LoopbackPorts.reserveAddress();
  private final Map<NodeId, String> seeds = Map.of(N1, address);
  private final List<RaftNode<?, ?>> nodes = new ArrayList<>();

  @TempDir
  Path home;

  @AfterEach
  void close() {
    Steady.close(nodes);
  }

  private static RaftNode.Builder<List<Change>, String> builder(
      RocksStore store, NodeId id, String listen) {
    return RaftNode.builder(store, Change.CODEC)
        .transport(
            NettyTransport.builder("store", id).trustedNetwork().listen(listen).build())
        .clients(Codec.utf8())
        .config(Steady.CONFIG.toBuilder()
            .snapshots(
                SnapshotPolicy.builder().everyEntries(10).trailingEntries(0).build())
            .build());
  }

  private RaftNode<List<Change>, String> lead(RaftNode.Builder<List<Change>, String> builder)
      throws IOException {
    var node = builder.seeds(seeds).start();
    nodes.add(node);
    Steady.settle(List.of(node));
    return node;
  }

  private static String value(int key) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(key).nextBytes(value);
    return Base64.getEncoder().encodeToString(value);
  }

  private static void assertHasValues(RaftNode<?, ?> node, RocksStore store) {
    for (int key = 0; key < KEYS; key++) {
      String name = "key" + key;
      assertThat(node.read(() -> store.get(name)).join()).isEqualTo(value(key));
    }
  }

  private long snapshotBytes() {
    return StoreFiles.filesIn(home.resolve("n1/snapshots"), "").stream()
        .mapToLong(File::length)
        .sum();
  }

  private boolean hasCheckpoint() {
    return StoreFiles.filesIn(home.resolve("state1"), "").stream()
        .anyMatch(file -> file.getName().startsWith("scratch-"));
  }

  @Test
  @DisplayName("a follower and a backup get the state, and only snapshot() writes a copy")
  @Tag("thorough")
  void catchUpAndBackup() throws Exception {
    var leader = lead(builder(new RocksStore(home.resolve("state1")), N1, address)
        .dataDirectory(home.resolve("n1")));
    for (int key = 0; key < KEYS; key++) {
      leader.propose(List.of(Change.put("key" + key, value(key)))).join();
    }
    Await.until(leader, () -> leader.status().firstIndex() > 2);

    RocksStore second = new RocksStore(home.resolve("state2"));
    String secondAddress = LoopbackPorts.reserveAddress();
    var follower = builder(second, N2, secondAddress)
        .dataDirectory(home.resolve("n2"))
        .seeds(seeds)
        .start();
    nodes.add(follower);
    leader.change(change -> change.addVoter(N2, secondAddress)).join();
    assertHasValues(follower, second);
    Await.until(leader, () -> !hasCheckpoint());
    assertThat(snapshotBytes()).isLessThan(VALUE_BYTES);

    try (var client = RaftClient.builder("store", Change.CODEC, Codec.utf8())
        .servers(List.of(address))
        .timeout(Await.LIMIT)
        .build()) {
      client.backup(home.resolve("backup"), N1).join();
    }
    assertThat(snapshotBytes()).isLessThan(VALUE_BYTES);
    leader.snapshot().join();
    assertThat(snapshotBytes()).isGreaterThan(KEYS * VALUE_BYTES);
    close();
    nodes.clear();
    assertThat(hasCheckpoint()).isFalse();

    Recovery.restore(home.resolve("backup"), home.resolve("restored"), N1, seeds);
    RocksStore third = new RocksStore(home.resolve("state3"));
    assertHasValues(
        lead(builder(third, N1, address).dataDirectory(home.resolve("restored"))), third);
  }

  @Test
  @DisplayName("a snapshot store of the application gets a copy")
  void storeOfApplication() throws Exception {
    MemorySnapshotStore snapshots = MemorySnapshotStore.create();
    var node = lead(builder(new RocksStore(home.resolve("state1")), N1, address)
        .storage(MemoryLogStorage.create())
        .snapshots(snapshots));
    node.propose(List.of(Change.put("key", value(0)))).join();
    node.backup(home.resolve("backup")).join();
    assertThat(snapshots.list(GroupId.FIRST)).anyMatch(stored -> stored.size() > VALUE_BYTES);
  }
}
