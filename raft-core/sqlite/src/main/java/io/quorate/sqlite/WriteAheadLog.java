// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;

/** SQLite's WAL file, to which batches are committed without an fsync. */
final class WriteAheadLog {
  private static final long USUAL_BYTES = 64 << 20;
  private static final int WAIT_FOR_READS_MILLIS = 100;

  private final SQLiteConnection db;
  private final Path file;
  private long limit = USUAL_BYTES;

  WriteAheadLog(SQLiteConnection db, Path database) throws SQLException, IOException {
    this.db = db;
    file = database.resolveSibling(Sqlite.FILE + "-wal");
    if (!Sqlite.column(db, "PRAGMA journal_mode = WAL").contains("wal")) {
      throw new SQLException("this file system does not support SQLite's WAL mode");
    }
    Sqlite.execute(
        db,
        "PRAGMA synchronous = NORMAL; PRAGMA fullfsync = ON; PRAGMA wal_autocheckpoint = 8000;"
            + " PRAGMA journal_size_limit = " + USUAL_BYTES);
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

  /**
   * Empties a large WAL between two batches. SQLite reuses the file only at a moment without
   * readers, which never comes if reads overlap. After a long read has prevented this, the file may
   * grow again.
   */
  void limitSize() throws SQLException, IOException {
    long size = Files.size(file);
    if (size <= USUAL_BYTES) {
      limit = USUAL_BYTES;
    } else if (size > limit) {
      int usualWait = db.getBusyTimeout();
      db.setBusyTimeout(WAIT_FOR_READS_MILLIS);
      Sqlite.execute(db, "PRAGMA main.wal_checkpoint(TRUNCATE)");
      db.setBusyTimeout(usualWait);
      limit = size + USUAL_BYTES;
    }
  }
}
