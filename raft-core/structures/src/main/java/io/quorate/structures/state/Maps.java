// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;

import io.quorate.WatchKeys;
import io.quorate.model.Bytes;
import io.quorate.structures.state.Result.Status;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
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
  /**
   * Bytes that an entry counts beside its names and its value: about what it needs in the heap. It
   * decides which writes are refused, so a change needs a new version of the group.
   */
  static final int ENTRY_OVERHEAD = 300;

  /** Snapshots store slots by their numbers. */
  private static final int REMOVAL_SLOTS = 1 << 16;

  private static final long NEVER = 0;

  /**
   * Entries that expire in one step from version 2 on. A step takes far less than its pause. The
   * replicated state depends on this number and the next.
   */
  static final int EXPIRY_BATCH = 1000;

  static final long EXPIRY_PAUSE_MILLIS = 20;

  final Table<MapKey, Item> table = new Table<>();
  final Table<Integer, Removal> removals = new Table<>();

  /** The names of the maps that have entries. */
  final NavigableSet<String> names = new TreeSet<>();

  private final Sequence sequence;
  private final Map<String, NavigableSet<String>> keysByMap = new HashMap<>();
  private final NavigableSet<Item> byDeadline =
      new TreeSet<>(comparingLong(Item::deadline).thenComparingLong(Item::version));
  final ChangeJournal journal;
  private final Owners owners;
  private long bytes;

  /** Entry time before which nothing expires, because the last step was full. */
  private long pausedUntil;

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

  Maps(Sequence sequence, long pausedUntil, Owners owners) {
    this.owners = owners;
    this.pausedUntil = pausedUntil;
    this.journal = new ChangeJournal(sequence.last(), keysByMap::containsKey);
    this.sequence = sequence;
  }

  /** Writes entries that end with the claim of this token, unless it is NO_FENCE. */
  Result write(Command.MapWrite write, long owner, long now, Limits limits) {
    return write instanceof Command.Write one
        ? writeOne(one, owner, now, limits)
        : writeAll((Command.WriteAll) write, owner, now, limits);
  }

  private Result writeOne(Command.Write write, long owner, long now, Limits limits) {
    Item old = live(write.key(), now);
    Bytes previous = old != null && write.returnsPrevious() ? old.value() : null;
    if (!holds(write.condition(), old)) {
      return new Result(Status.NO, 0, previous);
    }
    Bytes value = write.value();
    Result refusal = refusalOf(count(value) - count(old), growth(write.key(), old, value), limits);
    if (refusal != null) {
      return refusal;
    }
    change(write.key(), old, value, write.ttlMillis(), now);
    own(write.key(), value, owner);
    return new Result(Status.YES, 0, previous);
  }

  private Result writeAll(Command.WriteAll write, long owner, long now, Limits limits) {
    int newEntries = 0;
    long newBytes = 0;
    for (Command.Step step : write.steps()) {
      MapKey key = new MapKey(write.map(), step.key());
      Item old = live(key, now);
      if (!holds(step.condition(), old)) {
        return Result.NO;
      }
      if (step.writes()) {
        newEntries += count(step.value()) - count(old);
        newBytes += growth(key, old, step.value());
      }
    }
    Result refusal = refusalOf(newEntries, newBytes, limits);
    if (refusal != null) {
      return refusal;
    }
    for (Command.Step step : write.steps()) {
      if (step.writes()) {
        MapKey key = new MapKey(write.map(), step.key());
        change(key, table.get(key), step.value(), write.ttlMillis(), now);
        own(key, step.value(), owner);
      }
    }
    return Result.YES;
  }

  /**
   * Returns an entry for a write, which never sees one that only waits for its step. It removes
   * such an entry, so a question must not call it.
   */
  private @Nullable Item live(MapKey key, long now) {
    Item item = table.get(key);
    if (item != null
        && ((item.deadline() != NEVER && item.deadline() <= now && pausedUntil > now)
            || owners.isOrphan(key))) {
      remove(item, now);
      return null;
    }
    return item;
  }

  private @Nullable Result refusalOf(int newEntries, long newBytes, Limits limits) {
    if (newEntries > 0 && (long) table.size() + newEntries > limits.mapEntries()) {
      return Result.overLimit("entries in all maps", limits.mapEntries(), "maxMapEntries");
    }
    return newBytes > 0 && bytes + newBytes > limits.mapBytes()
        ? Result.overLimit("bytes in all maps", limits.mapBytes(), "maxMapBytes")
        : null;
  }

  private static int count(@Nullable Object present) {
    return present == null ? 0 : 1;
  }

  private static long growth(MapKey key, @Nullable Item old, @Nullable Bytes value) {
    if (old == null) {
      return value == null ? 0 : sizeOf(key, value);
    }
    return value == null
        ? -sizeOf(key, old.value())
        : value.size() - old.value().size();
  }

  private void change(
      MapKey key, @Nullable Item old, @Nullable Bytes value, long ttlMillis, long now) {
    if (value != null) {
      if (old != null) {
        forget(old);
      }
      insert(Item.of(key, value, announce(key, now), ttlMillis == 0 ? NEVER : now + ttlMillis));
    } else if (old != null) {
      remove(old, now);
    }
  }

  private void own(MapKey key, @Nullable Bytes value, long owner) {
    if (value != null && owner != Command.NO_FENCE) {
      owners.insert(new Owners.Ownership(key, owner));
    }
  }

  long nextDeadline() {
    return Math.max(firstDeadline(), pausedUntil);
  }

  /** Takes one step in the removal of the entries whose claims have ended. */
  void removeOrphans(long now) {
    for (int removed = 0; removed < EXPIRY_BATCH && owners.endedClaims() > 0; removed++) {
      remove(requireNonNull(table.get(owners.firstOrphan())), now);
    }
  }

  long pausedUntil() {
    return pausedUntil;
  }

  void expire(long now, int version) {
    for (int removed = 0; nextDeadline() <= now; removed++) {
      if (version >= 2 && removed == EXPIRY_BATCH) {
        pausedUntil = now + EXPIRY_PAUSE_MILLIS;
      } else {
        remove(byDeadline.first(), now);
      }
    }
  }

  Result entries(Question.Entries asked) {
    boolean isInside = asked.after().compareTo(asked.prefix()) >= 0;
    Page page = new Page();
    for (String key :
        keysOf(asked.map()).tailSet(isInside ? asked.after() : asked.prefix(), !isInside)) {
      if (!key.startsWith(asked.prefix()) || !page.add(key, lookup(new MapKey(asked.map(), key)))) {
        break;
      }
    }
    return page.toResult(Status.YES, 0);
  }

  Result allEntries(Question.AllEntries asked) {
    Page page = new Page(Bounds.MAX_BATCH);
    for (String key : keysOf(asked.map()).tailSet(asked.prefix(), true)) {
      if (!key.startsWith(asked.prefix())) {
        break;
      } else if (!page.add(key, lookup(new MapKey(asked.map(), key)))) {
        return Result.overLimit(
            "entries or 1 MiB in one read", Bounds.MAX_BATCH, "use a longer prefix");
      }
    }
    return page.toResult(Status.YES, 0);
  }

  Result changes(Question.Changes asked) {
    Map<Long, String> changes = journal.since(asked.map(), asked.cursor());
    Page page = new Page();
    if (changes == null) {
      return page.toResult(Status.NO, journal.cursor(asked.map()));
    }
    long cursor = asked.cursor();
    Set<String> added = new HashSet<>();
    int left = Bounds.MAX_BATCH;
    for (Map.Entry<Long, String> change : changes.entrySet()) {
      String key = change.getValue();
      boolean isNew = key.startsWith(asked.prefix()) && added.add(key);
      if (left-- == 0 || (isNew && !page.add(key, lookup(new MapKey(asked.map(), key))))) {
        break;
      }
      cursor = change.getKey();
    }
    return page.toResult(Status.YES, cursor);
  }

  Result lookup(MapKey key) {
    Item item = table.get(key);
    if (item != null) {
      return new Result(Status.YES, item.version(), item.value());
    }
    Removal removal = removals.get(slotOf(key));
    return removal == null ? Result.NO : new Result(Status.NO, removal.version(), null);
  }

  long bytes() {
    return bytes;
  }

  NavigableSet<String> keysOf(String map) {
    return keysByMap.getOrDefault(map, Collections.emptyNavigableSet());
  }

  void insert(Item item) {
    table.put(item.key(), item);
    keysByMap.computeIfAbsent(item.key().map(), this::newMap).add(item.key().key());
    bytes += sizeOf(item.key(), item.value());
    if (item.deadline() != NEVER) {
      byDeadline.add(item);
    }
  }

  private NavigableSet<String> newMap(String name) {
    names.add(name);
    return new TreeSet<>();
  }

  void noteRemoval(Removal removal) {
    removals.put(removal.slot(), removal);
  }

  private void remove(Item item, long now) {
    MapKey key = item.key();
    long version = announce(key, now);
    forget(item);
    table.remove(key);
    Set<String> keys = keysOf(key.map());
    keys.remove(key.key());
    if (keys.isEmpty()) {
      keysByMap.remove(key.map());
      names.remove(key.map());
    }
    noteRemoval(new Removal(slotOf(key), version));
  }

  /** Returns the version of a change that is about to happen, and tells watches and listeners. */
  private long announce(MapKey key, long now) {
    long version = sequence.next(now);
    journal.add(key, version);
    WatchKeys.changed(slotOf(key));
    return version;
  }

  private long firstDeadline() {
    return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.first().deadline();
  }

  private void forget(Item item) {
    owners.remove(item.key());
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
