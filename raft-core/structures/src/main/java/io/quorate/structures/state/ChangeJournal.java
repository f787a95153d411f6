// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the latest changes of all maps, for the listeners of prefixes. It is no part of the
 * replicated state, so servers remember different amounts.
 *
 * <p>A cursor is the version of a change, which is the same on all servers. A cursor that is not in
 * the journal means a gap, even if it lies between two that are: it may come from a history that a
 * restore has lost. The cursor 0 stands for an empty map.
 */
final class ChangeJournal {
  /** Size of the remembered changes beyond which the oldest are forgotten. */
  static final int MAX_BYTES = 8 << 20;

  private static final int RECORD_OVERHEAD = 128;

  /**
   * A watch passes over at most so many changes of other keys, because each look reads them again.
   */
  static final int MAX_SKIPPED = 128;

  /** The changes of one map after the cursor {@code floor}. */
  private static final class Changes {
    final String map;
    final NavigableMap<Long, String> keys = new TreeMap<>();
    long floor;

    Changes(String map, long floor) {
      this.map = map;
      this.floor = floor;
    }
  }

  private final Predicate<String> hasEntries;
  private final Map<String, Changes> byMap = new HashMap<>();

  /** The map of each record, the oldest first. */
  private final Queue<Changes> order = new ArrayDeque<>();

  private long bytes;

  private final PrefixWatches watches = new PrefixWatches();

  /**
   * All watches must move their cursors beyond this version, or they would fall out of the journal.
   * It is set whenever a quarter of the journal has been written.
   */
  private long mark;

  private long bytesSinceMark;

  /** The cursor of the maps that have not changed since a snapshot was restored. */
  private final long restoredAt;

  ChangeJournal(long restoredAt, Predicate<String> hasEntries) {
    this.restoredAt = restoredAt;
    this.hasEntries = hasEntries;
  }

  /** Notes a change that is about to happen. */
  void add(MapKey key, long version) {
    Changes changes = byMap.get(key.map());
    if (changes == null) {
      changes = new Changes(key.map(), cursor(key.map()));
      byMap.put(key.map(), changes);
    }
    changes.keys.put(version, key.key());
    order.add(changes);
    bytes += sizeOf(key.map(), key.key());
    watches.onChanged(key);
    bytesSinceMark += sizeOf(key.map(), key.key());
    if (bytesSinceMark > MAX_BYTES / 4) {
      bytesSinceMark = 0;
      mark = version;
      watches.wakeAll();
    }
    while (bytes > MAX_BYTES) {
      forgetOldest(order.remove());
    }
  }

  /** Names the key of a watch, and returns whether that watch has nothing to learn yet. */
  boolean keepsWaiting(Question.Changes asked) {
    watches.waitFor(asked.map(), asked.prefix());
    Map<Long, String> changes = since(asked.map(), asked.cursor());
    if (changes == null) {
      return false;
    }
    int skipped = 0;
    for (Map.Entry<Long, String> change : changes.entrySet()) {
      if (change.getValue().startsWith(asked.prefix())
          || change.getKey() <= mark
          || ++skipped > MAX_SKIPPED) {
        return false;
      }
    }
    return true;
  }

  /** Returns the cursor of the present state of a map. */
  long cursor(String map) {
    Changes changes = byMap.get(map);
    if (changes == null) {
      return hasEntries.test(map) ? restoredAt : 0;
    }
    return changes.keys.isEmpty() ? changes.floor : changes.keys.lastKey();
  }

  /** Returns the keys of the changes after a cursor by their versions, or null for a gap. */
  @Nullable
  Map<Long, String> since(String map, long cursor) {
    Changes changes = byMap.get(map);
    if (changes == null) {
      return cursor == cursor(map) ? Map.of() : null;
    }
    return cursor == changes.floor || changes.keys.containsKey(cursor)
        ? changes.keys.tailMap(cursor, false)
        : null;
  }

  private void forgetOldest(Changes changes) {
    Map.Entry<Long, String> oldest = changes.keys.pollFirstEntry();
    changes.floor = oldest.getKey();
    bytes -= sizeOf(changes.map, oldest.getValue());
    if (changes.keys.isEmpty() && !hasEntries.test(changes.map)) {
      byMap.remove(changes.map);
    }
  }

  private static long sizeOf(String map, String key) {
    return (long) RECORD_OVERHEAD + map.length() + key.length();
  }
}
