// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.snapshot.SnapshotDirectory.Draft;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.channels.FileChannel;

/**
 * Writes a snapshot that a leader sends. The header comes first, then the content.
 *
 * <p>From time to time the sink syncs the content and stores its size in a {@link ResumeOffset}.
 * After a crash the leader continues from there.
 */
final class ReceivedSnapshotSink extends DraftSink {
  private final SnapshotHeader header;

  private ReceivedSnapshotSink(
      SnapshotDirectory directory,
      SnapshotHeader header,
      Draft draft,
      long synced,
      long syncBytes) {
    super(directory, draft, header.contentOffset(), synced, syncBytes);
    this.header = header;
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
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  BackgroundSync.Sync prepareSync(long from, long to) throws IOException {
    directory.requireSpace(header.snapshot().size() - to);
    if (from == 0) {
      directory.syncNames();
    }
    return () -> {
      directory.sync(draft);
      ResumeOffset.write(draft.channel(), header.snapshot().metadata(), to);
    };
  }

  /** Discards the content if its size or checksum differs from what the leader announced. */
  @Override
  SnapshotHeader complete() throws IOException {
    StoredSnapshot announced = header.snapshot();
    String difference = content.position() != announced.size()
        ? "has " + content.position() + " bytes instead of " + announced.size()
        : content.checksum() != announced.checksum() ? "does not match its checksum" : "";
    if (!difference.isEmpty()) {
      discard();
      throw new IOException("the received content of " + header + " " + difference);
    }
    return header;
  }

  /**
   * Closes the sink after a failure. A second sync could succeed although the kernel has dropped
   * the bytes that it failed to write. So only the content before the mark can be trusted.
   */
  @Override
  void abandon() throws IOException {
    directory.release(draft);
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
