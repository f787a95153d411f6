// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.CorruptLogException;
import io.quorate.storage.rocksdb.BatchReader.Place;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads and verifies all stored data when a storage opens. A damaged entry must be found before it
 * is needed, while the other servers still have it.
 */
final class LogScan {
  private static final SafeLogger LOG = SafeLogger.of(LogScan.class);
  private static final long PROGRESS_EVERY = 1_000_000;

  private final Database database;
  private final EntryFormat format = new EntryFormat();
  private long scanned;

  /**
   * The stored log of one group.
   *
   * @param purgedThrough index up to which the database contains no entries of the group
   * @param hasOldHardState whether the hard state has the format of preview 1
   * @param firstOldEntry index of the first entry in the format of that release, or 0
   */
  record Found(
      RecoveredLog log,
      long purgedThrough,
      boolean hasOldHardState,
      long firstOldEntry,
      Bytes facts) {
    boolean needsConversion() {
      return hasOldHardState || firstOldEntry != 0;
    }
  }

  private LogScan(Database database) {
    this.database = database;
  }

  /**
   * Reads and verifies everything.
   *
   * @throws CorruptLogException if any data is damaged
   */
  static Map<GroupId, Found> scan(Database database) throws IOException {
    LogScan scan = new LogScan(database);
    Map<GroupId, Found> found = scan.scanLog(scan.scanMeta());
    LOG.info("verified {} log entries of {} groups", scan.scanned, found.size());
    return found;
  }

  /** The records of a group other than entries. */
  private static final class Meta {
    private @Nullable HardState hardState;
    private @Nullable SnapshotMetadata base;
    private @Nullable Long purgedThrough;
    private boolean hasOldHardState;
    private Bytes facts = Bytes.EMPTY;
  }

  private Map<GroupId, Meta> scanMeta() throws IOException {
    Map<GroupId, Meta> groups = new TreeMap<>();
    GroupId group = GroupId.FIRST;
    try (RocksIterator records = database.scan(database.meta())) {
      for (records.seekToFirst(); records.isValid(); records.next()) {
        byte[] key = records.key();
        if (key.length != MetaFormat.KEY_BYTES || key[0] < 0) {
          throw new IOException(database.directory() + " contains a record with the unknown key "
              + Arrays.toString(key));
        }
        group = new GroupId(ByteBuffer.wrap(key).getLong());
        readMeta(groups.computeIfAbsent(group, _ -> new Meta()), group, key[8], records.value());
      }
      records.status();
    } catch (RocksDBException e) {
      if (!Database.isCorruption(e)) {
        throw database.failure("cannot be read", e);
      }
      throw new CorruptLogException(group, 0, "in its records or later ones, " + cannotRead(e));
    }
    return groups;
  }

  private static void readMeta(Meta meta, GroupId group, byte tag, byte[] value)
      throws IOException {
    meta.hasOldHardState |= MetaFormat.isOld(tag, value);
    switch (tag) {
      case MetaFormat.HARD_STATE -> meta.hardState = MetaFormat.readHardState(group, value);
      case MetaFormat.BASE -> meta.base = MetaFormat.readBase(group, value);
      case MetaFormat.PURGED -> meta.purgedThrough = MetaFormat.readPurged(group, value);
      case MetaFormat.FACTS -> meta.facts = MetaFormat.readFacts(group, value);
      default -> throw MetaFormat.unknown(group, tag, value);
    }
  }

  private Map<GroupId, Found> scanLog(Map<GroupId, Meta> groups) throws IOException {
    Map<GroupId, Found> found = new TreeMap<>();
    try (RocksIterator entries = database.scan(database.log())) {
      // One pass in the order of the keys also finds entries of groups that have no other records.
      long reached = 0;
      for (Map.Entry<GroupId, Meta> group : groups.entrySet()) {
        requireNoEntries(entries, reached, group.getKey().value());
        found.put(
            group.getKey(), scanGroup(entries, groups.keySet(), group.getKey(), group.getValue()));
        reached = group.getKey().value() + 1;
      }
      requireNoEntries(entries, reached, Long.MAX_VALUE);
      entries.status();
    } catch (RocksDBException e) {
      throw database.failure("cannot be read after the last group", e);
    }
    return found;
  }

  /** Checks that there are no entries of groups from {@code from} to before {@code to}. */
  private void requireNoEntries(RocksIterator entries, long from, long to) throws IOException {
    if (from < 0 || from >= to) {
      return; // no group can exist here
    }
    entries.seek(EntryFormat.key(from, 0));
    if (entries.isValid() && EntryFormat.groupOf(entries.key()) < to) {
      throw new CorruptLogException(
          new GroupId(EntryFormat.groupOf(entries.key())),
          EntryFormat.indexOf(entries.key()),
          "the group has entries, but its hard state and base are missing");
    }
    // If the seek failed, the seek of the next group also fails, and can name the damaged entry.
  }

  private Found scanGroup(RocksIterator entries, Set<GroupId> groups, GroupId group, Meta meta)
      throws IOException {
    if (meta.hardState == null || meta.base == null || meta.purgedThrough == null) {
      throw new CorruptLogException(group, 0, "its hard state, base or purge mark is missing");
    }
    EntryId last = meta.base.lastIncluded();
    List<EntryId> termStarts = new ArrayList<>();
    List<LogEntry> controlEntries = new ArrayList<>();
    long firstOldEntry = 0;
    entries.seek(EntryFormat.key(group.value(), last.index() + 1));
    while (entries.isValid()) {
      byte[] key = entries.key();
      if (key.length != EntryFormat.KEY_BYTES || EntryFormat.groupOf(key) != group.value()) {
        break;
      }
      byte[] value = entries.value();
      LogEntry entry = readNext(group, last, key, value);
      if (firstOldEntry == 0 && EntryFormat.isOld(value)) {
        firstOldEntry = entry.index();
      }
      if (termStarts.isEmpty() || entry.term() != last.term()) {
        termStarts.add(entry.id());
      }
      if (entry.isControl()) {
        controlEntries.add(entry);
      }
      last = entry.id();
      countProgress(group, last);
      entries.next();
    }
    requireReadable(entries, groups, new Place(group, last.index() + 1));
    return new Found(
        new RecoveredLog(meta.hardState, meta.base, last.index(), termStarts, controlEntries),
        meta.purgedThrough,
        meta.hasOldHardState,
        firstOldEntry,
        meta.facts);
  }

  private LogEntry readNext(GroupId group, EntryId last, byte[] key, byte[] value)
      throws IOException {
    long expected = last.index() + 1;
    if (EntryFormat.indexOf(key) != expected) {
      throw new CorruptLogException(
          group, expected, "the entry is missing; the next entry is " + EntryFormat.indexOf(key));
    }
    LogEntry entry = format.read(group, expected, value);
    if (entry.term() < last.term()) {
      throw new CorruptLogException(
          group,
          expected,
          "its term " + entry.term() + " is lower than the previous term " + last.term());
    }
    return entry;
  }

  private void countProgress(GroupId group, EntryId last) {
    scanned++;
    if (scanned % PROGRESS_EVERY == 0) {
      LOG.info("verified {} log entries so far, up to {} of {}", scanned, last, group);
    }
  }

  private void requireReadable(RocksIterator entries, Set<GroupId> groups, Place next)
      throws IOException {
    try {
      entries.status();
    } catch (RocksDBException e) {
      if (!Database.isCorruption(e)) {
        throw database.failure("cannot be read", e);
      }
      Place broken = firstBroken(groups, next);
      throw new CorruptLogException(broken.group(), broken.index(), cannotRead(e));
    }
  }

  /**
   * Finds the damaged entry in a block that RocksDB cannot read. This method ignores RocksDB's
   * checksums and verifies those of the entries. The damaged entry can belong to the next group,
   * because an iterator may read ahead.
   */
  private Place firstBroken(Set<GroupId> groups, Place next) {
    Place place = next;
    try (RocksIterator entries = database.scanUnverified(database.log())) {
      entries.seek(EntryFormat.key(next.group().value(), next.index()));
      for (; entries.isValid(); entries.next()) {
        byte[] key = entries.key();
        if (key.length != EntryFormat.KEY_BYTES || key[0] < 0) {
          return place;
        }
        Place read = new Place(new GroupId(EntryFormat.groupOf(key)), EntryFormat.indexOf(key));
        if (!format.isIntact(read.group().value(), read.index(), entries.value())) {
          return groups.contains(read.group()) ? read : place;
        }
        place = new Place(read.group(), read.index() + 1);
      }
    }
    return place;
  }

  private static String cannotRead(RocksDBException e) {
    return "the database cannot read it: " + e.getMessage();
  }
}
