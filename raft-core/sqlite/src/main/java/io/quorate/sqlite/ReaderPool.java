// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/** The read-only connections. Each running read has its own, and a few are kept for later reads. */
final class ReaderPool {
  private static final int MAX_IDLE = 16;

  /** The steps of SQLite's virtual machine between two looks at the clock. */
  private static final int STEPS_PER_CHECK = 10_000;

  /**
   * Longest time for which a restore waits for reads. Only a read that the node does not know can
   * hold up a restore here. It may be an export.
   */
  private static final long RESTORE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

  interface FileChange {
    void run() throws IOException;
  }

  private record KnownSchema(List<String> version, SchemaNesting nesting) {}

  private final Path file;
  private final ReadGate gate;
  private final SchemaStack stack;
  private final BlockingQueue<Reader> idle = new ArrayBlockingQueue<>(MAX_IDLE);
  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private boolean isClosed;
  private volatile @Nullable KnownSchema schema;

  /** The time from which the running reads are in the way of a change. */
  private volatile @Nullable Long changeDue;

  ReaderPool(Path file, ReadGate gate, SchemaStack stack) {
    this.file = file;
    this.gate = gate;
    this.stack = stack;
  }

  <T extends @Nullable Object> T read(SqliteStateMachine.Read<T> query) throws SQLException {
    lock.readLock().lock();
    try {
      if (isClosed) {
        throw new SQLException(file + " is closed");
      }
      RunningRead read = new RunningRead(this::isChangeDue);
      gate.enter(read);
      try {
        Reader known = idle.poll();
        return (known != null ? known : new Reader()).run(read, query);
      } finally {
        gate.leave(read);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  private boolean isChangeDue() {
    Long due = changeDue;
    return due != null && System.nanoTime() - due >= 0;
  }

  /** Waits for the running reads, closes all connections, and holds new reads back meanwhile. */
  void whileReplaced(FileChange change) throws IOException {
    whileClosed(RESTORE_WAIT_NANOS - RunningRead.GRACE_NANOS, change);
  }

  void close() throws IOException {
    whileClosed(0, () -> isClosed = true);
  }

  private void whileClosed(long delayNanos, FileChange change) throws IOException {
    changeDue = System.nanoTime() + delayNanos;
    lock.writeLock().lock();
    try {
      changeDue = null;
      schema = null;
      for (Reader reader = idle.poll(); reader != null; reader = idle.poll()) {
        reader.close();
      }
      change.run();
    } catch (SQLException e) {
      throw new IOException(e);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** One connection, which asks its read now and then whether to go on. */
  private final class Reader extends ProgressHandler {
    private final SQLiteConnection db = Sqlite.openReadOnly(file);
    private final DeepStack deep = DeepStack.ofReads(db, this::nesting);
    private @Nullable RunningRead current;

    /** The version of the schema that the current read sees. */
    private List<String> version = List.of();

    Reader() throws SQLException {
      setHandler(db, STEPS_PER_CHECK, this);
    }

    @Override
    protected int progress() {
      return current != null && current.mustStop() ? 1 : 0;
    }

    <T extends @Nullable Object> T run(RunningRead read, SqliteStateMachine.Read<T> query)
        throws SQLException {
      try {
        current = read;
        version = stack.beginRead(db);
        deep.forgetSchema();
        var statements = new StatementCache(db, SqlRules.READ, deep);
        T answer;
        try (var guard = new GuardedConnection(db, statements, new ErrorLatch(), read)) {
          answer = query.from(guard.connection());
        }
        db.setAutoCommit(true);
        current = null;
        if (!idle.offer(this)) {
          close();
        }
        return answer;
      } catch (Throwable e) {
        Sqlite.closeAfter(e, this::close);
        throw e;
      }
    }

    void close() throws SQLException {
      stack.runOnAnyThread(db::close);
    }

    private SchemaNesting nesting() throws SQLException {
      KnownSchema known = schema;
      if (known == null || !known.version().equals(version)) {
        known = new KnownSchema(version, new SchemaNesting(db));
        schema = known;
      }
      return known.nesting();
    }
  }
}
