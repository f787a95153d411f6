// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A table of the application. All names of columns are quoted.
 *
 * @param hasSequence whether the table has AUTOINCREMENT
 * @param key the rowid, or the primary key of a table without one
 * @param columns the columns that are not generated
 */
record Table(
    String name, boolean hasRowid, boolean hasSequence, List<String> key, List<String> columns) {
  /**
   * The query for the application's tables. It must end with its WHERE clause, because callers
   * append conditions.
   */
  static final String NAMES =
      "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name <> 'quorate_state'";

  /**
   * The first id that AUTOINCREMENT may not reach. SQLite reports an exhausted sequence as a full
   * disk, which would stop all servers. Ignored inserts use ids up unseen, so the limit keeps a
   * distance.
   */
  static final long SEQUENCE_LIMIT = 9_223_000_000_000_000_000L;

  static Table read(Connection db, String name) throws SQLException {
    List<String> columns = columns(db, name, "hidden = 0");
    if (Sqlite.exists(db, "pragma_index_info(?)", name)) { // A table WITHOUT ROWID is an index.
      return new Table(name, false, false, columns(db, name, "pk > 0"), columns);
    }
    for (String rowid : List.of("rowid", "_rowid_", "oid")) {
      if (columns(db, name, "lower(name) = '" + rowid + "'").isEmpty()) {
        return new Table(name, true, hasSequence(db, name), List.of(rowid), columns);
      }
    }
    throw new Refusal("a table with the columns rowid, _rowid_ and oid", "rename one of them");
  }

  private static boolean hasSequence(Connection db, String table) throws SQLException {
    String query = "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ?";
    return Tokenizer.split(Sqlite.column(db, query, table).get(0))
        .get(0)
        .hasKeyword("AUTOINCREMENT");
  }

  private static List<String> columns(Connection db, String table, String condition)
      throws SQLException {
    String query = "SELECT name FROM pragma_table_xinfo(?) WHERE " + condition + " ORDER BY cid";
    return Sqlite.column(db, query, table).stream().map(Sqlite::quote).toList();
  }

  /** Returns the condition that the row called "new" has the largest rowid. */
  String hasLargestRowid() {
    return hasRowid
        ? "new." + key.get(0) + " >= " + (hasSequence ? SEQUENCE_LIMIT : Long.MAX_VALUE)
        : "0";
  }

  String asNew() {
    return Sqlite.quote(name) + " AS new";
  }
}
