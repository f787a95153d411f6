// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.snapshot.SnapshotDirectory.Draft;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;

/**
 * Writes a snapshot of this server's state machine. The size and the checksum are known only at the
 * end. So the sink leaves room for the header and writes it last.
 *
 * <p>The sink syncs in steps, because the syncs of the log would wait behind one large sync.
 */
final class LocalSnapshotSink extends SnapshotSink {
  private final SnapshotDirectory directory;
  private final GroupId group;
  private final SnapshotMetadata metadata;
  private final Draft draft;
  private final ContentWriter content;
  private final long syncBytes;
  private final BackgroundSync syncs;

  /** Size of the content when the last sync began. */
  private long synced;

  LocalSnapshotSink(
      SnapshotDirectory directory,
      GroupId group,
      SnapshotMetadata metadata,
      Draft draft,
      long syncBytes) {
    this.syncBytes = syncBytes;
    this.directory = directory;
    this.group = group;
    this.metadata = metadata;
    this.draft = draft;
    this.syncs = directory.newBackgroundSync();
    this.content = new ContentWriter(draft.channel(), SnapshotHeader.contentOffset(metadata), 0);
  }

  @Override
  public long position() {
    return content.position();
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    directory.requireOpen(draft);
    try {
      content.write(bytes, offset, length);
      if (content.position() - synced >= syncBytes) {
        syncs.begin(endStep());
      }
    } catch (IOException e) {
      throw discardAfter(e);
    }
  }

  @Override
  public void flush() throws IOException {
    try {
      if (directory.isOpen(draft)) {
        sync();
      }
    } catch (IOException e) {
      throw discardAfter(e);
    }
  }

  private void sync() throws IOException {
    syncs.await();
    if (content.position() > synced) {
      endStep().run();
    }
  }

  /** Writes the buffer to the file, and returns the sync of the content so far. */
  private BackgroundSync.Sync endStep() throws IOException {
    content.flush();
    synced = content.position();
    return () -> directory.sync(draft);
  }

  @Override
  public StoredSnapshot publish() throws IOException {
    directory.requireOpen(draft);
    try {
      int checksum = content.checksum();
      StoredSnapshot snapshot = new StoredSnapshot(metadata, content.position(), checksum);
      SnapshotHeader header = new SnapshotHeader(group, snapshot);
      header.write(draft.channel());
      syncs.await();
      directory.sync(draft);
      directory.publish(draft, header);
      return snapshot;
    } catch (IOException e) {
      throw discardAfter(e);
    }
  }

  /**
   * Discards the snapshot after a failure, because its file may then contain anything. Also makes
   * room for the next attempt, without which a full log could not be compacted.
   */
  private IOException discardAfter(IOException failure) {
    syncs.close();
    try {
      directory.remove(draft);
      directory.discardIdleParts();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  @Override
  public void discard() throws IOException {
    syncs.close();
    directory.remove(draft);
  }

  @Override
  public void close() throws IOException {
    discard();
  }
}
