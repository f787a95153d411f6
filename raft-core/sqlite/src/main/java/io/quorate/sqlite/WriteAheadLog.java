// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import io.quorate.spi.StorageDirectory;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.sqlite.SQLiteConnection;

/**
 * SQLite's WAL file, to which batches are committed without an fsync.
 *
 * <p>SQLite reuses the file only at a moment without readers, which never comes if reads overlap.
 * So once the file is large, new reads wait until the running ones have ended, and a checkpoint
 * between two batches empties it. Commands wait only for that checkpoint.
 */
final class WriteAheadLog {
  private static final SafeLogger LOG = SafeLogger.limited(SqliteStateMachine.class);
  private static final long CHECKPOINT_BYTES = 32_768_000;

  /** The size above which the WAL is emptied. */
  private static final long USUAL_BYTES = 64 << 20;

  private static final int WAIT_FOR_READS_MILLIS = 100;

  private final SQLiteConnection db;
  private final Path file;
  private final ReadGate reads;
  private final ErrorLatch errors;

  /** Held by a batch or by a checkpoint. It is no lock, because a batch may change its thread. */
  private final Semaphore connection = new Semaphore(1, true);

  private volatile boolean isInBatch;
  private volatile boolean isEmptying;
  private volatile boolean isClosed;

  private volatile long size;

  /** The size above which the next attempt is made. */
  private volatile long limit = USUAL_BYTES;

  WriteAheadLog(SQLiteConnection db, Path database, ReadGate reads, ErrorLatch errors)
      throws SQLException, IOException {
    this.db = db;
    this.reads = reads;
    this.errors = errors;
    file = database.resolveSibling(Sqlite.FILE + "-wal");
    if (!Sqlite.column(db, "PRAGMA journal_mode = WAL").contains("wal")) {
      throw new SQLException("this file system does not support SQLite's WAL mode");
    }
    long pages =
        CHECKPOINT_BYTES / Long.parseLong(Sqlite.column(db, "PRAGMA page_size").get(0));
    Sqlite.execute(
        db,
        "PRAGMA synchronous = NORMAL; PRAGMA fullfsync = ON; PRAGMA wal_autocheckpoint = " + pages
            + "; PRAGMA journal_size_limit = " + USUAL_BYTES);
    Sqlite.execute(db, "SELECT 1 FROM sqlite_schema LIMIT 1"); // The first read creates the file.
    StorageDirectory.sync(requireNonNull(file.getParent()));
  }

  /**
   * Makes all commits durable, on any thread. SQLite syncs the database before it overwrites the
   * WAL. A checkpoint would not do, because it can return without an fsync while a reader is open.
   */
  void sync() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Takes the connection until the end of the batch, unless this batch has it already. */
  void beginBatch() {
    if (!isInBatch) {
      connection.acquireUninterruptibly();
      isInBatch = true;
    }
  }

  /** Frees the connection after a commit, and sees to it that a large WAL is emptied. */
  void endBatch() throws SQLException, IOException {
    try {
      size = Files.size(file);
      if (size <= USUAL_BYTES) {
        limit = USUAL_BYTES;
      } else if (size > limit && !isEmptying && reads.pause()) {
        beginEmptying();
      }
    } finally {
      isInBatch = false;
      connection.release();
    }
  }

  private void beginEmptying() throws SQLException {
    boolean isHandedOver = false;
    try {
      if (reads.awaitIdle(0)) {
        empty();
      } else {
        Thread thread = new Thread(this::emptyAfterReads, "quorate-sqlite-wal");
        thread.setDaemon(true);
        isEmptying = true;
        thread.start();
        isHandedOver = true;
      }
    } finally {
      if (!isHandedOver) {
        isEmptying = false;
        reads.resume();
      }
    }
  }

  /** Needs a thread of its own, because the next batch may come long after the last read. */
  private void emptyAfterReads() {
    long deadline = System.nanoTime() + ReadGate.MAX_WAIT_NANOS;
    try {
      if (!reads.awaitIdle(ReadGate.MAX_WAIT_NANOS)) {
        RunningRead cause = reads.giveUp();
        if (cause != null) {
          postpone(cause);
        }
      } else if (connection.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        try {
          if (!isClosed) {
            errors.orBreak(this::empty);
          }
        } finally {
          connection.release();
        }
      } else {
        postpone("a batch of commands that takes longer than a second");
      }
    } catch (SQLException | InterruptedException | RuntimeException e) {
      LOG.warn("{} cannot be emptied", file, e);
    } finally {
      reads.resume();
      isEmptying = false;
    }
  }

  private void empty() throws SQLException {
    int usualWait = db.getBusyTimeout();
    db.setBusyTimeout(WAIT_FOR_READS_MILLIS);
    List<String> isBusy = Sqlite.column(db, "PRAGMA main.wal_checkpoint(TRUNCATE)");
    db.setBusyTimeout(usualWait);
    if (isBusy.contains("0")) {
      limit = USUAL_BYTES;
    } else {
      postpone(reads.awaitIdle(0) ? "a reader such as sqlite3" : "reads that could not wait");
    }
  }

  private void postpone(Object cause) {
    limit = size + USUAL_BYTES;
    LOG.warn(
        "{} has {} MiB and keeps growing, because it is in use by {}. Keep reads and commands below a"
            + " second, or leave gaps between the reads",
        file,
        size >> 20,
        cause);
  }

  /** Waits for a checkpoint that is running, and allows no further one. */
  void close() {
    beginBatch();
    isClosed = true;
    reads.resume();
    isInBatch = false;
    connection.release();
  }
}
