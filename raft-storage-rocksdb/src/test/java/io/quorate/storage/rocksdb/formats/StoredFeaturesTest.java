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
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.CommandFailedException;
import io.quorate.NodeStoppedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.Recovery;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code continues with each release's {@link StoredFeatures} and {@link StoredFailures}. */
@Timeout(60)
@Tag("slow")
class StoredFeaturesTest {
  @TempDir
  private Path data;

  /** Whether the database has kept the results of all keys by a snapshot at its close. */
  private boolean hasLastSnapshot;

  static List<Arguments> archives() throws IOException {
    return archivesNamed(StoredFeatures.ARCHIVE);
  }

  static List<Arguments> failures() throws IOException {
    return archivesNamed(StoredFailures.ARCHIVE);
  }

  private static List<Arguments> archivesNamed(String name) throws IOException {
    List<Arguments> archives = new ArrayList<>();
    for (LogKind kind : LogKind.values()) {
      for (Path archive : kind.archive(name).files()) {
        archives.add(arguments(kind, archive));
      }
    }
    return archives;
  }

  static List<Path> withBackup() throws IOException {
    return LogKind.FILES.archive(StoredFeatures.ARCHIVE).files();
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("timers, keys, a database with a light snapshot, and stored facts continue")
  void continues(LogKind kind, Path archive) throws IOException {
    Frozen.unzip(archive, data);
    hasLastSnapshot = !archive.getParent().endsWith("preview-3");
    try (RaftServer server = kind.server(data).start()) {
      Diary diary = new Diary();
      assertContinues(start(node(server, IN_MEMORY, diary).restart()), diary, "diary-0.txt");

      DurableDiary database = new DurableDiary(data.resolve("database"));
      long position = database.position().index();
      var node = start(node(server, IN_DATABASE, database).restart());
      if (hasLastSnapshot) {
        assertThat(node.status().snapshotIndex()).isEqualTo(position);
      } else {
        assertThat(node.status().snapshotIndex()).isPositive().isLessThan(position);
      }
      assertContinues(node, database, "diary-1.txt");
    }
    try (LogStorage log = kind.log(data)) {
      for (long group : List.of(IN_MEMORY, IN_DATABASE)) {
        assertThat(log.facts(new GroupId(group))).isEqualTo(StoredFeatures.FACTS);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("the stored digests stop a program that replays the log differently")
  void comparesDigests(LogKind kind, Path archive) throws IOException {
    Frozen.unzip(archive, data);
    Diary changed = new Diary() {
      @Override
      public void onTime(Instant now) {
        super.onTime(now.plusMillis(1));
      }
    };
    try (RaftServer server = kind.server(data).start()) {
      var node = start(node(server, IN_MEMORY, changed).restart());
      assertThatThrownBy(() -> text(node, changed)).hasCauseInstanceOf(NodeStoppedException.class);
      Await.until(
          node,
          () -> String.valueOf(node.status().stopReason()).contains("differs from that before"));
    }
  }

  @ParameterizedTest
  @MethodSource("failures")
  @DisplayName("a database that has crashed with many failed commands still leaves them out")
  void knowsFailedCommands(LogKind kind, Path archive) throws IOException {
    Frozen.unzip(archive, data);
    boolean isMarked = archive.getParent().getFileName().toString().matches("preview-[1-9]");
    StoredFailures.assertContinue(kind, data, isMarked ? StoredFailures.OLD_FACTS : Bytes.EMPTY);
  }

  @ParameterizedTest
  @MethodSource("withBackup")
  @DisplayName("the backup of a database begins a new cluster with its files and its keys")
  void restores(Path archive, @TempDir Path restored) throws IOException {
    Frozen.unzip(archive, data);
    Recovery.restore(
        data.resolve("database.backup"), restored.resolve("data"), LogKind.SELF, LogKind.SEEDS);
    try (RaftServer server = LogKind.FILES.server(restored).start()) {
      Diary database = new DurableDiary(restored.resolve("database"));
      var node = start(node(server, IN_DATABASE, database));
      String stored = Files.readString(data.resolve("diary-backup.txt"));
      assertThat(text(node, database)).contains(BEFORE).isEqualTo(stored);
      assertKnowsKey(node, database, BEFORE);
    }
  }

  private void assertContinues(RaftNode<String, String> node, Diary diary, String file)
      throws IOException {
    String stored = Files.readString(data.resolve(file));
    assertThat(text(node, diary))
        .containsSubsequence(BEFORE, Diary.ALARM, Diary.RANG, AFTER, Diary.ALARM, Diary.RANG)
        .isEqualTo(stored);
    assertKnowsKey(node, diary, BEFORE);
    assertKnowsKey(node, diary, AFTER);
    node.proposeOnce("new key", "today").join();
    assertThat(text(node, diary)).startsWith(stored).endsWith(" today\n");
  }

  /** Repeats the command with this key, and uses the key for another command. */
  private void assertKnowsKey(RaftNode<String, String> node, Diary diary, String key) {
    String before = text(node, diary);
    String[] first = before
        .lines()
        .filter(line -> line.endsWith(key))
        .findFirst()
        .orElseThrow()
        .split(" ", -1);
    String result = key + " is entry " + first[1];
    Instant expiry = Instant.parse(first[0]).plus(StoredFeatures.KEEP);
    if (Instant.now().isAfter(expiry.minus(Duration.ofDays(1)))) {
      return; // After ten years, only later releases have keys that are still kept.
    }
    if (diary instanceof DurableDiary && key.equals(AFTER) && !hasLastSnapshot) {
      // A state on disk keeps only the results in its snapshot.
      assertThatThrownBy(node.proposeOnce(key, key)::join)
          .cause()
          .matches(
              failure -> failure instanceof OutcomeUnknownException unknown && unknown.isHandled());
    } else {
      assertThat(node.proposeOnce(key, key).join().result()).isEqualTo(result);
    }
    assertThatThrownBy(node.proposeOnce(key, "another command")::join)
        .cause()
        .matches(
            failure -> failure instanceof CommandFailedException failed && failed.isKeyReused());
    assertThat(text(node, diary)).isEqualTo(before);
  }
}
