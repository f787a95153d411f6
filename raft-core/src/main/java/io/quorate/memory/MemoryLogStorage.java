// SPDX-License-Identifier: Apache-2.0
package io.quorate.memory;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A log storage in memory, for tests and for servers that need no data after their process ends.
 *
 * <h2>Lifecycle</h2>
 *
 * The data is on a {@link MemoryDisk}. To simulate a restart, close the storage and open another
 * one on the same disk.
 *
 * <h2>Threads</h2>
 *
 * Any thread may use the storage.
 *
 * <h2>Durability</h2>
 *
 * The data exists as long as the process keeps a reference to the disk.
 */
public final class MemoryLogStorage implements LogStorage {
  private final MemoryDisk disk;
  private volatile boolean closed;

  private MemoryLogStorage(MemoryDisk disk) {
    this.disk = disk;
  }

  /** Creates a storage with its own new disk. */
  public static MemoryLogStorage create() {
    try {
      return open(new MemoryDisk());
    } catch (IOException e) {
      throw new IllegalStateException("a new disk cannot be in use", e);
    }
  }

  /**
   * Opens the storage on a disk.
   *
   * @throws IOException if another storage is open on this disk
   */
  public static MemoryLogStorage open(MemoryDisk disk) throws IOException {
    MemoryLogStorage storage = new MemoryLogStorage(disk);
    disk.acquire(storage);
    return storage;
  }

  @Override
  public Optional<RecoveredLog> recover(GroupId group) {
    requireOpen();
    return disk.recover(group);
  }

  @Override
  public Set<GroupId> groups() {
    requireOpen();
    return disk.groups();
  }

  @Override
  public void remove(GroupId group) {
    requireOpen();
    disk.remove(group);
  }

  @Override
  public void write(List<LogWrite> batch) {
    writeWithFacts(batch, Map.of());
  }

  @Override
  public Bytes facts(GroupId group) {
    requireOpen();
    return disk.facts(group);
  }

  @Override
  public void writeWithFacts(List<LogWrite> batch, Map<GroupId, Bytes> facts) {
    requireOpen();
    disk.write(batch, facts);
  }

  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes) {
    requireOpen();
    return disk.entries(group, from, through, maxBytes);
  }

  /** Returns the most space that counts as known, so that a test runs as on a large disk. */
  @Override
  public long spareBytes() {
    return Long.MAX_VALUE - 1;
  }

  @Override
  public void close() {
    closed = true;
    disk.release(this);
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the log storage is closed");
    }
  }
}
