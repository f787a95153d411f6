// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.sql.SQLException;

/** An action that SQLite allows, but that is unsafe in a replicated database. */
final class Refusal extends SQLException {
  private static final long serialVersionUID = 1;
  private static final String FEATURE_NOT_SUPPORTED = "0A000";

  Refusal(String what, String advice) {
    super(what + " is refused: " + advice, FEATURE_NOT_SUPPORTED);
  }

  static Refusal ofTransactionControl(String what) {
    return new Refusal(
        what,
        "each command and each read is already one transaction. To undo a command, violate a constraint or throw");
  }

  static Refusal ofLargestRowid(String where) {
    return new Refusal(
        "so large a rowid" + where,
        "SQLite would choose later ids at random, or run out of them. Use ids below "
            + Table.SEQUENCE_LIMIT + ", or a table WITHOUT ROWID");
  }

  static Refusal ofTimeWithoutCalendar(String zones) {
    return new Refusal(
        "reading a time without a Calendar",
        "the time zones of the servers differ: " + zones + ". Give all servers the same zone, pass"
            + " a Calendar, or use getLong or getString");
  }

  static Refusal ofTimeZone() {
    return new Refusal(
        "the modifier 'localtime' or 'utc'",
        "it reads the machine's time zone. Store UTC, or use an offset such as '+2 hours'");
  }
}
