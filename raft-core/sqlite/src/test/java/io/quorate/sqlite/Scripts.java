// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.Entry;
import io.quorate.StatePosition;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.sqlite.SQLiteException;

/** A database whose commands have one statement in each line, and return rows and counts. */
final class Scripts extends SqliteStateMachine<String, String> implements AutoCloseable {
  static final Instant TIME = Instant.parse("2001-02-03T04:05:06.789Z");

  private transient Read<?> code;
  private transient long index = position().index();

  Scripts(Path directory) throws IOException {
    super(directory);
  }

  Scripts(Path directory, Digest digest) throws IOException {
    super(directory, digest);
  }

  @Override
  protected String apply(Connection db, Entry<String> entry) throws SQLException {
    return code == null ? execute(db, entry.command()) : String.valueOf(code.from(db));
  }

  @Override
  protected String onViolation(String command, SQLException violation) {
    return ((SQLiteException) violation).getResultCode().name();
  }

  String run(String... lines) {
    return apply(new Entry<>(++index, 1, TIME, String.join("\n", lines), 1));
  }

  String call(Read<?> command) {
    code = command;
    try {
      return run();
    } finally {
      code = null;
    }
  }

  void commit() throws SQLException, IOException {
    endBatch(StatePosition.ofIndex(index));
  }

  String query(String sql) {
    return read(db -> execute(db, sql));
  }

  static String execute(Connection db, String lines) throws SQLException {
    List<String> results = new ArrayList<>();
    for (String line : lines.lines().toList()) {
      try (PreparedStatement statement = db.prepareStatement(line)) {
        if (line.startsWith("SELECT") || line.contains("RETURNING")) {
          results.addAll(rows(statement.executeQuery()));
        } else {
          int count = statement.executeUpdate();
          if (line.startsWith("UPDATE") || line.startsWith("DELETE")) {
            results.add(count + " changed");
          }
        }
      }
    }
    return String.join(";", results);
  }

  static List<String> rows(ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (result.next()) {
      List<String> row = new ArrayList<>();
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        Object value = result.getObject(i);
        row.add(value instanceof byte[] blob ? HexFormat.of().formatHex(blob) : "" + value);
      }
      rows.add(String.join("|", row));
    }
    return rows;
  }

  static List<String> dump(Connection db) throws SQLException {
    String objects = " FROM sqlite_schema WHERE name <> 'quorate_state' AND sql NOT NULL ";
    List<String> dump = Sqlite.column(db, "SELECT sql" + objects + "ORDER BY name");
    for (String table :
        Sqlite.column(db, "SELECT name" + objects + "AND type = 'table' ORDER BY name")) {
      if (!table.startsWith("sqlite_stat")) {
        dump.add(
            table + ": " + execute(db, "SELECT * FROM " + Sqlite.quote(table) + " ORDER BY 1"));
      }
    }
    return dump;
  }

  static Connection plain() throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite::memory:?foreign_keys=on");
  }

  @Override
  public void close() throws SQLException, IOException {
    onClosed();
  }
}
