// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/**
 * The content of a file on a {@link FaultyDisk}: what the system returns, and what the disk has. A
 * power failure keeps only some of the sectors that were written since the last sync.
 */
final class FaultyContent {
  static final int SECTOR_BYTES = 512;

  /** Content that the system has in memory. */
  private byte[] cached = new byte[0];

  private byte[] durable = new byte[0];

  /** Sectors that the next sync writes to the disk. */
  private final BitSet dirty = new BitSet();

  byte[] bytes() {
    return cached;
  }

  void write(byte[] bytes, int count, int position) {
    if (count == 0) {
      return;
    }
    cached = Arrays.copyOf(cached, Math.max(cached.length, position + count));
    System.arraycopy(bytes, 0, cached, position, count);
    dirty.set(position / SECTOR_BYTES, (position + count - 1) / SECTOR_BYTES + 1);
  }

  void sync() {
    durable = Arrays.copyOf(durable, cached.length);
    dirty.stream().forEach(this::persist);
    dirty.clear();
  }

  /** Fails to write to the disk, as some systems do: they drop the changes, but return them. */
  void failToSync(SplittableRandom random) {
    dirty.stream().filter(sector -> random.nextBoolean()).forEach(this::persist);
    dirty.clear();
  }

  void losePower(SplittableRandom random) {
    dirty.stream().filter(sector -> random.nextInt(3) > 0).forEach(this::persist);
    if (random.nextBoolean() && cached.length > durable.length) {
      durable = Arrays.copyOf(durable, cached.length);
    }
    dirty.clear();
    cached = durable.clone();
  }

  /** Loses all sectors that were written since the last sync, except these. */
  void losePowerKeeping(IntPredicate isKept) {
    dirty.stream().filter(isKept).forEach(this::persist);
    dirty.clear();
    cached = durable.clone();
  }

  private void persist(int sector) {
    int from = sector * SECTOR_BYTES;
    int to = Math.min(from + SECTOR_BYTES, cached.length);
    if (durable.length < to) {
      durable = Arrays.copyOf(durable, to);
    }
    System.arraycopy(cached, from, durable, from, to - from);
  }

  /** Changes a bit on the disk. */
  void damage(int position, int mask) {
    cached[position] ^= (byte) mask;
    durable = cached.clone();
  }

  FaultyContent copy() {
    FaultyContent copy = new FaultyContent();
    copy.cached = cached.clone();
    copy.durable = durable.clone();
    copy.dirty.or(dirty);
    return copy;
  }
}
