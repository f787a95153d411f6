// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.database;

import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The database of all libraries. A command replaces one of a thousand values. Their keys sort
 * behind those of the {@link LargeState}, whose tables therefore never change.
 */
public final class Database {
  private static final int KEYS = 1000;
  private static final byte[] COUNT = key(-1);
  private static final byte[] POSITION = key(-2);

  static {
    RocksDB.loadLibrary();
  }

  /** The work of a library that closes the database and replaces its files. */
  interface Replacement {
    void run(RocksDB old) throws IOException;
  }

  /** The times of a restore. On Linux, all processes share the clock of {@link System#nanoTime}. */
  public record Restore(long beginNanos, long endNanos) implements Serializable {}

  private final Options options = options();
  private final WriteOptions writing = new WriteOptions();
  private final WriteBatch batch = new WriteBatch();
  private final AtomicLong count = new AtomicLong();
  private final AtomicLong checkpoints = new AtomicLong();
  private final List<Restore> restores = new CopyOnWriteArrayList<>();
  private final Path directory;
  private volatile RocksDB db;

  Database(Path directory, @Nullable Path initial) throws IOException {
    this.directory = Files.createDirectories(directory);
    if (initial != null) {
      LargeState.link(initial, directory);
    }
    db = open();
  }

  static Options options() {
    return new Options()
        .setCreateIfMissing(true)
        .setBytesPerSync(1 << 20)
        .setCompressionType(CompressionType.NO_COMPRESSION);
  }

  static byte[] key(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private RocksDB open() throws IOException {
    try {
      RocksDB opened = RocksDB.open(options, directory.toString());
      byte[] stored = opened.get(COUNT);
      count.set(stored == null ? 0 : ByteBuffer.wrap(stored).getLong());
      return opened;
    } catch (RocksDBException e) {
      throw new IOException(e);
    }
  }

  void apply(byte[] command) {
    try {
      batch.put(key(Long.MIN_VALUE + count.incrementAndGet() % KEYS), command);
    } catch (RocksDBException e) {
      throw new IllegalStateException(e);
    }
  }

  void commit(byte[] position) {
    try {
      batch.put(COUNT, key(count.get()));
      batch.put(POSITION, position);
      db.write(writing, batch);
      batch.clear();
    } catch (RocksDBException e) {
      throw new IllegalStateException(e);
    }
  }

  byte @Nullable [] position() throws RocksDBException {
    return db.get(POSITION);
  }

  void sync() throws RocksDBException {
    db.syncWal();
  }

  void checkpoint(Path target) throws RocksDBException {
    try (Checkpoint checkpoint = Checkpoint.create(db)) {
      checkpoint.createCheckpoint(target.toString());
    }
    checkpoints.incrementAndGet();
  }

  void restore(Replacement replacement) throws IOException {
    long begin = System.nanoTime();
    replacement.run(db);
    db = open();
    restores.add(new Restore(begin, System.nanoTime()));
  }

  /** Returns the number of commands in the state. */
  public long count() {
    return count.get();
  }

  public long checkpoints() {
    return checkpoints.get();
  }

  public List<Restore> restores() {
    return List.copyOf(restores);
  }

  /** Reads all values of the {@link LargeState}, and returns their checksum. */
  public long checksum() throws RocksDBException {
    CRC32C checksum = new CRC32C();
    ByteBuffer value = ByteBuffer.allocateDirect(LargeState.VALUE_BYTES);
    try (ReadOptions reading = new ReadOptions().setFillCache(false);
        RocksIterator values = db.newIterator(reading)) {
      for (values.seekToFirst(); values.isValid() && values.key()[0] == 0; values.next()) {
        values.value(value.clear());
        checksum.update(value);
      }
      values.status();
    }
    return checksum.getValue();
  }
}
