// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.backup.output.BackupWriter;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.runtime.start.BackupRestore;
import io.quorate.session.SessionTable;
import io.quorate.spi.StoredSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The beginning of a new cluster with a backup. BackupTest starts such clusters. */
class RestorationTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final GroupId GROUP = new GroupId(7);
  private static final Map<NodeId, String> SEEDS = Map.of(B, "b:1", C, "c:1");
  private static final long TIME = 1_700_000_000_000L;

  @TempDir
  private Path directory = Path.of("");

  private Path file = Path.of("");

  @BeforeEach
  void writeBackup() throws IOException {
    file = directory.resolve("backup");
    write(file, GROUP);
  }

  private static void write(Path file, GroupId group) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StoredSessions.write(new SessionTable().capture(), /* isLight= */ false, out);
    out.write(Bytes.utf8("the state").toByteArray());
    Bytes content = Bytes.wrap(out.toByteArray());
    CRC32C crc = new CRC32C();
    content.update(crc);
    TreeMap<NodeId, Member> details = new TreeMap<>(Map.of(C, new Member("old:1", 8, 5)));
    ClusterConfiguration old =
        ClusterConfiguration.ofVoters(List.of(A, C)).withDetails(details).withVersion(3);
    SnapshotMetadata metadata = new SnapshotMetadata(new EntryId(17, 3), old, 0).at(TIME);
    StoredSnapshot snapshot = new StoredSnapshot(metadata, content.size(), (int) crc.getValue());
    BackupWriter.write(file, Backup.of(group, snapshot), offset -> content);
  }

  @Test
  @DisplayName("the first seed votes alone, and the others return as after the loss of their disks")
  void newCluster() throws IOException {
    MemoryLogStorage storage = MemoryLogStorage.create();
    MemorySnapshotStore snapshots = MemorySnapshotStore.create();
    Recovery.restore(file, storage, snapshots, B, SEEDS);

    RecoveredLog log = storage.recover(GROUP).orElseThrow();
    ClusterConfiguration configuration = log.configuration();
    assertThat(configuration.voters()).containsExactly(B);
    assertThat(configuration.member(B).diskId()).isEqualTo(log.hardState().diskId());
    assertThat(configuration.learners()).containsExactly(C);
    assertThat(configuration.member(C)).isEqualTo(new Member("c:1", Member.RETURNING, 5));
    assertThat(configuration.version()).isEqualTo(3);
    assertThat(configuration.cluster()).isEqualTo(log.hardState().cluster());
    assertThat(log.lastIndex()).as("beyond the old cluster's").isBetween(1L << 50, 1L << 53);
    assertThat(log.hardState().entryTime()).isEqualTo(TIME);
    assertThat(snapshots.list(GROUP).get(0).metadata()).isEqualTo(log.base().at(TIME));

    MemoryLogStorage second = MemoryLogStorage.create();
    Recovery.restore(file, second, MemorySnapshotStore.create(), B, SEEDS);
    assertThat(second.recover(GROUP).orElseThrow().hardState().cluster())
        .isNotIn(ClusterNumber.UNKNOWN, configuration.cluster());
  }

  @Test
  @DisplayName("a wrong clock neither reuses the next indexes nor makes them inexact in JSON")
  void wrongClocks() throws IOException {
    for (long millis : new long[] {0, Long.MAX_VALUE / 2}) {
      MemoryLogStorage log = MemoryLogStorage.create();
      try (BackupReader reader = BackupReader.open(file)) {
        new BackupRestore(log, MemorySnapshotStore.create(), B, SEEDS, new Random(1))
            .run(reader, millis, /* keepsIndex= */ false);
      }
      assertThat(log.recover(GROUP).orElseThrow().lastIndex()).isBetween(1L << 40, 3L << 51);
    }
  }

  @Test
  @DisplayName("only the first seed gets the backup, so that there are never two clusters")
  void otherServers() {
    Path data = directory.resolve("data");
    assertThatThrownBy(() -> Recovery.restore(file, data, C, SEEDS))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("restore the backup only on b")
        .hasMessageContaining("Start c with an empty directory");
    assertThatThrownBy(() -> Recovery.restore(file, data, A, SEEDS))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("a is not among the seeds");
    assertThat(data).doesNotExist();
  }

  @Test
  @DisplayName("a backup replaces no data, but a directory can get the backups of several groups")
  void existingData() throws IOException {
    Path data = directory.resolve("data");
    Recovery.restore(file, data, B, SEEDS);
    assertThatThrownBy(() -> Recovery.restore(file, data, B, SEEDS))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("there are data of g7 already");

    Path other = directory.resolve("other");
    write(other, GroupId.FIRST);
    assertThat(Recovery.restore(other, data, B, SEEDS).group()).isEqualTo(GroupId.FIRST);
  }

  @Test
  @DisplayName("after an attempt with a damaged backup, a good one can be restored")
  void damaged() throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 1] ^= 4;
    Path damaged = Files.write(directory.resolve("damaged"), bytes);
    Path data = directory.resolve("data");
    assertThatThrownBy(() -> Recovery.restore(damaged, data, B, SEEDS))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("its content is damaged");
    assertThat(Recovery.restore(file, data, B, SEEDS).last()).isEqualTo(new EntryId(17, 3));
  }
}
