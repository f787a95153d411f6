// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Comparator.comparingLong;

import io.quorate.WatchKeys;
import io.quorate.model.Bytes;
import io.quorate.structures.state.Result.Status;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All maps of a group. An empty map takes no room.
 *
 * <p>An absent key has a version too, or a watch would miss a key that came and went. A tombstone
 * for each key would grow without bounds, so keys share a fixed number of slots, each with the
 * version of its last removal. A removal therefore also changes the version of the other absent
 * keys in its slot.
 */
final class Maps {
  /** Bytes that an entry counts beside its names and its value: about what it needs in the heap. */
  static final int ENTRY_OVERHEAD = 300;

  private static final int REMOVAL_SLOTS = 1 << 16;
  private static final long NEVER = 0;

  final Table<MapKey, Item> table = new Table<>();
  final Table<Integer, Removal> removals = new Table<>();

  private final Sequence sequence;
  private final Map<String, NavigableSet<String>> keysByMap = new HashMap<>();
  private final NavigableSet<Item> byDeadline =
      new TreeSet<>(comparingLong(Item::deadline).thenComparingLong(Item::version));
  private long bytes;

  /** An entry of a map. It keeps its hash, so that its removal need not read the value. */
  record Item(MapKey key, Bytes value, long version, long deadline, long hash)
      implements Table.Row {
    static Item of(MapKey key, Bytes value, long version, long deadline) {
      long hash = Hashes.of(key.hash(), Hashes.checksum(value), version, deadline);
      // The value is a view of a message or of a part of the log, which must not stay in memory.
      return new Item(key, Bytes.wrap(value.toByteArray()), version, deadline, hash);
    }

    static Item read(Decoder in) {
      return of(MapKey.read(in), in.bytes(), in.number(), in.number());
    }

    @Override
    public Encoder write(Encoder out) {
      return key.write(out).bytes(value).number(version).number(deadline);
    }
  }

  record Removal(int slot, long version) implements Table.Row {
    static Removal read(Decoder in) {
      return new Removal(in.count(), in.number());
    }

    @Override
    public Encoder write(Encoder out) {
      return out.number(slot).number(version);
    }

    @Override
    public long hash() {
      return Hashes.of(slot, version);
    }
  }

  Maps(Sequence sequence) {
    this.sequence = sequence;
  }

  Result write(Command.Write write, long now, Limits limits) {
    Item old = table.get(write.key());
    Bytes previous = old != null && write.returnsPrevious() ? old.value() : null;
    if (!holds(write.condition(), old)) {
      return new Result(Status.NO, 0, previous);
    }
    Bytes value = write.value();
    if (value == null) {
      if (old != null) {
        remove(old, now);
      }
      return new Result(Status.YES, 0, previous);
    }
    if (old == null && table.size() >= limits.mapEntries()) {
      return Result.overLimit("entries in all maps", limits.mapEntries(), "maxMapEntries");
    }
    long growth =
        old == null ? sizeOf(write.key(), value) : value.size() - old.value().size();
    if (growth > 0 && bytes + growth > limits.mapBytes()) {
      return Result.overLimit("bytes in all maps", limits.mapBytes(), "maxMapBytes");
    }
    if (old != null) {
      forget(old);
    }
    long deadline = write.ttlMillis() == 0 ? NEVER : now + write.ttlMillis();
    insert(Item.of(write.key(), value, sequence.next(now), deadline));
    WatchKeys.changed(slotOf(write.key()));
    return new Result(Status.YES, 0, previous);
  }

  long nextDeadline() {
    return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.first().deadline();
  }

  void expire(long now) {
    while (nextDeadline() <= now) {
      remove(byDeadline.first(), now);
    }
  }

  Result lookup(MapKey key) {
    Item item = table.get(key);
    if (item != null) {
      return new Result(Status.YES, item.version(), item.value());
    }
    Removal removal = removals.get(slotOf(key));
    return removal == null ? Result.NO : new Result(Status.NO, removal.version(), null);
  }

  NavigableSet<String> keysOf(String map) {
    return keysByMap.getOrDefault(map, Collections.emptyNavigableSet());
  }

  void insert(Item item) {
    table.put(item.key(), item);
    keysByMap
        .computeIfAbsent(item.key().map(), map -> new TreeSet<>())
        .add(item.key().key());
    bytes += sizeOf(item.key(), item.value());
    if (item.deadline() != NEVER) {
      byDeadline.add(item);
    }
  }

  void noteRemoval(Removal removal) {
    removals.put(removal.slot(), removal);
  }

  private void remove(Item item, long now) {
    MapKey key = item.key();
    forget(item);
    table.remove(key);
    Set<String> keys = keysOf(key.map());
    keys.remove(key.key());
    if (keys.isEmpty()) {
      keysByMap.remove(key.map());
    }
    noteRemoval(new Removal(slotOf(key), sequence.next(now)));
    WatchKeys.changed(slotOf(key));
  }

  private void forget(Item item) {
    bytes -= sizeOf(item.key(), item.value());
    if (item.deadline() != NEVER) {
      byDeadline.remove(item);
    }
  }

  private static boolean holds(Condition condition, @Nullable Item item) {
    return switch (condition.kind()) {
      case ALWAYS -> true;
      case ABSENT -> item == null;
      case PRESENT -> item != null;
      case VERSION -> item != null && item.version() == condition.version();
      case VALUE -> item != null && item.value().equals(condition.value());
    };
  }

  private static long sizeOf(MapKey key, Bytes value) {
    return ENTRY_OVERHEAD + Bounds.utf8Size(key.map()) + Bounds.utf8Size(key.key()) + value.size();
  }

  /**
   * Returns the slot of a key. Watches wait for the slot, because its absent keys change together.
   */
  static int slotOf(MapKey key) {
    return (int) (key.hash() & (REMOVAL_SLOTS - 1));
  }
}
