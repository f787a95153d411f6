// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline.Step;
import io.quorate.spi.LogWrite;
import java.nio.ByteBuffer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Translates changes of logs into one batch of RocksDB operations. The object is reused for many
 * batches. Its buffers are outside the heap, so that RocksDB can read them without a copy.
 *
 * <p>Only one thread at a time may use it.
 */
final class LogBatch implements AutoCloseable {
  /**
   * Number of entries from which one range tombstone is cheaper than a tombstone for each entry. A
   * range tombstone slows down all later reads of its table.
   */
  static final int RANGE_DELETE_FROM = 1024;

  /** Maximum size of the reused buffer. A command of 8 MiB, the default limit, fits into it. */
  private static final int MAX_BUFFER_BYTES = 16 << 20;

  private final Database database;
  private final WriteBatch batch = new WriteBatch();
  private final EntryFormat format = new EntryFormat();
  private final ByteBuffer key = ByteBuffer.allocateDirect(EntryFormat.KEY_BYTES);
  private ByteBuffer value = ByteBuffer.allocateDirect(4 << 10);

  LogBatch(Database database) {
    this.database = database;
  }

  void clear() {
    batch.clear();
  }

  boolean isEmpty() {
    return batch.count() == 0;
  }

  /**
   * Adds the operations for one write.
   *
   * @param purgedThrough index up to which the database contains no entries of the group
   */
  void add(Step step, long purgedThrough) throws RocksDBException {
    LogWrite write = step.write();
    RecoveredLog before = step.before();
    RecoveredLog after = step.after();
    GroupId group = write.group();
    if (before == null || write.hardState() != null) {
      putMeta(group, MetaFormat.HARD_STATE, MetaFormat.hardState(group, after.hardState()));
    }
    if (before == null || write.base() != null) {
      putMeta(group, MetaFormat.BASE, MetaFormat.base(group, after.base()));
    }
    if (before == null) {
      putPurged(group, LogStates.baseIndex(after));
    } else if (step.movesBaseBack()) {
      putPurged(group, Math.min(purgedThrough, LogStates.baseIndex(after)));
    }
    // Entries up to the base are invisible, and PrefixPurge deletes them later. New entries
    // overwrite old ones. Only entries after the new end must be deleted now. Otherwise they would
    // become part of the log again.
    if (before != null && after.lastIndex() < before.lastIndex()) {
      delete(group, after.lastIndex() + 1, before.lastIndex());
    }
    for (LogEntry entry : write.entries()) {
      put(group, entry);
    }
  }

  /** Adds the operations that remove a group whose last entry has this index. */
  void remove(GroupId group, long lastIndex) throws RocksDBException {
    for (byte tag : MetaFormat.TAGS) {
      batch.delete(database.meta(), MetaFormat.key(group, tag));
    }
    putFacts(group, Bytes.EMPTY);
    deleteRange(group, 0, lastIndex);
  }

  /** Adds the operation that replaces the facts of a group. */
  void putFacts(GroupId group, Bytes facts) throws RocksDBException {
    if (facts.isEmpty()) {
      batch.delete(database.meta(), MetaFormat.key(group, MetaFormat.FACTS));
    } else {
      putMeta(group, MetaFormat.FACTS, MetaFormat.facts(group, facts));
    }
  }

  void put(GroupId group, LogEntry entry) throws RocksDBException {
    int bytes = EntryFormat.valueBytes(entry);
    if (bytes > MAX_BUFFER_BYTES) {
      // This buffer is on the heap. Direct buffers of this size could use up the direct memory
      // before the JVM frees them.
      ByteBuffer own = ByteBuffer.allocate(bytes);
      format.write(group, entry, own);
      batch.put(database.log(), EntryFormat.key(group.value(), entry.index()), own.array());
      return;
    }
    ByteBuffer target = buffer(bytes);
    format.write(group, entry, target);
    key.clear().putLong(group.value()).putLong(entry.index()).flip();
    batch.put(database.log(), key, target.flip());
  }

  void putPurged(GroupId group, long through) throws RocksDBException {
    putMeta(group, MetaFormat.PURGED, MetaFormat.purged(group, through));
  }

  void putMeta(GroupId group, byte tag, byte[] value) throws RocksDBException {
    batch.put(database.meta(), MetaFormat.key(group, tag), value);
  }

  /**
   * Deletes the entries {@code from..through}, with one tombstone for each entry or one for all.
   */
  private void delete(GroupId group, long from, long through) throws RocksDBException {
    if (through - from + 1 >= RANGE_DELETE_FROM) {
      deleteRange(group, from, through);
      return;
    }
    for (long index = from; index <= through; index++) {
      batch.delete(database.log(), EntryFormat.key(group.value(), index));
    }
  }

  void deleteRange(GroupId group, long from, long through) throws RocksDBException {
    batch.deleteRange(
        database.log(),
        EntryFormat.key(group.value(), from),
        EntryFormat.key(group.value(), through + 1));
  }

  WriteBatch content() {
    return batch;
  }

  private ByteBuffer buffer(int bytes) {
    if (bytes > value.capacity()) {
      value = ByteBuffer.allocateDirect(Integer.highestOneBit(bytes - 1) << 1);
    }
    return value.clear();
  }

  @Override
  public void close() {
    batch.close();
  }
}
