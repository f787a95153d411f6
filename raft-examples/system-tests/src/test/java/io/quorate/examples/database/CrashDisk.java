// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static io.quorate.examples.database.StoreFiles.filesIn;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;

/** The files of a server of {@link CrashTest}, which its process and the test both use. */
record CrashDisk(Path root) {
  /** The work in which a kill can hit a server. */
  enum Phase {
    CHECKPOINT,
    TRANSFER,
    RESTORE,
    SYNC
  }

  Path state() {
    return root.resolve("state");
  }

  Path raft() {
    return root.resolve("raft");
  }

  /** Does some work. A file marks its phase meanwhile, and stays if the process is killed. */
  <T> T during(Phase phase, Callable<T> work) {
    try {
      Files.writeString(root.resolve(phase.name()), "");
      try {
        return work.call();
      } finally {
        Files.delete(root.resolve(phase.name()));
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether the server is in a phase that has begun or advanced since this time. */
  boolean isIn(Phase phase, long sinceMillis) {
    List<File> marks = phase == Phase.TRANSFER
        ? filesIn(raft().resolve("snapshots"), ".part")
        : filesIn(root, phase.name());
    return marks.stream().anyMatch(mark -> mark.lastModified() >= sinceMillis);
  }

  boolean hasCheckpoint() {
    return filesIn(state(), "").stream().anyMatch(file -> file.getName().startsWith("scratch-"));
  }

  /** Runs a sync of the store, and then records which bytes of RocksDB's WAL it has covered. */
  void recordSync(Callable<?> sync) throws Exception {
    StringBuilder sizes = new StringBuilder();
    for (File wal : walFiles()) {
      try {
        sizes.append(identity(wal)).append(' ').append(Files.size(wal.toPath())).append('\n');
      } catch (NoSuchFileException _) {
        // RocksDB has flushed its content to a table.
      }
    }
    sync.call();
    Path draft = Files.writeString(root.resolve("synced.new"), sizes);
    Files.move(draft, root.resolve("synced"), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Damages the files of a killed server as {@link CrashTest} says. Returns the lost WAL bytes. */
  long losePower(Random random) throws IOException {
    Path record = root.resolve("synced");
    List<String> synced = Files.exists(record) ? Files.readAllLines(record) : List.of();
    long lost = 0;
    for (File wal : walFiles()) {
      String prefix = identity(wal) + " ";
      long safe = synced.stream()
          .filter(line -> line.startsWith(prefix))
          .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
          .sum();
      long unsynced = wal.length() - safe;
      long kept = random.nextInt(3) == 0 ? random.nextLong(unsynced + 1) : 0;
      try (RandomAccessFile file = new RandomAccessFile(wal, "rw")) {
        file.setLength(safe + kept);
      }
      lost += unsynced - kept;
    }
    for (File scratch : filesIn(state(), "")) {
      if (scratch.getName().startsWith("scratch-")) {
        for (File file : filesIn(scratch.toPath(), "")) {
          if (random.nextBoolean()) {
            Files.delete(file.toPath());
          }
        }
      }
    }
    return lost;
  }

  private List<File> walFiles() {
    return filesIn(state().resolve("current"), ".log");
  }

  /** A restore brings other files with the same names. */
  private static String identity(File file) throws IOException {
    return file.getName()
        + Files.readAttributes(file.toPath(), BasicFileAttributes.class).fileKey();
  }
}
