// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;

/** Another process that uses a storage and reports its progress on the standard output. */
final class StorageMain {
  private StorageMain() {}

  /** Starts {@link #main} with these arguments. A shell command such as ulimit runs before it. */
  static ChildProcess start(String shellCommand, Object... arguments) throws IOException {
    ProcessBuilder jvm = Jvm.quick().running(StorageMain.class, arguments);
    if (!shellCommand.isEmpty()) {
      jvm.command().addAll(0, List.of("sh", "-c", shellCommand + " && exec \"$0\" \"$@\""));
    }
    return ChildProcess.piped(jvm, ProcessBuilder.Redirect.DISCARD);
  }

  /**
   * Runs one command.
   *
   * @param arguments command, directory, and for {@code write} a seed
   */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[1]);
    try {
      switch (arguments[0]) {
        case "open" -> RocksDbLogStorage.open(directory).close();
        case "write" -> write(directory, Long.parseLong(arguments[2]));
        case "fill" -> fillDisk(directory);
        case "large" -> writeLarge(directory);
        case "interrupt" -> closeInterrupted(directory);
        case "threads" -> printThreadsAfterClosing(directory);
        default -> throw new IllegalArgumentException(arguments[0]);
      }
      System.out.println("done");
    } catch (IOException e) {
      System.out.println("failed: " + e.getMessage());
    }
  }

  /** Prints the shared threads of the JDK that opening and closing a storage has started. */
  private static void printThreadsAfterClosing(Path directory) throws IOException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    RocksDbLogStorage.open(directory).close();
    System.out.println(Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread))
        .map(Thread::getName)
        .filter(name -> name.startsWith("CompletableFuture") || name.startsWith("ForkJoinPool"))
        .toList());
  }

  /** Writes without end. After each write it prints the group, the last index and its term. */
  private static void write(Path directory, long seed) throws IOException {
    Random random = new Random(seed);
    try (LogStorage storage = RocksDbLogStorage.open(directory, null, TestLogs.TINY)) {
      while (true) {
        GroupId group = new GroupId(random.nextInt(3));
        RecoveredLog log = storage.recover(group).orElse(null);
        long last = log == null ? 0 : log.lastIndex();
        long term = log == null ? 1 : log.hardState().term() + random.nextInt(2);
        long base = log == null ? 0 : log.base().lastIncluded().index();
        long truncateFrom = random.nextInt(8) == 0 && last - base > 20 ? last - 5 : 0;
        List<LogEntry> entries = new ArrayList<>();
        long next = truncateFrom > 0 ? truncateFrom : last + 1;
        for (int i = random.nextInt(20); i >= 0; i--) {
          byte[] payload = new byte[random.nextInt(500)];
          entries.add(new LogEntry(next++, term, EntryKind.COMMAND, Bytes.wrap(payload)));
        }
        HardState state = new HardState(term, NodeId.of("b"), 0);
        storage.write(List.of(new LogWrite(group, state, null, truncateFrom, entries)));
        System.out.println(group.value() + " " + (next - 1) + " " + term);
        System.out.flush();
      }
    }
  }

  /** Closes a storage in an interrupted thread, while removed entries are being deleted. */
  private static void closeInterrupted(Path directory) throws IOException {
    LogStorage storage = RocksDbLogStorage.open(directory);
    for (long index = 1; index <= 3_000; index += 100) {
      storage.write(List.of(new LogWrite(
          TestLogs.G,
          null,
          null,
          0,
          LongStream.range(index, index + 100).mapToObj(TestLogs::entry).toList())));
    }
    SnapshotMetadata base =
        new SnapshotMetadata(new EntryId(2_500, 1), ClusterConfiguration.EMPTY, 0);
    storage.write(List.of(LogWrite.base(TestLogs.G, base)));
    Thread.currentThread().interrupt();
    storage.close();
    if (!Thread.interrupted()) {
      throw new IOException("the thread is no longer interrupted");
    }
  }

  /** Writes entries of 2 and 20 MiB. */
  private static void writeLarge(Path directory) throws IOException {
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      for (long index = 1; index <= 14; index++) {
        Bytes payload = Bytes.wrap(new byte[index <= 12 ? 2 << 20 : 20 << 20]);
        TestLogs.append(storage, TestLogs.G, new LogEntry(index, 1, EntryKind.COMMAND, payload));
      }
    }
  }

  /** Writes large entries until the disk is full, and then tries to write more. */
  private static void fillDisk(Path directory) throws IOException {
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      for (long index = 1; index <= 200; index++) {
        byte[] payload = new byte[1 << 20];
        try {
          TestLogs.append(
              storage, TestLogs.G, new LogEntry(index, 1, EntryKind.COMMAND, Bytes.wrap(payload)));
          System.out.println("acknowledged " + index);
        } catch (IOException e) {
          System.out.println("refused " + index + ": " + e.getMessage());
        }
      }
      storage.recover(TestLogs.G);
    }
  }
}
