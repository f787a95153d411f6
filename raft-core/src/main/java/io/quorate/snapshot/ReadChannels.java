// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the files of snapshots open while they are sent in chunks. Closes the least recently used
 * file if too many are open.
 */
final class ReadChannels {
  private static final int MAX_OPEN = 16;

  private final SnapshotDirectory directory;

  /** Open files. The most recently used file is the last one. */
  private final Map<SnapshotHeader, FileChannel> open = new LinkedHashMap<>(16, 0.75f, true);

  ReadChannels(SnapshotDirectory directory) {
    this.directory = directory;
  }

  /** Reads a part of a snapshot's content. The part must not extend past the end. */
  byte[] read(SnapshotHeader header, long offset, int length) throws IOException {
    while (true) {
      FileChannel channel = channel(header);
      try {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        FileBytes.fill(channel, bytes, header.contentOffset() + offset);
        return bytes.array();
      } catch (ClosedByInterruptException e) {
        throw e;
      } catch (ClosedChannelException _) {
        // The file was closed by an interrupt of another reader, to limit the number of open files,
        // for its replacement, or together with the snapshot or the store. The next attempt opens
        // the file again, or fails if it does not exist.
        forget(header, channel);
      }
    }
  }

  private synchronized FileChannel channel(SnapshotHeader header) throws IOException {
    FileChannel channel = open.get(header);
    if (channel == null) {
      channel = directory.openChunkReader(header);
      open.put(header, channel);
      if (open.size() > MAX_OPEN) {
        Iterator<FileChannel> leastRecent = open.values().iterator();
        directory.closeReader(leastRecent.next());
        leastRecent.remove();
      }
    }
    return channel;
  }

  /** Closes the file of a deleted snapshot. An open file would keep its space on the disk. */
  synchronized void forget(SnapshotHeader header) throws IOException {
    forget(header, open.get(header));
  }

  private synchronized void forget(SnapshotHeader header, @Nullable FileChannel channel)
      throws IOException {
    if (channel != null && open.remove(header, channel)) {
      directory.closeReader(channel);
    }
  }
}
