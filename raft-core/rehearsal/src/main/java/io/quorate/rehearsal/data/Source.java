// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;

/** The stored logs and snapshots of a server. */
public interface Source extends AutoCloseable {
  /** A snapshot whose content has not been read yet. */
  record Snapshot(SnapshotMetadata metadata, Content content) {}

  /** The sessions and the state in a snapshot. */
  interface Content {
    void copyTo(OutputStream out) throws IOException;
  }

  Set<GroupId> groups() throws IOException;

  RecoveredLog log(GroupId group) throws IOException;

  Bytes facts(GroupId group) throws IOException;

  List<LogEntry> entries(GroupId group, long from, long through, long maxBytes) throws IOException;

  List<Snapshot> snapshots(GroupId group) throws IOException;

  @Override
  void close() throws IOException;
}
