// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

/**
 * Options for the use of memory and disk by a {@link RocksDbLogStorage}.
 *
 * @param fsync whether {@code write} returns only after the data is on the disk. The default is
 *     true.
 * @param memtableBytes size of one memtable and of one write-ahead log file. The default is 32 MiB.
 *     RocksDB keeps up to four memtables. It reuses log files once it has a few, which halves the
 *     time of a small write with fsync. With a smaller size this starts earlier.
 * @param maxWalBytes total size of the write-ahead log from which RocksDB flushes memtables. The
 *     default is 256 MiB. After a crash, about this much has to be read.
 */
public record RocksDbOptions(boolean fsync, long memtableBytes, long maxWalBytes) {
  private static final RocksDbOptions DEFAULTS = new RocksDbOptions(true, 32L << 20, 256L << 20);

  public RocksDbOptions {
    if (memtableBytes < 64 << 10 || maxWalBytes < memtableBytes) {
      throw new IllegalArgumentException("memtableBytes must be at least 65536 and not more than"
          + " maxWalBytes, but they are " + memtableBytes + " and " + maxWalBytes);
    }
  }

  /** Returns the default options. */
  public static RocksDbOptions defaults() {
    return DEFAULTS;
  }

  /**
   * Returns the same options without fsync, for benchmarks only. A write then returns before its
   * data is on the disk. After a power failure the server may have lost entries and votes that it
   * promised to remember. The whole cluster can then have two leaders in one term and lose
   * committed commands.
   */
  public RocksDbOptions noFsync() {
    return new RocksDbOptions(false, memtableBytes, maxWalBytes);
  }

  /** Returns the same options with another {@code memtableBytes}. */
  public RocksDbOptions withMemtableBytes(long bytes) {
    return new RocksDbOptions(fsync, bytes, maxWalBytes);
  }

  /** Returns the same options with another {@code maxWalBytes}. */
  public RocksDbOptions withMaxWalBytes(long bytes) {
    return new RocksDbOptions(fsync, memtableBytes, bytes);
  }
}
