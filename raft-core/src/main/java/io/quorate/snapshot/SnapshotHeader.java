// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import io.quorate.spi.disk.SnapshotFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;

/**
 * The header of a snapshot's file, which identifies the group and the snapshot. After it, the file
 * contains a {@link ResumeOffset}, which is not used after the publication, and the content.
 *
 * <p>Sizes are in bytes:
 *
 * <pre>
 * header  "QRTSNAPS" (8)  format 3 (4)  body size (4)  body  crc (4)
 * body    group (8)  index (8)  term (8)  configuration index (8)  content size (8)
 *         content crc (4)  time (8)  count (4)  left-out indexes (8 each)  configuration
 * then    durable bytes of a partial file (8)  crc (4)  content
 * </pre>
 */
record SnapshotHeader(GroupId group, StoredSnapshot snapshot) {
  private static final SnapshotFormat FORMAT = new SnapshotFormat("QRTSNAPS", 3, "a snapshot");

  /** Returns the offset of the {@link ResumeOffset} in the file. */
  static int markOffset(SnapshotMetadata metadata) {
    return FORMAT.encode(GroupId.FIRST, new StoredSnapshot(metadata, 0, 0)).size();
  }

  /**
   * Returns the offset of the content in the file. It does not depend on the size of the content.
   */
  static int contentOffset(SnapshotMetadata metadata) {
    return markOffset(metadata) + ResumeOffset.BYTES;
  }

  int contentOffset() {
    return contentOffset(snapshot.metadata());
  }

  /** Returns the size of the complete file. */
  long fileBytes() {
    return snapshot.size() + contentOffset();
  }

  /** Writes this header and an empty mark to the beginning of a file. */
  void write(FileChannel channel) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(contentOffset());
    FORMAT.encode(group, snapshot).writeTo(buffer);
    FileBytes.write(channel, buffer.rewind(), 0);
  }

  /**
   * Reads the header of a file.
   *
   * @throws IOException if the header is missing, damaged or of another format; the message says
   *     which
   */
  static SnapshotHeader read(FileChannel channel) throws IOException {
    return FORMAT.read(Channels.newInputStream(channel.position(0)), SnapshotHeader::new);
  }

  @Override
  public String toString() {
    return "the snapshot of " + group + " up to " + snapshot.metadata().lastIncluded();
  }
}
