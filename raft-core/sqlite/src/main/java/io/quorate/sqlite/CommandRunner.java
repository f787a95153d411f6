// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/** The connection that writes. A batch is a transaction, and each command is a savepoint in it. */
final class CommandRunner implements AutoCloseable {
  /** The limit for a row or a value, which the digest and the functions copy into the heap. */
  static final int MAX_ROW_BYTES = 64 << 20;

  private static final int OLDEST_MINOR_VERSION = 49;

  private final ErrorLatch errors = new ErrorLatch();
  private final SQLiteConnection db;
  private final SchemaStack stack;
  private final WriteAheadLog log;
  private final EntryFunctions functions;
  private final DateFunctions dates;
  private final RowDigest rows;
  private final StatementCache statements;
  private final Schema schema;
  private final PreparedStatement save;
  private final PreparedStatement changeNothing;
  private final PreparedStatement savepoint;
  private final PreparedStatement undo;
  private final PreparedStatement release;
  private volatile StatePosition position;
  private volatile long digest;

  static CommandRunner open(
      Path file, SqliteStateMachine.Digest choice, ReadGate reads, SchemaStack stack)
      throws IOException {
    try {
      return (CommandRunner) requireNonNull(SchemaStack.runOnUnknownSchema(() -> {
        SQLiteConnection db = Sqlite.open(file);
        try {
          return new CommandRunner(db, file, choice, reads, stack);
        } catch (IOException e) {
          Sqlite.closeAfter(e, db);
          throw new UncheckedIOException(e);
        } catch (SQLException | RuntimeException e) {
          Sqlite.closeAfter(e, db);
          throw e;
        }
      }));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (SQLException | IllegalArgumentException e) {
      throw new IOException(file + " cannot be opened: " + e.getMessage(), e);
    }
  }

  private CommandRunner(
      SQLiteConnection db,
      Path file,
      SqliteStateMachine.Digest choice,
      ReadGate reads,
      SchemaStack stack)
      throws SQLException, IOException {
    this.stack = stack;
    this.db = db;
    if (db.getMetaData().getDatabaseMinorVersion() < OLDEST_MINOR_VERSION) {
      throw new SQLException("sqlite-jdbc has the version " + db.libversion() + ", but 3."
          + OLDEST_MINOR_VERSION + " or later is needed");
    }
    if (!Sqlite.exists(db, "sqlite_schema")) {
      StateRow.create(db);
    } else if (!StateRow.existsIn(db)) {
      throw new SQLException(
          "it has tables that the other servers would lack. Start with an empty directory, and use SqliteStateMachine.importDatabase");
    }
    StateRow stored = StateRow.read(db);
    position = stored.position();
    digest = choice == SqliteStateMachine.Digest.ON ? stored.digest() : StateMachine.NO_DIGEST;
    log = new WriteAheadLog(db, file, reads, errors);
    Sqlite.execute(db, "PRAGMA foreign_keys = ON; PRAGMA cache_size = -32768");
    db.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, MAX_ROW_BYTES);
    db.setAutoCommit(false);
    db.getConnectionConfig().setGetGeneratedKeys(false);
    functions = new EntryFunctions(db, errors);
    dates = new DateFunctions(db, errors);
    rows = new RowDigest(db, errors, digest != StateMachine.NO_DIGEST);
    for (String type : List.of("table", "index", "view", "trigger")) {
      Sqlite.definitions(db, type).forEach(stack::note);
    }
    statements = new StatementCache(db, SqlRules.COMMAND, DeepStack.ofCommands(db, stack));
    schema = new Schema(db, file, rows, dates, statements);
    db.commit();
    save = db.prepareStatement(StateRow.SAVE);
    changeNothing = db.prepareStatement("DELETE FROM quorate_state WHERE 0");
    savepoint = db.prepareStatement("SAVEPOINT command");
    undo = db.prepareStatement("ROLLBACK TO command");
    release = db.prepareStatement("RELEASE command");
  }

  /**
   * Runs a command. After an exception, the command is undone or this runner is broken.
   *
   * @param zoneCheck runs when the command has read a time in the JVM's time zone
   */
  <R> R run(
      Entry<?> entry,
      boolean hasCurrentRules,
      Bytes secret,
      ErrorLatch.Step zoneCheck,
      SqliteStateMachine.Read<R> command)
      throws SQLException {
    log.beginBatch();
    errors.beginCommand();
    schema.beginCommand(hasCurrentRules);
    orBreak(() -> begin(entry, secret));
    GuardedConnection guard =
        new GuardedConnection(db, statements, errors, new Checks(schema, zoneCheck));
    R result;
    try {
      try (guard) {
        result = command.from(guard.connection());
      }
      errors.check();
      schema.checkCommand();
    } catch (Throwable e) {
      errors.note(e);
      orBreak(() -> {
        undo.executeUpdate();
        end();
      });
      errors.check();
      throw e;
    }
    orBreak(this::end);
    digest = rows.chainedTo(digest);
    return result;
  }

  private record Checks(Schema schema, ErrorLatch.Step zoneCheck)
      implements GuardedConnection.Interceptor {
    @Override
    public @Nullable Object execute(SqlStatement sql, GuardedConnection.Call call)
        throws SQLException {
      return schema.execute(sql, call);
    }

    @Override
    public void onTimeInDefaultZone() throws SQLException {
      zoneCheck.run();
    }
  }

  private void orBreak(ErrorLatch.Step task) throws SQLException {
    errors.orBreak(() -> stack.runInCommand(task));
  }

  private void begin(Entry<?> entry, Bytes secret) throws SQLException {
    // These two set last_insert_rowid() and changes() to 0, as they are after a restart.
    save.executeUpdate();
    changeNothing.executeUpdate();
    savepoint.executeUpdate();
    functions.beginCommand(entry, secret);
    dates.beginCommand(entry.time());
    rows.beginCommand();
  }

  private void end() throws SQLException {
    release.executeUpdate();
    schema.endCommand();
  }

  void commit(StatePosition reached) throws SQLException, IOException {
    log.beginBatch();
    orBreak(() -> {
      Sqlite.bind(save, reached.toBytes(), digest);
      save.executeUpdate();
      db.commit();
    });
    position = reached;
    log.endBatch();
  }

  void sync() throws IOException {
    log.sync();
  }

  StatePosition position() {
    return position;
  }

  long digest() {
    return digest;
  }

  boolean wasMigration() {
    return schema.isMigration();
  }

  boolean isBroken() {
    return errors.isBroken();
  }

  /** Closes the connection, which rolls an open batch back. */
  @Override
  public void close() throws SQLException {
    log.close();
    try (dates) {
      stack.runOnAnyThread(db::close);
    }
  }
}
