// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;
import org.sqlite.core.Codes;

/** The module's own calls of the driver, which no guard checks. */
final class Sqlite {
  static final String FILE = "state.db";

  private Sqlite() {}

  static SQLiteConnection open(Path file) throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.setOpenMode(SQLiteOpenMode.NOMUTEX); // The driver locks the connection in each call.
    return open(file, config);
  }

  private static SQLiteConnection open(Path file, SQLiteConfig config) throws SQLException {
    // In a plain path, the driver would take a question mark for the start of its options.
    return (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toUri());
  }

  static SQLiteConnection openReadOnly(Path file) throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    config.enforceForeignKeys(true); // The pragma of a read then gives the answer of a command.
    config.setGetGeneratedKeys(false);
    return open(file, config);
  }

  /** Begins a transaction. Its first read fixes what it sees, and loads a changed schema. */
  static void beginRead(Connection db) throws SQLException {
    db.setAutoCommit(false);
    execute(db, "SELECT 1 FROM sqlite_schema LIMIT 1");
  }

  /**
   * Copies the open transaction into a new directory. Unlike VACUUM INTO, this keeps all rowids.
   */
  static Path copy(SQLiteConnection db, Path directory) throws SQLException, IOException {
    Path target = Files.createDirectory(directory).resolve(FILE);
    int code = db.getDatabase().backup("main", target.toString(), null);
    if (code != Codes.SQLITE_OK) {
      throw new IOException("the copy failed: " + SQLiteErrorCode.getErrorCode(code));
    }
    return target;
  }

  static void execute(Connection db, String script) throws SQLException {
    try (Statement statement = db.createStatement()) {
      statement.executeUpdate(script);
    }
  }

  /** Returns the first column of a query. */
  static List<String> column(Connection db, String sql, Object... parameters) throws SQLException {
    try (PreparedStatement query = db.prepareStatement(sql)) {
      bind(query, parameters);
      List<String> values = new ArrayList<>();
      for (ResultSet rows = query.executeQuery(); rows.next(); ) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }

  /** Returns the statements that have created the objects of one type. */
  static List<SqlStatement> definitions(Connection db, String type) throws SQLException {
    List<SqlStatement> statements = new ArrayList<>();
    for (String sql :
        column(db, "SELECT sql FROM sqlite_schema WHERE type = ? AND sql NOT NULL", type)) {
      statements.addAll(Tokenizer.split(sql));
    }
    return statements;
  }

  static boolean exists(Connection db, String from, Object... parameters) throws SQLException {
    return !column(db, "SELECT 1 FROM " + from + " LIMIT 1", parameters).isEmpty();
  }

  static boolean hasTable(Connection db, String name) throws SQLException {
    return exists(db, "sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", name);
  }

  static void bind(PreparedStatement statement, @Nullable Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }

  static String quote(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  static RuntimeException unchecked(Exception e) {
    return e instanceof RuntimeException same ? same : new IllegalStateException(e.getMessage(), e);
  }

  static void closeAfter(Throwable failure, AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      failure.addSuppressed(e);
    }
  }
}
