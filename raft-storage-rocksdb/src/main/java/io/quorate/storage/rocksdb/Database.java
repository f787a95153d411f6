// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB database of a log storage with suitable options. It owns the native objects. The
 * column family {@code log} contains the entries, and {@code meta} contains the other records of
 * each group.
 *
 * <p>Any thread may use the database. No method may be called after {@link #close}.
 */
final class Database implements AutoCloseable {
  /** Largest number of memtables. */
  private static final int MEMTABLES = 4;

  private static final int RECYCLED_WAL_FILES = 8;

  /**
   * Number of range tombstones from which RocksDB writes a table to the disk. More of them would
   * slow down reads.
   */
  private static final int RANGE_DELETIONS_PER_TABLE = 64;

  private static final int SCAN_READAHEAD_BYTES = 2 << 20;

  /** Memory for blocks that are read more than once. Only followers that lag behind need them. */
  private static final int BLOCK_CACHE_BYTES = 16 << 20;

  private final Path directory;
  private final NativeObjects natives;
  private final RocksDB db;
  private final ColumnFamilyHandle log;
  private final ColumnFamilyHandle meta;
  private final WriteOptions writeOptions;
  private final ReadOptions readOptions;
  private final ReadOptions scanOptions;
  private final ReadOptions unverifiedOptions;

  private Database(
      Path directory,
      NativeObjects natives,
      RocksDB db,
      List<ColumnFamilyHandle> families,
      RocksDbOptions options) {
    this.directory = directory;
    this.natives = natives;
    this.db = db;
    this.log = families.get(1);
    this.meta = families.get(2);
    this.writeOptions = natives.own(new WriteOptions()).setSync(options.fsync());
    this.readOptions = natives.own(new ReadOptions());
    this.scanOptions =
        natives.own(new ReadOptions()).setFillCache(false).setReadaheadSize(SCAN_READAHEAD_BYTES);
    this.unverifiedOptions =
        natives.own(new ReadOptions()).setFillCache(false).setVerifyChecksums(false);
  }

  /**
   * Opens the database in a directory.
   *
   * @param create whether to create the database if it does not exist. If false, a missing database
   *     is an error.
   */
  static Database open(Path directory, RocksDbOptions options, boolean create) throws IOException {
    NativeObjects natives = new NativeObjects();
    try {
      ColumnFamilyOptions family = familyOptions(natives, options);
      List<ColumnFamilyDescriptor> families = List.of(
          new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family),
          new ColumnFamilyDescriptor("log".getBytes(StandardCharsets.US_ASCII), family),
          new ColumnFamilyDescriptor("meta".getBytes(StandardCharsets.US_ASCII), family));
      List<ColumnFamilyHandle> handles = new ArrayList<>();
      DBOptions dbOptions = dbOptions(natives, options, create);
      RocksDB db = natives.own(RocksDB.open(dbOptions, directory.toString(), families, handles));
      handles.forEach(natives::own);
      return new Database(directory, natives, db, handles, options);
    } catch (RocksDBException e) {
      natives.close();
      throw failure(directory, "cannot be opened", e);
    } catch (RuntimeException e) {
      natives.close();
      throw e;
    }
  }

  private static ColumnFamilyOptions familyOptions(NativeObjects natives, RocksDbOptions options) {
    BlockBasedTableConfig table = new BlockBasedTableConfig()
        .setBlockSize(64 << 10)
        .setBlockCache(natives.own(new LRUCache(BLOCK_CACHE_BYTES)));
    return natives
        .own(new ColumnFamilyOptions())
        .setWriteBufferSize(options.memtableBytes())
        .setMaxWriteBufferNumber(MEMTABLES)
        .setLevel0FileNumCompactionTrigger(8)
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setMemtableMaxRangeDeletions(RANGE_DELETIONS_PER_TABLE)
        .setTableFormatConfig(table);
  }

  private static DBOptions dbOptions(
      NativeObjects natives, RocksDbOptions options, boolean create) {
    return natives
        .own(new DBOptions())
        .setCreateIfMissing(create)
        .setCreateMissingColumnFamilies(create)
        .setParanoidChecks(true)
        .setMaxTotalWalSize(options.maxWalBytes())
        // Of the modes that can read reused files, only this one keeps all data before a damaged
        // place. WalInspection has already checked that the data after it was never acknowledged.
        .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
        .setRecycleLogFileNum(RECYCLED_WAL_FILES)
        // A storage that failed must not accept writes again. RocksDB would otherwise resume by
        // itself, although some writes may be lost.
        .setMaxBgErrorResumeCount(0)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0)
        .setLogger(natives.own(new RocksDbMessages()));
  }

  Path directory() {
    return directory;
  }

  ColumnFamilyHandle log() {
    return log;
  }

  ColumnFamilyHandle meta() {
    return meta;
  }

  /** Writes a batch: either all of its operations take effect or none. */
  void write(WriteBatch batch) throws IOException {
    try {
      db.write(writeOptions, batch);
    } catch (RocksDBException e) {
      throw failure("cannot be written", e);
    }
  }

  /** Deletes the files that contain only entries of this group up to this index. */
  void deleteLogFiles(GroupId group, long through) throws IOException {
    byte[] begin = EntryFormat.key(group.value(), 0);
    byte[] end = EntryFormat.key(group.value(), through + 1);
    try {
      db.deleteFilesInRanges(log, List.of(begin, end), false);
    } catch (RocksDBException e) {
      throw failure("cannot delete files", e);
    }
  }

  /**
   * Returns the approximate size of the entries on the disk, with keys from {@code begin} to before
   * {@code end}.
   */
  long tableBytes(byte[] begin, byte[] end) {
    try (Slice first = new Slice(begin);
        Slice limit = new Slice(end)) {
      return db.getApproximateSizes(
              log, List.of(new Range(first, limit)), SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }

  /** Returns the files that the next opening needs, except those of the WAL. */
  List<Path> liveFiles() throws IOException {
    try {
      return db.getLiveFiles(/* flushMemtable= */ false).files.stream()
          .filter(name -> !name.startsWith("/OPTIONS"))
          .map(name -> directory.resolve(name.substring(1)))
          .toList();
    } catch (RocksDBException e) {
      throw failure("cannot list its files", e);
    }
  }

  /** Returns the number of the oldest WAL file that the next opening needs. */
  long oldestWal() throws IOException {
    try {
      return db.getLongProperty("rocksdb.min-log-number-to-keep");
    } catch (RocksDBException e) {
      throw failure("cannot list its files", e);
    }
  }

  /** Returns the number of the newest operation. */
  long latestSequence() {
    return db.getLatestSequenceNumber();
  }

  /** Returns an iterator for a few entries. The caller closes it. */
  RocksIterator readLog() {
    return db.newIterator(log, readOptions);
  }

  /** Returns an iterator that reads a whole column family once. The caller closes it. */
  RocksIterator scan(ColumnFamilyHandle family) {
    return db.newIterator(family, scanOptions);
  }

  /**
   * Returns an iterator that does not verify RocksDB's checksums, to find the damaged entry. The
   * caller closes it.
   */
  RocksIterator scanUnverified(ColumnFamilyHandle family) {
    return db.newIterator(family, unverifiedOptions);
  }

  /** Makes all earlier writes durable. */
  void sync() throws IOException {
    try {
      db.syncWal();
    } catch (RocksDBException e) {
      throw failure("cannot be synced", e);
    }
  }

  IOException failure(String what, RocksDBException e) {
    return failure(directory, what, e);
  }

  private static IOException failure(Path directory, String what, RocksDBException e) {
    String why = isCorruption(e) ? "it is damaged: " : "";
    return new IOException("database " + directory + " " + what + ": " + why + e.getMessage(), e);
  }

  /** Returns whether RocksDB has found damaged data. */
  static boolean isCorruption(RocksDBException e) {
    return e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption;
  }

  @Override
  public void close() {
    natives.close();
  }
}
