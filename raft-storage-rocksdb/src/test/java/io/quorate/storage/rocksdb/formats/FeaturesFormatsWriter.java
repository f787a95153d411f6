// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import static io.quorate.storage.rocksdb.formats.StoredFeatures.AFTER;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.BEFORE;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.IN_DATABASE;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.IN_MEMORY;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.node;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.start;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.GroupId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes the {@link StoredFeatures} for {@code .ci/freeze-release}. */
@Timeout(60)
class FeaturesFormatsWriter {
  private static final RaftConfig CONFIG = Steady.ALONE.toBuilder()
      .snapshots(SnapshotPolicy.builder()
          .everyEntries(40)
          .adaptive(false)
          .trailingEntries(0)
          .keep(1)
          .build())
      .build();

  @TempDir
  private Path directory;

  @ParameterizedTest
  @EnumSource
  void write(LogKind kind) throws IOException {
    try (RaftServer server = kind.server(directory).config(CONFIG).start()) {
      writeInMemory(server);
      writeDatabase(server);
    }
    try (LogStorage log = kind.log(directory)) {
      for (GroupId group : log.groups()) {
        assertThat(log.recover(group)).isPresent();
        log.writeWithFacts(
            List.of(new LogWrite(group, null, null, 0, List.of())),
            Map.of(group, StoredFeatures.FACTS));
      }
    }
    kind.archive(StoredFeatures.ARCHIVE).zip(directory);
  }

  private void writeInMemory(RaftServer server) throws IOException {
    Diary diary = new Diary();
    RaftNode<String, String> node = start(node(server, IN_MEMORY, diary));
    use(node, diary, BEFORE);
    long snapshot = node.snapshot().join().lastIncluded().index();
    use(node, diary, AFTER);
    assertThat(node.status().snapshotIndex()).isEqualTo(snapshot);
    Files.writeString(directory.resolve("diary-" + IN_MEMORY + ".txt"), text(node, diary));
  }

  private void writeDatabase(RaftServer server) throws IOException {
    DurableDiary diary = new DurableDiary(directory.resolve("database"));
    RaftNode<String, String> node = start(node(server, IN_DATABASE, diary));
    use(node, diary, BEFORE);
    long copied =
        node.backup(directory.resolve("database.backup")).join().last().index();
    Files.writeString(directory.resolve("diary-backup.txt"), text(node, diary));
    while (node.status().firstIndex() <= copied + 1) {
      node.propose("filler").join();
    }
    long light = node.status().snapshotIndex();
    use(node, diary, AFTER);
    assertThat(node.status().snapshotIndex()).isEqualTo(light).isGreaterThan(copied);
    assertThat(diary.copies()).as("copies, of which the backup is one").isOne();
    Files.writeString(directory.resolve("diary-" + IN_DATABASE + ".txt"), text(node, diary));
  }

  /** Proposes a command with a key, and lets an empty entry fire a timer. */
  private static void use(RaftNode<String, String> node, Diary diary, String key) {
    // The keys are refused until the leader has switched them on.
    Await.until(
        node,
        () -> node.proposeOnce(key, key).handle((done, failure) -> done != null).join());
    node.propose(Diary.ALARM).join();
    assertThat(node.readWhen(
                () -> Optional.of(diary.text).filter(text -> text.endsWith(Diary.RANG + "\n")),
                Await.LIMIT)
            .join())
        .isPresent();
  }
}
