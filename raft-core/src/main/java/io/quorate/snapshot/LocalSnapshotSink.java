// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.snapshot.SnapshotDirectory.Draft;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;

/**
 * Writes a snapshot of this server's state machine. The size and the checksum are known only at the
 * end. So the sink leaves room for the header and writes it last.
 */
final class LocalSnapshotSink extends DraftSink {
  private final GroupId group;
  private final SnapshotMetadata metadata;

  LocalSnapshotSink(
      SnapshotDirectory directory,
      GroupId group,
      SnapshotMetadata metadata,
      Draft draft,
      long syncBytes) {
    super(directory, draft, SnapshotHeader.contentOffset(metadata), 0, syncBytes);
    this.group = group;
    this.metadata = metadata;
  }

  @Override
  BackgroundSync.Sync prepareSync(long from, long to) {
    return () -> directory.sync(draft);
  }

  @Override
  SnapshotHeader complete() throws IOException {
    StoredSnapshot snapshot = new StoredSnapshot(metadata, content.position(), content.checksum());
    SnapshotHeader header = new SnapshotHeader(group, snapshot);
    header.write(draft.channel());
    return header;
  }

  /**
   * Discards the snapshot after a failure, because its file may then contain anything. Also makes
   * room for the next attempt, without which a full log could not be compacted.
   */
  @Override
  void abandon() throws IOException {
    directory.remove(draft);
    directory.discardIdleParts();
  }

  @Override
  public void close() throws IOException {
    discard();
  }
}
