// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.snapshot.SnapshotDirectory.Draft;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;

/**
 * A sink that fills a draft and publishes it. It syncs in steps, because the syncs of the log would
 * wait behind one large sync.
 */
abstract class DraftSink extends SnapshotSink {
  final SnapshotDirectory directory;
  final Draft draft;
  final ContentWriter content;
  private final long syncBytes;
  private final BackgroundSync syncs;

  /** Size of the content when the last sync began. */
  private long synced;

  DraftSink(
      SnapshotDirectory directory, Draft draft, long contentOffset, long synced, long syncBytes) {
    this.directory = directory;
    this.draft = draft;
    this.syncs = directory.newBackgroundSync();
    this.content = new ContentWriter(draft.channel(), contentOffset, synced);
    this.synced = synced;
    this.syncBytes = syncBytes;
  }

  /** Runs before the buffer is written, and returns the sync of this range of the content. */
  abstract BackgroundSync.Sync prepareSync(long from, long to) throws IOException;

  /** Writes all that the file still lacks, and returns its header. */
  abstract SnapshotHeader complete() throws IOException;

  /** Ends the use of the draft after a failure. No sync runs any more. */
  abstract void abandon() throws IOException;

  @Override
  public final long position() {
    return content.position();
  }

  @Override
  public final void write(byte[] bytes, int offset, int length) throws IOException {
    directory.requireOpen(draft);
    try {
      content.write(bytes, offset, length);
      if (content.position() - synced >= syncBytes) {
        syncs.begin(endStep());
      }
    } catch (IOException e) {
      throw abandonAfter(e);
    }
  }

  @Override
  public final void flush() throws IOException {
    try {
      if (directory.isOpen(draft)) {
        sync();
      }
    } catch (IOException e) {
      throw abandonAfter(e);
    }
  }

  final void sync() throws IOException {
    syncs.await();
    if (content.position() > synced) {
      endStep().run();
    }
  }

  /** Writes the buffer to the file, and returns the sync of the content so far. */
  private BackgroundSync.Sync endStep() throws IOException {
    BackgroundSync.Sync step = prepareSync(synced, content.position());
    content.flush();
    synced = content.position();
    return step;
  }

  @Override
  public final StoredSnapshot publish() throws IOException {
    directory.requireOpen(draft);
    try {
      SnapshotHeader header = complete();
      syncs.await();
      directory.sync(draft);
      directory.publish(draft, header);
      return header.snapshot();
    } catch (IOException e) {
      throw abandonAfter(e);
    }
  }

  private IOException abandonAfter(IOException failure) {
    syncs.close();
    try {
      abandon();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  @Override
  public final void discard() throws IOException {
    syncs.close();
    directory.remove(draft);
  }
}
