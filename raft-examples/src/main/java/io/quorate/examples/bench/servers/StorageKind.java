// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.log.SegmentLog;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** The storage of the servers' logs. */
public enum StorageKind {
  /** Keeps the logs in files, and waits for the disk after each write. */
  FILES,
  /** Keeps the logs in memory, so that nothing is durable. */
  MEMORY;

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Opens the log of one server in this directory. */
  LogStorage open(Path directory) throws IOException {
    return this == FILES ? SegmentLog.open(directory) : MemoryLogStorage.create();
  }
}
