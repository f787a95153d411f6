// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Entry;
import io.quorate.model.Bytes;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.sqlite.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A database whose commands are statements with " ;; " between them, and return all that JDBC
 * tells.
 *
 * <p>The first word of a statement selects the calls of JDBC, and "try" before it catches an error.
 * A parameter is written with its value, as in {@code ?[12]} or, with a length, {@code ?[blob 99]}.
 */
final class SqlDatabase extends SqliteStateMachine<String, String> {
  private static final Pattern PARAMETER = Pattern.compile("\\?\\[([^]]*)]");

  /** Opens a database with the secret of its log, which is empty under the rules of preview 9. */
  SqlDatabase(Path directory, Bytes secret) throws IOException {
    super(directory);
    StateMachineHooks.useRulesOfLog(this, secret);
  }

  @Override
  protected String apply(Connection db, Entry<String> entry) throws SQLException {
    List<Object> results = new ArrayList<>();
    for (String statement : entry.command().split(" ;; ", -1)) {
      boolean catches = statement.startsWith("try ");
      String[] words = statement.substring(catches ? "try ".length() : 0).split(" ", 2);
      try {
        results.add(run(db, words[0], words[1]));
      } catch (SQLException e) {
        if (!catches) {
          throw e;
        }
        results.add("caught " + e.getErrorCode());
      }
    }
    return "applied " + results;
  }

  @Override
  protected String onViolation(String command, SQLException violation) {
    return "violated " + violation.getMessage();
  }

  private static Object run(Connection db, String calls, String text) throws SQLException {
    String sql = PARAMETER.matcher(text).replaceAll("?");
    Object[] values =
        PARAMETER.matcher(text).results().map(each -> parse(each.group(1))).toArray();
    if (calls.equals("update")) {
      return update(db, sql, values);
    } else if (values.length == 0 && (calls.equals("plain") || calls.equals("script"))) {
      try (Statement plain = db.createStatement()) {
        return calls.equals("plain")
            ? results(plain, plain.execute(sql))
            : plain.executeUpdate(sql);
      }
    }
    PreparedStatement statement = db.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    if (calls.equals("first")) { // The statement stays open until the command ends.
      ResultSet rows = statement.executeQuery();
      return rows.next() ? describe(rows.getObject(1)) : "none";
    }
    try (statement) {
      return switch (calls) {
        case "query" -> rows(statement.executeQuery());
        case "execute", "plain", "script" -> results(statement, statement.execute());
        case "keys" -> statement.executeUpdate() + " " + rows(statement.getGeneratedKeys());
        case "twice" -> statement.executeUpdate() + " " + results(statement, statement.execute());
        case "batch" -> {
          statement.addBatch();
          statement.addBatch();
          yield Arrays.toString(statement.executeBatch());
        }
        default -> throw new AssertionError("unknown calls: " + calls);
      };
    }
  }

  private static @Nullable Object parse(String value) {
    if (value.matches("(text|blob) \\d+")) {
      String text = "é123456789".repeat(1000).substring(0, Integer.parseInt(value.substring(5)));
      return value.startsWith("text") ? text : text.getBytes(UTF_8);
    } else if (value.matches("\\d+")) {
      return Long.valueOf(value);
    } else if (value.matches("\\d+\\.\\d+")) {
      return Double.valueOf(value);
    }
    return value.equals("null") ? null : value;
  }

  private static String results(Statement statement, boolean hasRows) throws SQLException {
    return hasRows
        ? rows(statement.getResultSet()).toString()
        : statement.getUpdateCount() + " " + rows(statement.getGeneratedKeys());
  }

  /** Returns the size and a hash of each table, with its rowids, and of SQLite's own tables too. */
  String tables() {
    return read(db -> {
      List<String> tables = new ArrayList<>();
      tables.add(summary(db, "rowid, name, sql", "sqlite_schema"));
      ResultSet table = db.createStatement()
          .executeQuery(
              "SELECT name, wr FROM pragma_table_list WHERE name NOT GLOB '*_schema' AND name <> 'quorate_state' AND type = 'table' ORDER BY name");
      while (table.next()) {
        tables.add(summary(db, table.getBoolean(2) ? "*" : "rowid, *", table.getString(1)));
      }
      return tables + " " + rows(db.createStatement().executeQuery("PRAGMA user_version"));
    });
  }

  private static String summary(Connection db, String columns, String table) throws SQLException {
    String query = "SELECT " + columns + " FROM " + table + " NOT INDEXED";
    List<String> rows = rows(db.createStatement().executeQuery(query));
    return table + " " + rows.size() + " #" + rows.hashCode();
  }

  private static List<String> rows(ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (result.next()) {
      List<String> row = new ArrayList<>();
      for (int i = 1, count = result.getMetaData().getColumnCount(); i <= count; i++) {
        row.add(describe(result.getObject(i)));
      }
      rows.add(String.join("|", row));
    }
    return rows;
  }

  private static String describe(@Nullable Object value) {
    if (value instanceof byte[] blob) {
      return "blob " + blob.length + " #" + Arrays.hashCode(blob);
    } else if (value instanceof String text) {
      return text.matches("[ -~]{0,30}")
          ? "'" + text + "'"
          : "text " + text.length() + " #" + text.hashCode();
    }
    return String.valueOf(value);
  }
}
