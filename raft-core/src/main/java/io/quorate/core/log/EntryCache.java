// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.model.LogEntry;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest entries of a log in memory, with a limit in bytes.
 *
 * <p>The cache must be truncated together with the log. If a removed entry stayed here, this server
 * would send and apply it instead of the entry that took its index.
 */
public final class EntryCache {
  private static final int MIN_SLOTS = 64;

  private long maxBytes;
  private LogEntry[] ring = new LogEntry[MIN_SLOTS];

  /** Weights of the entries. Old entries are in no cache of the CPU any more. */
  private int[] weights = new int[MIN_SLOTS];

  private long firstIndex;
  private int size;
  private long bytes;

  /**
   * Creates an empty cache.
   *
   * @param firstIndex index of the first entry that will be added
   */
  public EntryCache(long firstIndex, long maxBytes) {
    this.firstIndex = firstIndex;
    this.maxBytes = maxBytes;
  }

  /**
   * Returns the index of the oldest entry, or of the next one to be added if the cache is empty.
   */
  public long firstIndex() {
    return firstIndex;
  }

  public long bytes() {
    return bytes;
  }

  boolean isHalfEmpty() {
    return bytes <= maxBytes / 2;
  }

  /** Changes the limit. It takes effect with the next call of {@link #evict}. */
  void limit(long newMaxBytes) {
    maxBytes = newMaxBytes;
  }

  /** Gives up the slots that a larger limit has left behind. */
  void shrink() {
    int slots = Math.max(MIN_SLOTS, Integer.highestOneBit(size) * 4);
    if (slots < ring.length) {
      resize(slots);
    }
  }

  /** Adds the entry after the last one. */
  public void append(LogEntry entry) {
    if (size == ring.length) {
      resize(ring.length * 2);
    }
    int slot = slot(entry.index());
    ring[slot] = entry;
    weights[slot] = entry.weight();
    size++;
    bytes += weights[slot];
  }

  /** Removes all entries from this index on. */
  public void truncateFrom(long index) {
    while (size > 0 && firstIndex + size > index) {
      size--;
      forget(firstIndex + size);
    }
    if (size == 0) {
      firstIndex = Math.min(firstIndex, index);
    }
  }

  /**
   * Removes all entries.
   *
   * @param index index of the next entry that will be added
   */
  public void restart(long index) {
    Arrays.fill(ring, null);
    size = 0;
    bytes = 0;
    firstIndex = index;
  }

  /**
   * Removes the oldest entries until the limit is kept. An eighth of the limit is enough for
   * entries that probably nobody needs any more. Much memory that is used only once keeps the
   * garbage collector busy.
   *
   * @param through index of the last entry that may be removed
   * @param settled index up to which all servers have the entries and this one has applied them
   */
  public void evict(long through, long settled) {
    while (firstIndex <= through && bytes > (firstIndex <= settled ? maxBytes / 8 : maxBytes)) {
      forget(firstIndex);
      firstIndex++;
      size--;
    }
  }

  public boolean contains(long index) {
    return index >= firstIndex && index < firstIndex + size;
  }

  /**
   * Returns consecutive entries, at least one, or null if the first one is not in memory.
   *
   * @param through index of the last entry that the result may contain
   */
  public @Nullable List<LogEntry> slice(
      long from, long through, int maxEntries, long maxSliceBytes) {
    if (!contains(from)) {
      return null;
    }
    int limit = (int) Math.min(maxEntries, through - from + 1);
    int count = 1;
    long sliceBytes = weights[slot(from)];
    while (count < limit) {
      sliceBytes += weights[slot(from + count)];
      if (sliceBytes > maxSliceBytes) {
        break;
      }
      count++;
    }
    LogEntry[] slice = new LogEntry[count];
    for (int i = 0; i < count; i++) {
      slice[i] = ring[slot(from + i)];
    }
    // The list is unmodifiable, so messages and effects can share it without a copy.
    return List.of(slice);
  }

  private int slot(long index) {
    return (int) index & (ring.length - 1);
  }

  @SuppressWarnings("NullAway") // Slots without an entry are never read.
  private void forget(long index) {
    int slot = slot(index);
    bytes -= weights[slot];
    ring[slot] = null;
  }

  private void resize(int slots) {
    LogEntry[] old = ring;
    int[] oldWeights = weights;
    ring = new LogEntry[slots];
    weights = new int[ring.length];
    for (long index = firstIndex; index < firstIndex + size; index++) {
      int oldSlot = (int) index & (old.length - 1);
      ring[slot(index)] = old[oldSlot];
      weights[slot(index)] = oldWeights[oldSlot];
    }
  }
}
