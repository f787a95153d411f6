// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.format.Position;
import io.quorate.log.index.GroupLog.Block;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The places at which some of a group's entries begin. A reader starts at the last anchor before an
 * entry and reads on, up to the next anchor's index; these entries are a <i>run</i>. Each segment
 * repeats all anchors, so they are few, and {@link Extents} supply the places between them.
 *
 * <p>A reader ignores truncations and stays in its segment. So a group has an anchor in each
 * segment with its entries, and after each truncation and each piece of a copy.
 *
 * <p>The positions rise with the indexes. So the first anchor names the oldest segment that the
 * group needs.
 */
final class SparseIndex {
  /** Size of the group's blocks from which a run gets no further block. */
  static final int FULL_RUN_BYTES = 512 << 10;

  /** A quarter of the distance between the anchors in a log that has never had extents. */
  private static final int MIN_DENSE_BYTES = 8 << 10;

  private long[] indexes = new long[2];
  private long[] positions = new long[2];

  /** Size of the group's blocks from each anchor to the next one. */
  private int[] runBytes = new int[2];

  private long totalBytes;
  private int size;

  boolean isEmpty() {
    return size == 0;
  }

  int size() {
    return size;
  }

  long index(int number) {
    return indexes[number];
  }

  /** Returns a {@link Position}. */
  long position(int number) {
    return positions[number];
  }

  int runBytes(int number) {
    return runBytes[number];
  }

  /** Returns the size of the blocks of all anchors. */
  long totalBytes() {
    return totalBytes;
  }

  void addRunBytes(int number, long bytes) {
    int added = (int) Math.min(bytes, Integer.MAX_VALUE - runBytes[number]);
    runBytes[number] += added;
    totalBytes += added;
  }

  /** Notes blocks that follow all others. They get anchors where a run ends. */
  void add(List<Block> blocks, boolean firstNeedsAnchor) {
    boolean isNeeded = firstNeedsAnchor;
    for (Block block : blocks) {
      if (isNeeded || endsRun(block.position())) {
        add(block.firstIndex(), block.position());
        isNeeded = false;
      }
      addRunBytes(size - 1, block.bytes());
    }
  }

  private boolean endsRun(long position) {
    return Position.segment(positions[size - 1]) != Position.segment(position)
        || runBytes[size - 1] >= FULL_RUN_BYTES;
  }

  /** Returns whether a run is not small, and takes a quarter of the file up to the next anchor. */
  boolean isDense(int number) {
    return number + 1 < size
        && runBytes[number] >= MIN_DENSE_BYTES
        && positions[number + 1] - positions[number] <= 4L * runBytes[number];
  }

  private void add(long index, long position) {
    if (size == indexes.length) {
      int capacity = size + 2 + size / 8;
      indexes = Arrays.copyOf(indexes, capacity);
      positions = Arrays.copyOf(positions, capacity);
      runBytes = Arrays.copyOf(runBytes, capacity);
    }
    runBytes[size] = 0;
    indexes[size] = index;
    positions[size] = position;
    size++;
  }

  /** Returns the number of the last anchor up to this index, or -1 if there is none. */
  int floor(long index) {
    int found = Arrays.binarySearch(indexes, 0, size, index);
    return found >= 0 ? found : -found - 2;
  }

  /** Returns the size of the binary form. */
  int bytes() {
    return Integer.BYTES + 20 * size;
  }

  /**
   * Writes the binary form: the number of anchors, the index and position of each, and then the
   * size of each run. The sizes only guide the {@code LogCleaner}. They end the record, and a
   * record of preview 2 lacks them.
   */
  void write(ByteBuffer target) {
    target.putInt(size);
    for (int i = 0; i < size; i++) {
      target.putLong(indexes[i]).putLong(positions[i]);
    }
    for (int i = 0; i < size; i++) {
      target.putInt(runBytes[i]);
    }
  }

  static SparseIndex read(ByteBuffer source) {
    SparseIndex sparseIndex = new SparseIndex();
    for (int left = source.getInt(); left > 0; left--) {
      sparseIndex.add(source.getLong(), source.getLong());
    }
    for (int i = 0; i < sparseIndex.size && source.hasRemaining(); i++) {
      sparseIndex.addRunBytes(i, source.getInt());
    }
    return sparseIndex;
  }

  /** Returns a copy of the first anchors. */
  SparseIndex first(int count) {
    SparseIndex first = new SparseIndex();
    for (int i = 0; i < count; i++) {
      first.add(indexes[i], positions[i]);
      first.addRunBytes(i, runBytes[i]);
    }
    return first;
  }

  /** Removes the anchors from this index on. */
  void removeFrom(long index) {
    int kept = floor(index - 1) + 1;
    subtract(kept, size);
    size = kept;
  }

  /** Removes the anchors that are not needed to find this index and later ones. */
  void removeBefore(long index) {
    int first = Math.max(0, floor(index));
    subtract(0, first);
    size -= first;
    if (first > 0) {
      indexes = Arrays.copyOfRange(indexes, first, first + Math.max(2, size));
      positions = Arrays.copyOfRange(positions, first, first + Math.max(2, size));
      runBytes = Arrays.copyOfRange(runBytes, first, first + Math.max(2, size));
    }
  }

  private void subtract(int from, int to) {
    for (int i = from; i < to; i++) {
      totalBytes -= runBytes[i];
    }
  }

  /** Adds the segments of all anchors to a set. */
  void addSegmentsTo(Set<Long> segments) {
    for (int i = 0; i < size; i++) {
      segments.add(Position.segment(positions[i]));
    }
  }
}
