// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** The read-only connections. Each running read has its own, and a few are kept for later reads. */
final class ReaderPool {
  private static final int MAX_IDLE = 16;

  interface FileChange {
    void run() throws IOException;
  }

  private final Path file;
  private final BlockingQueue<Connection> idle = new ArrayBlockingQueue<>(MAX_IDLE);
  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private boolean isClosed;

  ReaderPool(Path file) {
    this.file = file;
  }

  <T extends @Nullable Object> T read(SqliteStateMachine.Read<T> query) throws SQLException {
    lock.readLock().lock();
    try {
      if (isClosed) {
        throw new SQLException(file + " is closed");
      }
      Connection known = idle.poll();
      return read(known != null ? known : Sqlite.openReadOnly(file), query);
    } finally {
      lock.readLock().unlock();
    }
  }

  private <T extends @Nullable Object> T read(Connection db, SqliteStateMachine.Read<T> query)
      throws SQLException {
    try {
      Sqlite.beginRead(db);
      T answer;
      try (var guard = new GuardedConnection(
          db, new StatementCache(db, SqlRules.READ), new ErrorLatch(), (sql, call) -> call.run())) {
        answer = query.from(guard.connection());
      }
      db.setAutoCommit(true);
      if (!idle.offer(db)) {
        db.close();
      }
      return answer;
    } catch (Throwable e) {
      Sqlite.closeAfter(e, db);
      throw e;
    }
  }

  /**
   * Waits for the running reads, closes all connections, and holds new reads back during a change.
   */
  void whileClosed(FileChange change) throws IOException {
    lock.writeLock().lock();
    try {
      for (Connection db = idle.poll(); db != null; db = idle.poll()) {
        db.close();
      }
      change.run();
    } catch (SQLException e) {
      throw new IOException(e);
    } finally {
      lock.writeLock().unlock();
    }
  }

  void close() throws IOException {
    whileClosed(() -> isClosed = true);
  }
}
