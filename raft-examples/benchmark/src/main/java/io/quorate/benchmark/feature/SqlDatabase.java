// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Query;
import io.quorate.sqlite.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A replicated database whose commands are statements of SQL, and the statements of all rows. */
final class SqlDatabase extends SqliteStateMachine<String, Long> {
  static final Query<String, Long> SELECT = new Query<>("select", Codec.utf8(), Codec.int64());

  static final String CREATE =
      "CREATE TABLE item (id INTEGER PRIMARY KEY, stock INTEGER NOT NULL, image BLOB NOT NULL)";

  /** Four rows fill a page of 4 KiB. */
  static final int ROWS_IN_MEBIBYTE = 1024;

  private static final int ROWS_OF_INSERT = 4096;

  SqlDatabase(Path directory) throws IOException {
    super(directory);
  }

  /** Returns the statements that let the table grow from one size to another. */
  static List<String> inserts(int fromMebibytes, int toMebibytes) {
    List<String> inserts = new ArrayList<>();
    int end = toMebibytes * ROWS_IN_MEBIBYTE;
    for (int id = fromMebibytes * ROWS_IN_MEBIBYTE; id < end; id += ROWS_OF_INSERT) {
      inserts.add("INSERT INTO item WITH RECURSIVE n(i) AS (SELECT " + id
          + " UNION ALL SELECT i + 1 FROM n LIMIT " + Math.min(ROWS_OF_INSERT, end - id)
          + ") SELECT i, 0, zeroblob(980) FROM n");
    }
    return inserts;
  }

  /** Returns a statement that reads or changes so many neighbouring rows at a random place. */
  static String anyStatement(boolean writes, int rows, int mebibytes) {
    int first = Callers.any(mebibytes * ROWS_IN_MEBIBYTE - rows + 1);
    return (writes ? "UPDATE item SET stock = stock + 1" : "SELECT sum(stock) FROM item")
        + " WHERE id BETWEEN " + first + " AND " + (first + rows - 1);
  }

  static long select(Connection db, String sql) throws SQLException {
    try (Statement statement = db.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  long select(String sql) {
    return read(db -> select(db, sql));
  }

  @Override
  protected Long apply(Connection db, Entry<String> entry) throws SQLException {
    return (long) update(db, entry.command());
  }

  @Override
  protected Long onViolation(String command, SQLException violation) {
    return 0L;
  }
}
