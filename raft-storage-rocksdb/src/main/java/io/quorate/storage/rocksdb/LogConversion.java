// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.storage.rocksdb.LogScan.Found;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.rocksdb.RocksDBException;

/**
 * The conversion of a log that preview 1 wrote. Entries get the time 0, and configurations get an
 * unknown cluster number, so the next leader draws one.
 *
 * <p>Each record names its format, and {@link LogScan} reads both. The conversion overwrites the
 * records in atomic, synced batches of limited size. After a crash at any point, the database
 * therefore contains the same log in a mixture of formats, and the next start converts the rest.
 *
 * <p>The hard state and the base go first. Preview 1 reads them first too, so it refuses the log
 * for its format, and does not report the converted entries as damaged.
 */
final class LogConversion {
  private static final SafeLogger LOG = SafeLogger.of(LogConversion.class);

  /** Limit of the payloads in one batch. A single entry may be larger. */
  private static final long BATCH_BYTES = 4 << 20;

  /**
   * The division of the work.
   *
   * @param entries largest number of entries in one batch
   * @param observer called before and after each write, at the points where a crash matters
   */
  record Steps(int entries, Runnable observer) {
    static final Steps DEFAULT = new Steps(16_384, () -> {});
  }

  private final DataDirectory directory;
  private final Database database;
  private final LogBatch batch;
  private final Steps steps;

  private LogConversion(DataDirectory directory, Database database, LogBatch batch, Steps steps) {
    this.directory = directory;
    this.database = database;
    this.batch = batch;
    this.steps = steps;
  }

  /** Converts all old records of these verified logs. */
  static void run(DataDirectory directory, Database database, Map<GroupId, Found> logs, Steps steps)
      throws IOException {
    LOG.info("converting the log in {} from the format of an older version", directory.path());
    try (LogBatch batch = new LogBatch(database)) {
      LogConversion conversion = new LogConversion(directory, database, batch, steps);
      for (Map.Entry<GroupId, Found> group : logs.entrySet()) {
        conversion.convertState(group.getKey(), group.getValue());
        conversion.convertEntries(group.getKey(), group.getValue());
      }
    } catch (IOException | RocksDBException e) {
      throw new IOException(
          "cannot convert the log in " + directory.path() + " from the format of an older version: "
              + e.getMessage() + ". Nothing is lost. The conversion needs space for a copy of the"
              + " log, and continues at the next start",
          e);
    }
  }

  private void convertState(GroupId group, Found found) throws IOException, RocksDBException {
    if (found.hasOldHardState()) {
      RecoveredLog log = found.log();
      HardState old = log.hardState();
      HardState state =
          new HardState(old.term(), old.votedFor(), appliedIndex(group, log), old.diskId());
      batch.putMeta(group, MetaFormat.HARD_STATE, MetaFormat.hardState(group, state));
      batch.putMeta(group, MetaFormat.BASE, MetaFormat.base(group, log.base()));
      commit();
    }
  }

  /**
   * Returns the index up to which the log counts as applied. The old hard state has only the commit
   * index.
   *
   * <p>If {@code apply} threw an exception, the old release stopped, and stopped there again after
   * each election. So the last committed command may never have been applied, and it must be able
   * to fail now. All earlier commands count as applied. If one of them throws now, the server stops
   * instead of dropping a write that a client may have seen succeed.
   */
  private long appliedIndex(GroupId group, RecoveredLog log) throws IOException {
    long committed = log.hardState().appliedIndex();
    long base = LogStates.baseIndex(log);
    for (long index = Math.min(committed, log.lastIndex()); index > base; index--) {
      EntryKind kind = RangeRead.read(database, group, index, index, 0).get(0).kind();
      if (kind != EntryKind.NO_OP) {
        return kind.isCommand() ? index - 1 : committed;
      }
    }
    return committed;
  }

  private void convertEntries(GroupId group, Found found) throws IOException, RocksDBException {
    long last = found.log().lastIndex();
    long next = found.firstOldEntry();
    while (next != 0 && next <= last) {
      long through = Math.min(last, next + steps.entries() - 1);
      List<LogEntry> entries = RangeRead.read(database, group, next, through, BATCH_BYTES);
      for (LogEntry entry : entries) {
        batch.put(group, entry);
      }
      commit();
      next += entries.size();
    }
  }

  private void commit() throws IOException {
    steps.observer().run();
    database.write(batch.content());
    // The options may have switched off the sync of the write itself.
    database.sync();
    steps.observer().run();
    directory.acknowledge(database.latestSequence());
    batch.clear();
  }
}
