// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Counts the writes to a storage. A durable storage waits for the disk once per write. */
final class CountingStorage implements LogStorage {
  private final LogStorage storage;
  private final AtomicLong writes;

  CountingStorage(LogStorage storage, AtomicLong writes) {
    this.storage = storage;
    this.writes = writes;
  }

  @Override
  public Optional<RecoveredLog> recover(GroupId group) throws IOException {
    return storage.recover(group);
  }

  @Override
  public void write(List<LogWrite> batch) throws IOException {
    writes.incrementAndGet();
    storage.write(batch);
  }

  @Override
  public boolean supportsExtensions() {
    return storage.supportsExtensions();
  }

  @Override
  public Bytes facts(GroupId group) throws IOException {
    return storage.facts(group);
  }

  @Override
  public void writeWithFacts(List<LogWrite> batch, Map<GroupId, Bytes> facts) throws IOException {
    writes.incrementAndGet();
    storage.writeWithFacts(batch, facts);
  }

  @Override
  public Set<GroupId> groups() {
    return storage.groups();
  }

  @Override
  public void remove(GroupId group) throws IOException {
    storage.remove(group);
  }

  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    return storage.entries(group, from, through, maxBytes);
  }

  @Override
  public void onDamage(Consumer<IOException> listener) {
    storage.onDamage(listener);
  }

  @Override
  public boolean hasRoom() {
    return storage.hasRoom();
  }

  @Override
  public long missingBytes() {
    return storage.missingBytes();
  }

  @Override
  public long spareBytes() {
    return storage.spareBytes();
  }

  @Override
  public boolean reclaimSpace() throws IOException {
    return storage.reclaimSpace();
  }

  @Override
  public Optional<String> missingFile() {
    return storage.missingFile();
  }

  @Override
  public void close() throws IOException {
    storage.close();
  }
}
