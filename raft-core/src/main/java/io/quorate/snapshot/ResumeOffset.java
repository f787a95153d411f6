// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.SnapshotMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/**
 * A note in the file of a received snapshot: the number of content bytes that are durable. A power
 * failure can leave any bytes after them.
 *
 * <p>The sink writes the mark after it has synced these bytes. The mark itself needs no sync: if a
 * crash loses the mark, an older mark remains, which is also true. A damaged mark counts as 0.
 */
final class ResumeOffset {
  static final int BYTES = 12;

  private ResumeOffset() {}

  static void write(FileChannel channel, SnapshotMetadata metadata, long synced)
      throws IOException {
    ByteBuffer mark = ByteBuffer.allocate(BYTES).putLong(synced).putInt(crc(synced));
    FileBytes.write(channel, mark.flip(), SnapshotHeader.markOffset(metadata));
  }

  /** Returns the number of durable content bytes, or 0 if the mark is missing or damaged. */
  static long read(FileChannel channel, SnapshotHeader header) throws IOException {
    long offset = SnapshotHeader.markOffset(header.snapshot().metadata());
    ByteBuffer mark = FileBytes.read(channel, offset, BYTES);
    if (mark.remaining() < BYTES) {
      return 0;
    }
    long synced = mark.getLong();
    boolean valid = mark.getInt() == crc(synced)
        && synced >= 0
        && synced <= header.snapshot().size()
        && synced <= channel.size() - header.contentOffset();
    return valid ? synced : 0;
  }

  private static int crc(long synced) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(synced).flip());
    return (int) crc.getValue();
  }
}
