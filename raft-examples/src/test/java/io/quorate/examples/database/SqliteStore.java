// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateDirectory;
import io.quorate.StatePosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The store of {@link RocksStore} in SQLite, through JDBC. */
final class SqliteStore implements DurableStateMachine<List<Change>, String> {
  /** A connection with its statements. Its transaction is always open. */
  private static final class Session implements AutoCloseable {
    final Connection connection;
    final PreparedStatement put;
    final PreparedStatement get;
    final PreparedStatement delete;

    Session(Path directory) throws SQLException {
      connection = connect(directory);
      execute(connection, "PRAGMA journal_mode = WAL");
      execute(connection, "PRAGMA synchronous = NORMAL");
      execute(connection, "CREATE TABLE IF NOT EXISTS kv (key TEXT PRIMARY KEY, value TEXT)");
      execute(
          connection, "CREATE TABLE IF NOT EXISTS raft (id INTEGER PRIMARY KEY, position BLOB)");
      connection.setAutoCommit(false);
      put = connection.prepareStatement("REPLACE INTO kv VALUES (?, ?)");
      get = connection.prepareStatement("SELECT value FROM kv WHERE key = ?");
      delete = connection.prepareStatement("DELETE FROM kv WHERE key = ?");
    }

    String valueOf(String key) throws SQLException {
      get.setString(1, key);
      try (ResultSet row = get.executeQuery()) {
        return row.next() ? row.getString(1) : "";
      }
    }

    @Override
    public void close() throws SQLException {
      connection.close(); // SQLite rolls the open transaction back.
    }
  }

  private final StateDirectory files;
  private Session session;

  SqliteStore(Path directory) throws IOException {
    files = StateDirectory.open(directory);
    session = open();
  }

  private Session open() throws IOException {
    try {
      return new Session(files.current());
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  private static Connection connect(Path directory) throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("kv.db"));
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /**
   * Returns the value of a key, or an empty string. A read on an executor needs its own connection.
   */
  String get(String key) {
    try {
      return session.valueOf(key);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public String apply(Entry<List<Change>> entry) {
    try {
      // A single change throws before it writes, so it needs no savepoint.
      List<Change> changes = entry.command();
      return changes.size() == 1 ? apply(changes.get(0)) : applyAllOrNothing(changes);
    } catch (SQLException e) {
      throw new IllegalStateException(e); // Stops only this server, because the cause is checked.
    }
  }

  private String applyAllOrNothing(List<Change> changes) throws SQLException {
    String result = "";
    execute(session.connection, "SAVEPOINT command");
    try {
      for (Change change : changes) {
        result = apply(change);
      }
    } catch (SQLException | RuntimeException e) {
      execute(session.connection, "ROLLBACK TO command");
      execute(session.connection, "RELEASE command");
      throw e;
    }
    execute(session.connection, "RELEASE command");
    return result;
  }

  private String apply(Change change) throws SQLException {
    if (change.kind() == Change.Kind.DELETE) {
      session.delete.setString(1, change.key());
      session.delete.executeUpdate();
      return "";
    }
    String value = change.value();
    if (change.kind() == Change.Kind.ADD) {
      value = change.addedTo(session.valueOf(change.key()));
    }
    session.put.setString(1, change.key());
    session.put.setString(2, value);
    session.put.executeUpdate();
    return value;
  }

  @Override
  public StatePosition position() throws SQLException {
    return positionIn(session.connection);
  }

  private static StatePosition positionIn(Connection connection) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement("SELECT position FROM raft");
        ResultSet row = query.executeQuery()) {
      return row.next() ? StatePosition.fromBytes(row.getBytes(1)) : StatePosition.NONE;
    }
  }

  @Override
  public void endBatch(StatePosition position) throws SQLException {
    try (var update = session.connection.prepareStatement("REPLACE INTO raft VALUES (1, ?)")) {
      update.setBytes(1, position.toBytes());
      update.executeUpdate();
    }
    session.connection.commit();
  }

  /**
   * Syncs the write-ahead log, without the connection that applies commands. SQLite syncs the
   * database before it overwrites that file. Opening the database itself here would drop its locks.
   */
  @Override
  public void sync() throws IOException {
    Path log = files.current().resolve("kv.db-wal");
    try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Pins the present state in a second transaction, and copies it later. */
  @Override
  public Capture snapshot(StatePosition position) {
    Connection pinned = pin();
    return new Capture() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        try (Capture copy = files.capture(target -> execute(
            pinned, "backup to \"" + Files.createDirectory(target).resolve("kv.db") + "\""))) {
          copy.writeTo(out);
        }
      }

      @Override
      public void close() throws IOException {
        try {
          pinned.close();
        } catch (SQLException e) {
          throw new IOException(e);
        }
      }
    };
  }

  private Connection pin() {
    try {
      Connection reader = connect(files.current());
      reader.setAutoCommit(false);
      positionIn(reader); // The first read fixes what the transaction sees.
      return reader;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    files.restore(in, session);
    session = open();
  }

  @Override
  public void onClosed() throws SQLException, IOException {
    try (files) {
      session.close();
    }
  }
}
