// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.snapshot.SnapshotDirectory.Draft;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.channels.FileChannel;

/**
 * Writes a snapshot that a leader sends. The header comes first, then the content.
 *
 * <p>From time to time the sink syncs the content and stores its size in a {@link ResumeOffset}.
 * After a crash the leader continues from there.
 */
final class ReceivedSnapshotSink extends SnapshotSink {
  private final SnapshotDirectory directory;
  private final SnapshotHeader header;
  private final Draft draft;
  private final ContentWriter content;
  private final long syncBytes;
  private final BackgroundSync syncs;

  /** Size of the content when the last sync began. */
  private long synced;

  private ReceivedSnapshotSink(
      SnapshotDirectory directory,
      SnapshotHeader header,
      Draft draft,
      long synced,
      long syncBytes) {
    this.directory = directory;
    this.header = header;
    this.draft = draft;
    this.syncs = directory.newBackgroundSync();
    this.content = new ContentWriter(draft.channel(), header.contentOffset(), synced);
    this.synced = synced;
    this.syncBytes = syncBytes;
  }

  /** Opens a sink that continues after the durable part of the content. */
  static ReceivedSnapshotSink open(
      SnapshotDirectory directory, SnapshotHeader header, Draft draft, long syncBytes)
      throws IOException {
    try {
      long synced = resume(draft.channel(), header);
      return new ReceivedSnapshotSink(directory, header, draft, synced, syncBytes);
    } catch (IOException e) {
      directory.release(draft);
      throw e;
    }
  }

  private static long resume(FileChannel channel, SnapshotHeader header) throws IOException {
    long synced = hasHeader(channel, header) ? ResumeOffset.read(channel, header) : 0;
    if (synced == 0) {
      channel.truncate(0);
      header.write(channel);
    } else {
      // A power failure can leave any bytes after the durable part.
      channel.truncate(header.contentOffset() + synced);
    }
    return synced;
  }

  @SuppressWarnings("UnusedException") // A crash before the first sync can leave any header.
  private static boolean hasHeader(FileChannel channel, SnapshotHeader header) {
    try {
      return channel.size() > 0 && SnapshotHeader.read(channel).equals(header);
    } catch (IOException e) {
      return false;
    }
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
      throw closeAfter(e);
    }
  }

  @Override
  public void flush() throws IOException {
    try {
      if (directory.isOpen(draft)) {
        sync();
      }
    } catch (IOException e) {
      throw closeAfter(e);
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
    directory.requireSpace(header.snapshot().size() - content.position());
    if (synced == 0) {
      directory.syncNames();
    }
    content.flush();
    long size = content.position();
    synced = size;
    return () -> {
      directory.sync(draft);
      ResumeOffset.write(draft.channel(), header.snapshot().metadata(), size);
    };
  }

  @Override
  public StoredSnapshot publish() throws IOException {
    directory.requireOpen(draft);
    try {
      requireAnnounced();
      syncs.await();
      directory.sync(draft);
      directory.publish(draft, header);
      return header.snapshot();
    } catch (IOException e) {
      throw closeAfter(e);
    }
  }

  /** Discards the content if its size or checksum differs from what the leader announced. */
  private void requireAnnounced() throws IOException {
    StoredSnapshot announced = header.snapshot();
    String difference = content.position() != announced.size()
        ? "has " + content.position() + " bytes instead of " + announced.size()
        : content.checksum() != announced.checksum() ? "does not match its checksum" : "";
    if (!difference.isEmpty()) {
      discard();
      throw new IOException("the received content of " + header + " " + difference);
    }
  }

  /**
   * Closes the sink after a failure. A second sync could succeed although the kernel has dropped
   * the bytes that it failed to write. So only the content before the mark can be trusted.
   */
  private IOException closeAfter(IOException failure) {
    syncs.close();
    try {
      directory.release(draft);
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
    if (!directory.isOpen(draft)) {
      return;
    }
    try {
      sync();
    } finally {
      directory.release(draft);
    }
  }
}
