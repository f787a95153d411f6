// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.StatePosition;
import io.quorate.model.UnknownFormatException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The one row that the module stores, in the table {@code quorate_state}. */
record StateRow(StatePosition position, long digest) {
  /**
   * The version of this row, and of all that decides the effect of a command: the refusals, the
   * functions and the digest. A later format must begin at the same entry on all servers, and keep
   * these rules for the entries before it. The rules of preview 9 end that way, but the log has
   * that entry, so the row is the same.
   */
  static final int FORMAT = 1;

  /** Has the parameters position and digest. */
  static final String SAVE = "REPLACE INTO quorate_state VALUES (0, " + FORMAT + ", ?, ?)";

  static boolean existsIn(Connection db) throws SQLException {
    return Sqlite.hasTable(db, "quorate_state");
  }

  static void create(Connection db) throws SQLException {
    Sqlite.execute(
        db,
        "BEGIN; CREATE TABLE quorate_state (id INTEGER PRIMARY KEY, format INTEGER, position BLOB, digest INTEGER);"
            + " INSERT INTO quorate_state VALUES (0, " + FORMAT + ", NULL, 1); COMMIT");
  }

  static StateRow read(Connection db) throws SQLException {
    try (Statement query = db.createStatement();
        ResultSet row = query.executeQuery("SELECT * FROM quorate_state")) {
      if (!row.next()) {
        throw new SQLException("the table quorate_state has lost its row");
      }
      if (row.getInt("format") != FORMAT) {
        throw UnknownFormatException.of("the SQLite state", row.getInt("format"), FORMAT);
      }
      return new StateRow(StatePosition.fromBytes(row.getBytes("position")), row.getLong("digest"));
    }
  }
}
