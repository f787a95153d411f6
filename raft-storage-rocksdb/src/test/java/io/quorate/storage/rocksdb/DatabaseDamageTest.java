// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static io.quorate.storage.rocksdb.TestLogs.G;
import static io.quorate.storage.rocksdb.TestLogs.copy;
import static io.quorate.storage.rocksdb.TestLogs.fill;
import static io.quorate.storage.rocksdb.TestLogs.find;
import static io.quorate.storage.rocksdb.TestLogs.flip;
import static io.quorate.storage.rocksdb.TestLogs.payload;
import static io.quorate.storage.rocksdb.TestLogs.reopen;
import static io.quorate.storage.rocksdb.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Damage in the database. RocksDB's checksums find some of it, and only the checksums of the
 * entries find the rest.
 */
@Tag("slow")
class DatabaseDamageTest {
  private static final int LAST = 40;

  @TempDir
  Path temporary;

  private Path directory;
  private Path damaged;

  @BeforeEach
  void makeLogOfTables() throws IOException {
    directory = temporary.resolve("log");
    damaged = temporary.resolve("damaged");
    fill(directory, LAST);
    reopen(directory);
  }

  @AfterEach
  void leavesNoNativeObjectOpen() {
    assertThat(NativeObjects.open()).isZero();
  }

  @Test
  void namesTheEntryWhoseValueWasDamagedInATable() throws IOException {
    for (int index = 1; index <= LAST; index++) {
      copy(directory, damaged);
      for (Path table : TestLogs.files(damaged, ".sst")) {
        int at = find(table, payload(index));
        if (at >= 0) {
          flip(table, at + 3);
        }
      }
      assertThatThrownBy(() -> verify(damaged, LAST))
          .isInstanceOf(CorruptLogException.class)
          .hasMessageStartingWith("group 7, index " + index + ": ");
    }
  }

  @Test
  void neverOpensWithMissingDataWhicheverByteIsDamaged() throws IOException {
    int refused = 0;
    int harmless = 0;
    for (Path file : databaseFiles(directory)) {
      long size = Files.size(file);
      for (long offset = 0; offset < size; offset += Math.max(1, size / 30)) {
        copy(directory, damaged);
        flip(damaged.resolve(directory.relativize(file)), offset);
        try {
          verify(damaged, LAST);
          harmless++;
        } catch (IOException _) {
          refused++;
        }
      }
    }
    assertThat(refused).isGreaterThan(harmless);
  }

  private static List<Path> databaseFiles(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("rocksdb"))) {
      return files
          .filter(file -> file.getFileName().toString().matches("MANIFEST.*|CURRENT|.*sst|.*log"))
          .toList();
    }
  }

  @Test
  void refusesWithoutOneOfItsTables() throws IOException {
    for (Path table : TestLogs.files(directory, ".sst")) {
      copy(directory, damaged);
      Files.delete(damaged.resolve(directory.relativize(table)));
      assertThatThrownBy(() -> verify(damaged, LAST)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void refusesWhenTheDatabaseIsGone() throws IOException {
    for (Path file : databaseFiles(directory)) {
      Files.delete(file);
    }
    assertThatThrownBy(() -> RocksDbLogStorage.open(directory)).isInstanceOf(IOException.class);
  }

  @Test
  void namesADamagedValueThatPassesRocksDbsChecks() throws Exception {
    byte[] value = value(20);
    for (int at = 0; at < value.length; at++) {
      byte[] changed = value.clone();
      changed[at] ^= 1;
      expect(
          20, "does not match its checksum", (db, batch) -> batch.put(db.log(), key(20), changed));
    }
    expect(20, "does not match", (db, batch) -> batch.put(db.log(), key(20), new byte[3]));
  }

  @Test
  void namesAnEntryThatIsStoredInThePlaceOfAnother() throws Exception {
    byte[] other = value(21);
    expect(20, "does not match its checksum", (db, batch) -> batch.put(db.log(), key(20), other));
  }

  @Test
  void namesAMissingEntry() throws Exception {
    expect(20, "is missing", (db, batch) -> batch.delete(db.log(), key(20)));
    expect(1, "is missing", (db, batch) -> batch.delete(db.log(), key(1)));
  }

  @Test
  void namesTheGroupOfAMissingOrDamagedRecord() throws Exception {
    for (byte tag : new byte[] {MetaFormat.HARD_STATE, MetaFormat.BASE, MetaFormat.PURGED}) {
      byte[] key = MetaFormat.key(G, tag);
      expect(0, "missing", (db, batch) -> batch.delete(db.meta(), key));
      expect(
          0, "does not match its checksum", (db, batch) -> batch.put(db.meta(), key, new byte[30]));
    }
    byte[] foreign = MetaFormat.hardState(new GroupId(8), HardState.INITIAL);
    expect(
        0,
        "hard state does not match its checksum",
        (db, batch) -> batch.put(db.meta(), MetaFormat.key(G, MetaFormat.HARD_STATE), foreign));
    byte[] unknown = MetaFormat.key(G, (byte) 'x');
    expect(0, "unknown record 'x'", (db, batch) -> batch.put(db.meta(), unknown, new byte[9]));
  }

  @Test
  void namesEntriesOfAnUnknownGroup() throws Exception {
    for (long group : new long[] {0, 6, 8, Long.MAX_VALUE - 1}) {
      copy(directory, damaged);
      damage((db, batch) -> batch.put(db.log(), EntryFormat.key(group, 3), value(3)));
      assertThatThrownBy(() -> RocksDbLogStorage.open(damaged))
          .isInstanceOf(CorruptLogException.class)
          .hasMessageStartingWith("group " + group + ", index 3: ");
    }
  }

  private interface Change {
    void add(Database database, WriteBatch batch) throws RocksDBException;
  }

  private void expect(long index, String what, Change change) throws Exception {
    copy(directory, damaged);
    damage(change);
    assertThatThrownBy(() -> RocksDbLogStorage.open(damaged))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageStartingWith("group 7" + (index == 0 ? ": " : ", index " + index + ": "))
        .hasMessageContaining(what);
  }

  private void damage(Change change) throws Exception {
    Path path = damaged.resolve("rocksdb");
    try (Database database = Database.open(path, RocksDbOptions.defaults(), false);
        WriteBatch batch = new WriteBatch()) {
      change.add(database, batch);
      database.write(batch);
    }
  }

  private static byte[] key(long index) {
    return EntryFormat.key(G.value(), index);
  }

  private static byte[] value(long index) {
    ByteBuffer value = ByteBuffer.allocate(EntryFormat.valueBytes(TestLogs.entry(index)));
    new EntryFormat().write(G, TestLogs.entry(index), value);
    return value.array();
  }

  @Test
  void readsEntriesAfterAVerifiedOpening() throws IOException {
    List<Long> indexes = new ArrayList<>();
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      storage.entries(G, 5, 8, Long.MAX_VALUE).forEach(entry -> indexes.add(entry.index()));
    }
    assertThat(indexes).containsExactly(5L, 6L, 7L, 8L);
  }
}
