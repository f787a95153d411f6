// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BooleanSupplier;

/**
 * The content of a file, in sectors: the bytes that the system returns, and the bytes that are on
 * the medium. They differ after writes without a sync, and after a sync that failed.
 */
final class FileContent implements Unsynced {
  static final int SECTOR_BYTES = 512;

  private byte[] cached = new byte[0];
  private int size;

  /** Bytes on the medium. The array is as long as that of the cached bytes. */
  private byte[] durable = new byte[0];

  private int durableSize;

  /** Sectors that the next sync writes. */
  private final BitSet dirty = new BitSet();

  private int lastWriteAt;
  private int lastWriteBytes;

  int size() {
    return size;
  }

  void read(ByteBuffer target, long position) {
    if (position < size) {
      int count = (int) Math.min(target.remaining(), size - position);
      target.put(cached, (int) position, count);
    }
  }

  void write(ByteBuffer source, int position) {
    int count = source.remaining();
    if (count == 0) {
      return;
    }
    int end = position + count;
    if (end > cached.length) {
      int capacity = Math.max(end, 2 * cached.length) / SECTOR_BYTES * SECTOR_BYTES + SECTOR_BYTES;
      cached = Arrays.copyOf(cached, capacity);
      durable = Arrays.copyOf(durable, capacity);
    }
    source.get(cached, position, count);
    size = Math.max(size, end);
    lastWriteAt = position;
    lastWriteBytes = count;
    dirty.set(position / SECTOR_BYTES, (end - 1) / SECTOR_BYTES + 1);
  }

  @Override
  public int unsynced() {
    return dirty.cardinality();
  }

  @Override
  public void sync() {
    dirty.stream().forEach(this::persist);
    durableSize = size;
    dirty.clear();
  }

  private void persist(int sector) {
    int start = sector * SECTOR_BYTES;
    System.arraycopy(cached, start, durable, start, SECTOR_BYTES);
    durableSize = Math.max(durableSize, Math.min(size, start + SECTOR_BYTES));
  }

  @Override
  public void undoAllBut(int first) {
    int kept = 0;
    int oldSize = size;
    size = durableSize;
    for (int sector = dirty.nextSetBit(0); sector >= 0; sector = dirty.nextSetBit(sector + 1)) {
      int start = sector * SECTOR_BYTES;
      if (kept++ < first) {
        size = Math.max(size, Math.min(oldSize, start + SECTOR_BYTES));
      } else {
        System.arraycopy(durable, start, cached, start, SECTOR_BYTES);
        dirty.clear(sector);
      }
    }
  }

  /**
   * Writes some of the unsynced sectors. The others are lost, but the system still returns them and
   * does not try to write them again.
   */
  void failToSync(BooleanSupplier survives) {
    dirty.stream().filter(sector -> survives.getAsBoolean()).forEach(this::persist);
    dirty.clear();
  }

  /** Forgets everything that is not on the medium. Some unsynced sectors get there in time. */
  void losePower(BooleanSupplier survives) {
    failToSync(survives);
    cached = durable.clone();
    size = durableSize;
  }

  /** Returns the content of all unsynced sectors. */
  byte[] unsyncedBytes() {
    ByteBuffer bytes = ByteBuffer.allocate(dirty.cardinality() * SECTOR_BYTES);
    dirty.stream().forEach(sector -> bytes.put(cached, sector * SECTOR_BYTES, SECTOR_BYTES));
    return bytes.array();
  }

  /** Returns whether a sector contains anything but zeros. */
  boolean isUsed(int sector) {
    int start = sector * SECTOR_BYTES;
    for (int i = start; i < start + SECTOR_BYTES; i++) {
      if (cached[i] != 0) {
        return true;
      }
    }
    return false;
  }

  /** Replaces bytes on the medium, up to the end of the file. The system returns the new bytes. */
  void overwrite(int sector, byte[] bytes) {
    int start = sector * SECTOR_BYTES;
    int count = Math.min(bytes.length, size - start);
    System.arraycopy(bytes, 0, cached, start, count);
    System.arraycopy(bytes, 0, durable, start, count);
  }

  /** Flips a bit on the medium. The system returns the new bit. */
  void flip(int sector, int bit) {
    int at = sector * SECTOR_BYTES + bit / 8;
    cached[at] ^= (byte) (1 << bit % 8);
    durable[at] ^= (byte) (1 << bit % 8);
  }

  /** Flips the bit at this relative position, from 0 to 1, among the bytes of the last write. */
  void flipInLastWrite(double where) {
    flip(0, 8 * lastWriteAt + (int) (8 * lastWriteBytes * where));
  }

  /** Returns a synced file with the bytes that the system returns. */
  FileContent copy() {
    FileContent copy = new FileContent();
    copy.cached = cached.clone();
    copy.durable = cached.clone();
    copy.size = size;
    copy.durableSize = size;
    copy.lastWriteAt = lastWriteAt;
    copy.lastWriteBytes = lastWriteBytes;
    return copy;
  }
}
