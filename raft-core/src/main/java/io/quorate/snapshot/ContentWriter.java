// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.zip.CRC32C;

/** Appends content to the file of a snapshot, through a small buffer. */
final class ContentWriter {
  private final FileChannel channel;
  private final long contentOffset;
  private final long begin;
  private final CRC32C crc = new CRC32C();
  private final ByteBuffer buffer = ByteBuffer.allocate(FileBytes.PIECE);
  private long written;

  /**
   * Creates a writer that continues after the existing content.
   *
   * @param contentOffset offset of the content in the file
   * @param begin number of content bytes that the file already contains
   */
  ContentWriter(FileChannel channel, long contentOffset, long begin) {
    this.channel = channel;
    this.contentOffset = contentOffset;
    this.begin = begin;
    this.written = begin;
    clearBuffer();
  }

  /** Returns the size of the content, including the bytes in the buffer. */
  long position() {
    return written + buffer.position();
  }

  void write(byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    crc.update(bytes, offset, length);
    int done = 0;
    while (done < length) {
      int some = Math.min(length - done, buffer.remaining());
      buffer.put(bytes, offset + done, some);
      done += some;
      if (!buffer.hasRemaining()) {
        flush();
      }
    }
  }

  /** Writes the buffer to the file. */
  void flush() throws IOException {
    int some = buffer.flip().remaining();
    FileBytes.write(channel, buffer, contentOffset + written);
    written += some;
    clearBuffer();
  }

  /** Lets the next write end at a multiple of its full size, which costs the kernel less time. */
  private void clearBuffer() {
    buffer.clear().limit(FileBytes.PIECE - (int) ((contentOffset + written) % FileBytes.PIECE));
  }

  /**
   * Returns the CRC32C of all content. Reads the content back if a part of it was written earlier.
   */
  int checksum() throws IOException {
    flush();
    return begin == 0 ? (int) crc.getValue() : FileBytes.checksum(channel, contentOffset, written);
  }
}
