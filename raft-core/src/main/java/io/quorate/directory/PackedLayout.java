// SPDX-License-Identifier: Apache-2.0
package io.quorate.directory;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The origin of each byte in the stream of a {@link PackedDirectory}, so that any part can be read
 * again from the files. No file stays open, because a database may have thousands.
 */
public final class PackedLayout {
  /** Largest read. The JDK keeps a native buffer of this size for each thread. */
  private static final int READ_BYTES = 128 << 10;

  private interface Part {
    void copy(long offset, int length, ByteBuffer target) throws IOException;
  }

  private record Placed(long begin, Part part) {}

  /** The parts by the offset of their end. None is empty. */
  private final TreeMap<Long, Placed> parts = new TreeMap<>();

  private long size;

  PackedLayout() {}

  void addBytes(byte[] bytes) {
    add(bytes.length, (offset, length, target) -> target.put(bytes, (int) offset, length));
  }

  void addFile(Path file, long bytes) {
    add(bytes, (offset, length, target) -> copy(file, offset, length, target));
  }

  private void add(long bytes, Part part) {
    if (bytes > 0) {
      parts.put(size + bytes, new Placed(size, part));
      size += bytes;
    }
  }

  /** Fills a buffer with the bytes of the stream from this offset on. */
  public void read(long offset, ByteBuffer target) throws IOException {
    for (long at = offset; target.hasRemaining(); ) {
      Map.Entry<Long, Placed> next = parts.higherEntry(at);
      if (next == null) {
        throw new EOFException("the packed directory ends after " + size + " bytes");
      }
      int length = (int) Math.min(target.remaining(), next.getKey() - at);
      next.getValue().part.copy(at - next.getValue().begin, length, target);
      at += length;
    }
  }

  private static void copy(Path file, long offset, int length, ByteBuffer target)
      throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      for (int done = 0; done < length; ) {
        ByteBuffer piece = target.slice(target.position(), Math.min(READ_BYTES, length - done));
        int count = channel.read(piece, offset + done);
        if (count < 0) {
          throw PackedDirectory.changed(file);
        }
        target.position(target.position() + count);
        done += count;
      }
    }
  }
}
