// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.examples.torture.SmallDisk;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.message.Message;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A former leader with a real database has a full file system, and an entry that is lost. */
@Tag("slow")
class FullFollowerTest {
  private static final NodeId FULL = NodeId.of("full");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final int MIB = 1 << 20;

  private final MemoryNetwork network = new MemoryNetwork();
  private final Random random = new Random(1);
  private volatile boolean hasRefused;

  @TempDir
  Path home;

  @Test
  @DisplayName("it takes the leader's snapshot only when it also has room to unpack it")
  @Tag("thorough")
  void waitsForRoomToUnpack() throws Exception {
    Optional<SmallDisk> disk = SmallDisk.mount(home.resolve(FULL.value()), 420 * MIB);
    assumeTrue(disk.isPresent(), "only root can mount a small disk");
    SmallDisk mounted = disk.get();
    try (mounted;
        var full = start(FULL);
        var b = start(B);
        var c = start(C)) {
      var nodes = List.of(full, b, c);
      full.propose(List.of(Change.put("first", "yes"))).join();
      Path filler = fillUpTo(44 * MIB); // Enough for the snapshot of 24 MiB, but not twice.
      Await.until(nodes, () -> appendsLostEntry(full));
      Await.until(nodes, () -> full.status().diskFull());
      for (int i = 0; i < 48; i++) {
        b.propose(halfMebibyte("key" + i)).join();
      }
      long later = b.status().commitIndex();
      network.heal();

      Await.until(nodes, () -> hasRefused || !full.health().live());
      assertThat(full.status().stopReason()).isNull();
      assertThat(full.status().lastApplied()).isLessThan(later);

      try (FileChannel file = FileChannel.open(filler, StandardOpenOption.WRITE)) {
        file.truncate(file.size() - 40 * MIB);
      }
      Await.until(nodes, () -> full.status().lastApplied() >= later);
      assertThat(full.status().diskFull()).isTrue();

      Files.delete(filler);
      Await.until(nodes, () -> full.health().ready());
      assertThat(full.propose(List.of(Change.add("lost", 1))).join().result()).isEqualTo("1");
    }
  }

  /** Returns false if the node has not led for long enough. */
  private boolean appendsLostEntry(RaftNode<List<Change>, String> node) {
    network.heal();
    node.transferLeadership(FULL).exceptionally(failure -> null).join();
    node.read(() -> true).join(); // The first entry of the term must not pass for the lost one.
    network.cut(FULL, B);
    network.cut(FULL, C);
    long before = node.status().lastIndex();
    node.propose(halfMebibyte("lost"), Duration.ofSeconds(1))
        .exceptionally(failure -> null)
        .join();
    return node.status().lastIndex() > before;
  }

  private List<Change> halfMebibyte(String key) {
    byte[] value = new byte[MIB / 8 * 3];
    random.nextBytes(value);
    return List.of(Change.put(key, Base64.getEncoder().encodeToString(value)));
  }

  private Path fillUpTo(long freeBytes) throws IOException {
    Path filler = home.resolve(FULL.value()).resolve("filler");
    try (OutputStream out = Files.newOutputStream(filler)) {
      while (filler.toFile().getUsableSpace() > freeBytes) {
        out.write(new byte[MIB]);
      }
    }
    return filler;
  }

  private RaftNode<List<Change>, String> start(NodeId id) throws Exception {
    Path directory = home.resolve(id.value());
    return RaftNode.builder(new RocksStore(directory.resolve("state")), Change.CODEC)
        .transport(new WatchedTransport(network.transport(id)))
        .dataDirectory(directory.resolve("raft"))
        .seeds(Map.of(FULL, "full", B, "b", C, "c"))
        .config(RaftConfig.builder()
            .heartbeatInterval(Duration.ofMillis(30))
            .electionTimeout(Duration.ofMillis(200))
            .requestTimeout(Await.LIMIT)
            .build())
        .start();
  }

  /** Notes the refusal of a snapshot. */
  private final class WatchedTransport implements Transport {
    private final Transport transport;

    WatchedTransport(Transport transport) {
      this.transport = transport;
    }

    @Override
    public NodeId self() {
      return transport.self();
    }

    @Override
    public void start(Receiver receiver) throws IOException {
      transport.start(receiver);
    }

    @Override
    public void send(List<Message> messages) {
      for (Message message : messages) {
        if (message instanceof SnapshotChunkResponse response && response.received() < 0) {
          hasRefused = true;
        }
      }
      transport.send(messages);
    }

    @Override
    public void update(GroupId group, ClusterView view) {
      transport.update(group, view);
    }

    @Override
    public void close() {
      transport.close();
    }
  }
}
