// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogStorage;
import io.quorate.storage.rocksdb.LogConversion.Steps;
import io.quorate.storage.rocksdb.LogScan.Found;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/** Records of an older format, of a newer format, and damaged ones. */
@Tag("slow")
class LogConversionTest {
  private static final GroupId G = GroupId.FIRST;

  @TempDir
  private Path temporary;

  private record Content(RecoveredLog log, List<LogEntry> entries) {}

  /** Keeps the native library out of the directories that the tests copy. */
  @BeforeAll
  static void loadLibrary(@TempDir Path directory) throws IOException {
    TestLogs.reopen(directory);
  }

  @AfterEach
  void leavesNoNativeObjectOpen() {
    assertThat(NativeObjects.open()).isZero();
  }

  private static Content read(Path directory, Steps steps) throws IOException {
    try (LogStorage storage =
        RocksDbLogStorage.open(directory, null, RocksDbOptions.defaults(), steps)) {
      RecoveredLog log = storage.recover(G).orElseThrow();
      long first = LogStates.baseIndex(log) + 1;
      return new Content(log, storage.entries(G, first, log.lastIndex(), Long.MAX_VALUE));
    }
  }

  private static Content read(Path directory) throws IOException {
    return read(directory, Steps.DEFAULT);
  }

  private static Database database(Path directory) throws IOException {
    return Database.open(directory.resolve("rocksdb"), RocksDbOptions.defaults(), false);
  }

  private static Found scan(Path directory) throws IOException {
    try (Database database = database(directory)) {
      return LogScan.scan(database).values().iterator().next();
    }
  }

  @Test
  void keepsEveryFact() throws IOException {
    Path directory = OldServers.unpack("killed/n2", temporary);
    assertThat(TestLogs.files(directory, ".sst")).as("flushed tables").isEmpty();

    Content content = read(directory);

    NodeId n2 = NodeId.of("n2");
    ClusterConfiguration configuration = content.log.configuration();
    assertThat(configuration.toString()).isEqualTo("voters=n2,n3,n4");
    assertThat(configuration.member(NodeId.of("n4")).address()).isEqualTo("10.0.0.4:7100");
    assertThat(configuration.cluster()).isEqualTo(ClusterNumber.UNKNOWN);
    assertThat(content.log.base().configuration().toString()).isEqualTo("voters=n1,n2,n3");
    assertThat(content.log.hardState().term()).isPositive();
    assertThat(content.log.hardState().votedFor()).isEqualTo(n2);
    assertThat(content.log.hardState().diskId())
        .isNotZero()
        .isEqualTo(configuration.member(n2).diskId());
    assertThat(content.entries).allMatch(entry -> entry.time() == 0);
    assertThat(content.log.controlEntries())
        .isNotEmpty()
        .allMatch(entry ->
            ClusterConfiguration.fromBytes(entry.payload()).toBytes().equals(entry.payload()));
  }

  @Test
  void theLastCommittedCommandDoesNotCountAsApplied() throws IOException {
    Path directory = OldServers.unpack("failed/n1", temporary);
    long committed = scan(directory).log().hardState().appliedIndex();

    Content content = read(directory);

    LogEntry failed = content.entries.stream()
        .filter(entry -> entry.kind() == EntryKind.COMMAND)
        .reduce((earlier, later) -> later)
        .orElseThrow();
    assertThat(failed.payload().getLong(0)).isEqualTo(-1);
    assertThat(committed).isGreaterThanOrEqualTo(failed.index());
    assertThat(content.log.hardState().appliedIndex()).isEqualTo(failed.index() - 1);
  }

  /** A copy of the open directory is what a killed process leaves behind. */
  @ParameterizedTest
  @CsvSource({"plain/n1, 50", "killed/n2, 20"})
  void survivesACrashAtEachPoint(String server, int entriesInBatch) throws IOException {
    Content expected = read(OldServers.unpack(server, temporary.resolve("whole")));
    Path live = OldServers.unpack(server, temporary.resolve("live"));
    List<Path> remains = new ArrayList<>();

    read(live, new Steps(entriesInBatch, () -> {
      try {
        remains.add(TestLogs.copy(live, temporary.resolve("crash-" + remains.size())));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }));

    int batches = 1 + (expected.entries.size() + entriesInBatch - 1) / entriesInBatch;
    assertThat(remains).hasSize(2 * batches).hasSizeGreaterThanOrEqualTo(6);
    for (int after = 1; after < 2 * batches; after += 2) {
      // A power failure in the middle of a write leaves only its beginning.
      Path torn = TestLogs.copy(remains.get(after), temporary.resolve("torn-" + after));
      byte[] wal = Files.readAllBytes(TestLogs.newestWal(torn));
      Files.write(TestLogs.newestWal(torn), Arrays.copyOf(wal, wal.length - 20));
      remains.add(torn);
    }
    for (Path directory : remains) {
      assertThat(read(directory)).as("%s", directory.getFileName()).isEqualTo(expected);
      assertThat(scan(directory).needsConversion()).isFalse();
    }
  }

  @Test
  void writesNoRecordToALogOfTheCurrentFormat() throws IOException {
    TestLogs.fill(temporary, 3);
    byte[] identity = Files.readAllBytes(temporary.resolve("identity"));

    TestLogs.verify(temporary, 3);

    try (Database database = database(temporary)) {
      assertThat(database.latestSequence()).as("3 entries and 3 other records").isEqualTo(6);
    }
    assertThat(temporary.resolve("identity"))
        .hasBinaryContent(identity)
        .content()
        .contains("format 1");
  }

  @Test
  void convertsNothingOfADamagedLog() throws Exception {
    Path directory = OldServers.unpack("plain/n1", temporary);
    byte[] key = EntryFormat.key(0, 110);
    UnaryOperator<byte[]> flip = value -> {
      value[value.length - 1] ^= 1;
      return value;
    };
    change(directory, key, flip);

    assertThatThrownBy(() -> read(directory))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("index 110")
        .matches(e -> !UnknownFormatException.isCauseOf(e));

    change(directory, key, flip);
    assertThat(scan(directory).hasOldHardState()).isTrue();
    assertThat(scan(directory).firstOldEntry()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"entry", "kind", "hard state", "base", "configuration", "record"})
  void tellsANewerFormatFromDamage(String part) throws Exception {
    Path directory = OldServers.unpack("plain/n1", temporary);
    read(directory);
    byte[] key = switch (part) {
      case "entry", "kind" -> EntryFormat.key(0, 5);
      case "hard state" -> MetaFormat.key(G, MetaFormat.HARD_STATE);
      case "record" -> MetaFormat.key(G, (byte) '~');
      default -> MetaFormat.key(G, MetaFormat.BASE);
    };
    int at = part.equals("kind") ? 1 : part.equals("configuration") ? 29 : 0;

    change(directory, key, value -> {
      value[at] = 99;
      return value;
    });
    assertThatThrownBy(() -> read(directory))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("does not match its checksum")
        .matches(e -> !UnknownFormatException.isCauseOf(e));

    change(directory, key, value -> seal(key, value));
    assertThatThrownBy(() -> read(directory))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("a newer version wrote it. Keep the data")
        .matches(UnknownFormatException::isCauseOf);
  }

  private static byte[] seal(byte[] key, byte[] value) {
    int crcAt = key.length == EntryFormat.KEY_BYTES ? 18 : 1;
    CRC32C crc = new CRC32C();
    crc.update(key);
    crc.update(value, 0, crcAt);
    crc.update(value, crcAt + 4, value.length - crcAt - 4);
    return ByteBuffer.wrap(value).putInt(crcAt, (int) crc.getValue()).array();
  }

  /** Changes a record. A record that does not exist counts as 16 zeros. */
  private static void change(Path directory, byte[] key, UnaryOperator<byte[]> change)
      throws IOException, RocksDBException {
    try (Database database = database(directory);
        WriteBatch batch = new WriteBatch()) {
      ColumnFamilyHandle family =
          key.length == EntryFormat.KEY_BYTES ? database.log() : database.meta();
      try (RocksIterator records = database.scan(family)) {
        records.seek(key);
        batch.put(family, key, change.apply(records.isValid() ? records.value() : new byte[16]));
      }
      database.write(batch);
    }
  }
}
