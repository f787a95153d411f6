// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static io.quorate.storage.rocksdb.TestLogs.G;
import static io.quorate.storage.rocksdb.TestLogs.append;
import static io.quorate.storage.rocksdb.TestLogs.copy;
import static io.quorate.storage.rocksdb.TestLogs.fill;
import static io.quorate.storage.rocksdb.TestLogs.find;
import static io.quorate.storage.rocksdb.TestLogs.flip;
import static io.quorate.storage.rocksdb.TestLogs.newestWal;
import static io.quorate.storage.rocksdb.TestLogs.payload;
import static io.quorate.storage.rocksdb.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages the write-ahead log between two starts, and checks what the next start accepts. */
@Tag("slow")
class WalDamageTest {
  private static final int LAST = 12;

  @TempDir
  Path temporary;

  private Path directory;
  private Path damaged;

  @BeforeEach
  void makeLog() throws IOException {
    directory = temporary.resolve("log");
    damaged = temporary.resolve("damaged");
    fill(directory, LAST);
  }

  @AfterEach
  void leavesNoNativeObjectOpen() {
    assertThat(NativeObjects.open()).isZero();
  }

  @Test
  void namesTheEntryWhoseValueWasDamaged() throws IOException {
    for (int index = 1; index <= LAST; index++) {
      copy(directory, damaged);
      Path wal = newestWal(damaged);
      flip(wal, find(wal, payload(index)) + 5);

      assertThatThrownBy(() -> verify(damaged, LAST))
          .isInstanceOf(CorruptLogException.class)
          .hasMessageStartingWith("group 7, index " + index + ": ");
    }
  }

  @Test
  @Tag("thorough")
  void refusesWhicheverByteWasDamaged() throws IOException {
    long size = Files.size(newestWal(directory));
    int step = Boolean.getBoolean("quorate.thorough") ? 1 : 7;
    for (long offset = 0; offset < size; offset += step) {
      copy(directory, damaged);
      flip(newestWal(damaged), offset);

      assertThatThrownBy(() -> verify(damaged, LAST))
          .as("byte %d of %d", offset, size)
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void refusesEachAttempt() throws IOException {
    Path wal = newestWal(directory);
    flip(wal, find(wal, payload(LAST)));

    for (int attempt = 0; attempt < 3; attempt++) {
      assertThatThrownBy(() -> verify(directory, LAST)).isInstanceOf(CorruptLogException.class);
    }
  }

  @Test
  void refusesALogWhoseAcknowledgedEndWasCutOff() throws IOException {
    int lastRecord =
        find(newestWal(directory), payload(LAST - 1)) + payload(LAST - 1).length();
    long size = Files.size(newestWal(directory));
    for (long length = lastRecord; length < size; length++) {
      copy(directory, damaged);
      truncate(newestWal(damaged), length);

      assertThatThrownBy(() -> verify(damaged, LAST))
          .as("cut at byte %d of %d", length, size)
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void refusesALogWithoutItsNewestFile() throws IOException {
    Files.delete(newestWal(directory));

    assertThatThrownBy(() -> verify(directory, LAST))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("has lost acknowledged writes");
  }

  @Test
  @Tag("thorough")
  void dropsAnIncompleteEndThatWasNotAcknowledged() throws IOException {
    Path interrupted = logWithUnacknowledgedEnd();
    Path wal = newestWal(interrupted);
    int intact = find(wal, payload(LAST)) + payload(LAST).length();
    long size = Files.size(wal);
    for (long length = intact; length < size; length++) {
      copy(interrupted, damaged);
      truncate(newestWal(damaged), length);

      verify(damaged, LAST);
      verify(damaged, LAST); // the first start must leave a valid log
    }
    verify(interrupted, LAST + 1);
  }

  @Test
  void dropsAnUnacknowledgedEndOfWhichOnlyPartsReachedTheDisk() throws IOException {
    Path interrupted = logWithUnacknowledgedEnd();
    Path wal = newestWal(interrupted);
    int intact = find(wal, payload(LAST)) + payload(LAST).length();
    for (int from = intact; from < Files.size(wal); from += 9) {
      copy(interrupted, damaged);
      byte[] bytes = Files.readAllBytes(newestWal(damaged));
      for (int at = from; at < Math.min(from + 20, bytes.length); at++) {
        bytes[at] = 0;
      }
      Files.write(newestWal(damaged), bytes);

      verify(damaged, LAST);
    }
  }

  @Test
  void remembersWhenItDroppedADamagedEnd() throws IOException {
    Path interrupted = logWithUnacknowledgedEnd();
    flip(newestWal(interrupted), find(newestWal(interrupted), payload(LAST + 1)));
    Instant at;
    try (LogStorage storage = RocksDbLogStorage.open(interrupted)) {
      at = storage.tornWriteAt().orElseThrow();
    }
    for (int index = LAST + 1; index <= LAST + 2; index++) {
      try (LogStorage storage = RocksDbLogStorage.open(interrupted)) {
        assertThat(storage.tornWriteAt()).contains(at);
        append(storage, index);
      }
    }
  }

  @Test
  void takesNoWholeLogForTorn() throws IOException {
    for (int start = 0; start < 3; start++) {
      try (LogStorage storage =
          RocksDbLogStorage.open(temporary.resolve("reused"), null, TestLogs.TINY)) {
        assertThat(storage.tornWriteAt()).isEmpty();
        for (int i = 1; i <= 150; i++) {
          Bytes payload = Bytes.wrap(new byte[2_000 - i]);
          append(storage, G, new LogEntry(150 * start + i, 1, EntryKind.COMMAND, payload));
        }
      }
    }
  }

  @Test
  void writesAfterAnIncompleteEnd() throws IOException {
    Path interrupted = logWithUnacknowledgedEnd();
    truncate(newestWal(interrupted), Files.size(newestWal(interrupted)) - 1);
    verify(interrupted, LAST);

    try (LogStorage storage = RocksDbLogStorage.open(interrupted)) {
      append(storage, LAST + 1);
      append(storage, LAST + 2);
    }
    verify(interrupted, LAST + 2);
  }

  @Test
  void findsDamageInABatchOfSeveralBlocks() throws IOException {
    List<LogEntry> entries = new ArrayList<>();
    byte[] noise = new byte[1000];
    Random random = new Random(1);
    for (int i = 1; i <= 200; i++) {
      random.nextBytes(noise);
      entries.add(new LogEntry(LAST + i, 1, EntryKind.COMMAND, Bytes.wrap(noise.clone())));
    }
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      append(storage, G, entries.toArray(LogEntry[]::new));
      append(storage, LAST + 201);
    }
    Path wal = newestWal(directory);
    long size = Files.size(wal);
    for (long offset = 100; offset < size; offset += size / 50) {
      copy(directory, damaged);
      flip(newestWal(damaged), offset);

      long entry = (offset - 20) / (size / 201);
      assertThatThrownBy(() -> RocksDbLogStorage.open(damaged))
          .isInstanceOf(CorruptLogException.class)
          .satisfies(e -> assertThat(indexIn(e)).isBetween(LAST + entry - 1, LAST + entry + 2));
    }
  }

  private static long indexIn(Throwable e) {
    return Long.parseLong(
        String.valueOf(e.getMessage()).replaceFirst("group 7, index (\\d+): (?s:.*)", "$1"));
  }

  @Test
  void neverLosesAcknowledgedEntriesInReusedFiles() throws IOException {
    Path busy = temporary.resolve("busy");
    RecoveredLog written;
    try (LogStorage storage = RocksDbLogStorage.open(busy, null, TestLogs.TINY)) {
      byte[] payload = new byte[600];
      for (int i = 1; i <= 1_500; i++) {
        append(storage, G, new LogEntry(i, 1 + i / 100, EntryKind.COMMAND, Bytes.wrap(payload)));
      }
      written = storage.recover(G).orElseThrow();
    }
    int refused = 0;
    Random random = new Random(2);
    for (int i = 0; i < 60; i++) {
      copy(busy, damaged);
      List<Path> files = WalInspection.walFiles(damaged.resolve("rocksdb"));
      Path file = files.get(random.nextInt(files.size()));
      if (Files.size(file) > 0) {
        flip(file, random.nextInt((int) Files.size(file)));
      }
      try (LogStorage storage = RocksDbLogStorage.open(damaged)) {
        assertThat(storage.recover(G)).contains(written);
      } catch (CorruptLogException _) {
        refused++;
      }
    }
    assertThat(refused).isPositive();
  }

  /** Returns a log whose last entry was not acknowledged, as after a crash. */
  private Path logWithUnacknowledgedEnd() throws IOException {
    Path interrupted = temporary.resolve("interrupted");
    Path mark = interrupted.resolve("acknowledged");
    Path earlier = temporary.resolve("acknowledged-before");
    try (LogStorage storage = RocksDbLogStorage.open(interrupted)) {
      for (long index = 1; index <= LAST; index++) {
        append(storage, index);
      }
      Files.copy(mark, earlier);
      storage.write(List.of(new LogWrite(G, null, null, 0, List.of(TestLogs.entry(LAST + 1)))));
    }
    Files.copy(earlier, mark, StandardCopyOption.REPLACE_EXISTING);
    return interrupted;
  }

  private static void truncate(Path file, long length) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(length);
    }
  }
}
