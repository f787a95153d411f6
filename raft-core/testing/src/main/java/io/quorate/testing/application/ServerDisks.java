// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.application;

import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.spi.Transport;
import io.quorate.testing.files.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The data of a server that survives its crashes. */
public final class ServerDisks {
  private final MemoryDisk log = new MemoryDisk();
  private final MemorySnapshotDisk snapshots = new MemorySnapshotDisk();
  private @Nullable Path directory;

  /** Opens the disks for a new process. */
  public <A> ServerProcess<A> open(Transport network, Links links) throws IOException {
    return new ServerProcess<>(
        network, links, MemoryLogStorage.open(log), MemorySnapshotStore.open(snapshots));
  }

  /** Returns the directory for the application's files, which the first call creates. */
  public synchronized Path directory() {
    if (directory == null) {
      try {
        directory = Files.createTempDirectory("quorate-test-");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return directory;
  }

  public synchronized void deleteDirectory() {
    if (directory != null) {
      FileTrees.delete(directory);
    }
  }
}
