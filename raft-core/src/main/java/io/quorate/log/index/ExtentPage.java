// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.format.Position;
import io.quorate.log.format.StoredRecord;
import io.quorate.log.index.Extents.Extent;
import io.quorate.log.index.GroupLog.Block;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The extents of consecutive entries of a group, in about five bytes each and 1 KiB in all.
 *
 * <pre>
 *   extent: distance from the end of the previous one / 8   size / 8   number of entries
 * </pre>
 *
 * <p>Each number has seven bits in a byte, the lowest first. The high bit says that a byte follows.
 */
final class ExtentPage {
  private static final int FULL_BYTES = 1 << 10;
  private static final int MAX_ENCODED_BYTES = 16;

  /** Memory of a page besides its encoded extents. */
  private static final int OBJECT_BYTES = 96;

  /** Size from which an extent gets no further block. So much must be read to find an entry. */
  private static final int FULL_EXTENT_BYTES = 32 << 10;

  /** Gap that never divides an extent. The hard state and the end of a batch are smaller. */
  private static final int SMALL_GAP_BYTES = 256;

  private final long firstIndex;
  private long lastIndex;
  private byte[] encoded = new byte[MAX_ENCODED_BYTES];
  private int size;

  /** End of the last extent. */
  private long end;

  // The last extent may still grow, and is then encoded again.
  private int lastEncodedAt;
  private long lastGap;
  private long lastStart;
  private int lastEntries;

  ExtentPage(Block first) {
    firstIndex = first.firstIndex();
    lastIndex = firstIndex - 1;
    add(first);
  }

  /** Returns whether a later block of the segment can be added. */
  boolean accepts(Block block) {
    return block.firstIndex() == lastIndex + 1 && size < FULL_BYTES;
  }

  void add(Block block) {
    long start = Position.offset(block.position());
    boolean isNear = start - end <= Math.max(SMALL_GAP_BYTES, block.bytes());
    if (size == 0 || !isNear || end - lastStart >= FULL_EXTENT_BYTES) {
      lastEncodedAt = size;
      lastGap = start - end;
      lastStart = start;
      lastEntries = 0;
    }
    end = start + block.bytes();
    lastIndex += block.entries();
    lastEntries += block.entries();
    size = lastEncodedAt;
    if (encoded.length < size + MAX_ENCODED_BYTES) {
      encoded = Arrays.copyOf(encoded, Math.min(size + size / 2, FULL_BYTES) + MAX_ENCODED_BYTES);
    }
    put(lastGap / StoredRecord.ALIGNMENT);
    put((end - lastStart) / StoredRecord.ALIGNMENT);
    put(lastEntries);
  }

  private void put(long number) {
    long rest = number;
    for (; rest > 0x7f; rest >>>= 7) {
      encoded[size++] = (byte) (rest | 0x80);
    }
    encoded[size++] = (byte) rest;
  }

  private static long take(ByteBuffer source) {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = source.get();
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  /** Returns the extents of a page that begins with this index. */
  static List<Extent> decode(long firstIndex, ByteBuffer encoded) {
    List<Extent> extents = new ArrayList<>();
    long end = 0;
    long lastIndex = firstIndex - 1;
    while (encoded.hasRemaining()) {
      long start = end + take(encoded) * StoredRecord.ALIGNMENT;
      end = start + take(encoded) * StoredRecord.ALIGNMENT;
      lastIndex += take(encoded);
      extents.add(new Extent(start, end, lastIndex));
    }
    return extents;
  }

  int memoryBytes() {
    return OBJECT_BYTES + encoded.length;
  }

  ByteBuffer encoded() {
    return ByteBuffer.wrap(encoded, 0, size);
  }

  Range range() {
    return new Range(firstIndex, lastIndex, end);
  }

  /**
   * The entries of a page.
   *
   * @param end offset behind the last record
   */
  record Range(long firstIndex, long lastIndex, long end) {
    /** See {@link Extents#around}. */
    boolean has(long anchor, long index) {
      return end > anchor && firstIndex <= index && index <= lastIndex;
    }
  }
}
