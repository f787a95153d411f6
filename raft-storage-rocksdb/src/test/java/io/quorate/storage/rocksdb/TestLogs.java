// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Folders;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Creates logs for tests, and reads, copies and damages their files. */
final class TestLogs {
  static final GroupId G = new GroupId(7);

  /**
   * Options with very small files, so that RocksDB often writes tables and reuses files of the
   * write-ahead log.
   */
  static final RocksDbOptions TINY =
      RocksDbOptions.defaults().withMemtableBytes(64 << 10).withMaxWalBytes(256 << 10);

  private TestLogs() {}

  /**
   * Returns an entry whose payload contains its index, so that a test can find the entry in a file.
   */
  static LogEntry entry(long index) {
    return new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8(payload(index)));
  }

  static String payload(long index) {
    return "<payload of entry " + index + ">";
  }

  static void append(LogStorage storage, long index) throws IOException {
    append(storage, G, entry(index));
  }

  static void append(LogStorage storage, GroupId group, LogEntry... entries) throws IOException {
    storage.write(List.of(new LogWrite(group, null, null, 0, List.of(entries))));
  }

  static void vote(LogStorage storage, long term) throws IOException {
    HardState state = new HardState(term, NodeId.of("b"), 0);
    storage.write(List.of(new LogWrite(G, state, null, 0, List.of())));
  }

  /** Writes entries {@code 1..last}, each in its own batch. */
  static void fill(Path directory, long last) throws IOException {
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      for (long index = 1; index <= last; index++) {
        append(storage, index);
      }
    }
  }

  /** Opens and closes a log. This moves its entries from the write-ahead log into tables. */
  static void reopen(Path directory) throws IOException {
    RocksDbLogStorage.open(directory).close();
  }

  /** Checks that a log contains exactly the entries that {@link #fill} writes. */
  static void verify(Path directory, long last) throws IOException {
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      RecoveredLog log = storage.recover(G).orElseThrow();
      assertThat(log.lastIndex()).isEqualTo(last);
      List<LogEntry> entries = storage.entries(G, 1, last, Long.MAX_VALUE);
      for (long index = 1; index <= last; index++) {
        assertThat(entries.get((int) index - 1)).isEqualTo(entry(index));
      }
    }
  }

  static List<Path> files(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("rocksdb"))) {
      return files
          .filter(file -> file.getFileName().toString().endsWith(suffix))
          .sorted(Comparator.comparing(Path::toString))
          .toList();
    }
  }

  /** Returns the file with the newest records of the write-ahead log. */
  static Path newestWal(Path directory) throws IOException {
    List<Path> files = files(directory, ".log").stream()
        .filter(file -> file.toFile().length() > 0)
        .toList();
    return files.getLast();
  }

  static void flip(Path file, long offset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[(int) offset] ^= 0x04;
    Files.write(file, bytes);
  }

  /** Returns the last offset of a text in a file, or -1. */
  static int find(Path file, String text) throws IOException {
    String contents = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    return contents.lastIndexOf(text);
  }

  static Path copy(Path from, Path to) throws IOException {
    if (Files.exists(to)) {
      Folders.delete(to);
    }
    Folders.copy(from, to);
    return to;
  }
}
