// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.examples.torture.SmallDisk;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader with a real database has less free space than its state takes. */
@Tag("slow")
class FullLeaderTest {
  private static final NodeId LEADER = NodeId.of("leader");
  private static final NodeId LEARNER = NodeId.of("learner");
  private static final int MIB = 1 << 20;

  private final MemoryNetwork network = new MemoryNetwork();

  @TempDir
  Path home;

  @Test
  @DisplayName("it brings a follower up to date")
  void sendsWithoutRoom() throws Exception {
    Optional<SmallDisk> disk = SmallDisk.mount(home.resolve(LEADER.value()), 420 * MIB);
    assumeTrue(disk.isPresent(), "only root can mount a small disk");
    SmallDisk mounted = disk.get();
    try (mounted) {
      fillDatabase();
      // RocksDB moves its WAL into tables when it opens, so the checkpoint writes little.
      try (var leader = start(LEADER);
          var learner = start(LEARNER)) {
        Steady.settle(List.of(leader));
        long last = leader.status().lastIndex();
        network.cut(LEADER, LEARNER);
        leader.changeUnchecked(change -> change.addLearner(LEARNER)).join();
        Path filler = home.resolve(LEADER.value()).resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler)) {
          while (filler.toFile().getUsableSpace() > 12 * MIB) {
            out.write(new byte[MIB]);
          }
        }
        network.heal();

        Await.until(List.of(leader, learner), () -> learner.status().lastApplied() > last);
        assertThat(snapshotsOf(LEARNER)).anyMatch(file -> file.length() > 12 * MIB);
        assertThat(snapshotsOf(LEADER)).allMatch(file -> file.length() < MIB);
        assertThat(leader.status().stopReason()).isNull();
      }
    }
  }

  private void fillDatabase() throws IOException {
    try (var leader = start(LEADER)) {
      Steady.settle(List.of(leader));
      byte[] value = new byte[MIB / 8 * 3];
      for (int i = 0; i < 48 || leader.status().firstIndex() < 40; i++) {
        new Random(i).nextBytes(value);
        String text = i < 48 ? Base64.getEncoder().encodeToString(value) : "small";
        leader.propose(List.of(Change.put("key" + i, text))).join();
      }
    }
  }

  private List<File> snapshotsOf(NodeId id) {
    return StoreFiles.filesIn(home.resolve(id.value()).resolve("raft/snapshots"), ".snapshot");
  }

  private RaftNode<List<Change>, String> start(NodeId id) throws IOException {
    Path directory = home.resolve(id.value());
    return RaftNode.builder(new RocksStore(directory.resolve("state")), Change.CODEC)
        .transport(network.transport(id))
        .dataDirectory(directory.resolve("raft"))
        .seeds(Map.of(LEADER, "leader"))
        .config(Steady.CONFIG.toBuilder()
            .snapshots(
                SnapshotPolicy.builder().everyEntries(40).trailingEntries(0).build())
            .build())
        .start();
  }
}
