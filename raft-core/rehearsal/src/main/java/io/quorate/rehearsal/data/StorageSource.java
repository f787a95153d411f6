// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Any storage, which the caller opens and closes. */
public record StorageSource(LogStorage storage, SnapshotStore store) implements Source {
  @Override
  public Set<GroupId> groups() throws IOException {
    return new TreeSet<>(storage.groups());
  }

  @Override
  public RecoveredLog log(GroupId group) throws IOException {
    return storage.recover(group).orElseThrow();
  }

  @Override
  public Bytes facts(GroupId group) throws IOException {
    return storage.facts(group);
  }

  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    return storage.entries(group, from, through, maxBytes);
  }

  @Override
  public List<Snapshot> snapshots(GroupId group) throws IOException {
    return store.list(group).stream()
        .map(stored -> new Snapshot(stored.metadata(), out -> {
          try (InputStream in = store.open(group, stored)) {
            in.transferTo(out);
          }
        }))
        .toList();
  }

  @Override
  public void close() {}
}
