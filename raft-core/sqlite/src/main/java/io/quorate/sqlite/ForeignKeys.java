// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * The foreign keys of commands, which are always on, and which a command may defer to its end.
 *
 * <p>SQLite counts deferred violations for the commit, which belongs to the whole batch. That count
 * is also wrong after a rebuild, and after the pragma was switched off. So it is dropped, and all
 * rows are checked instead.
 */
final class ForeignKeys {
  static final Set<String> PRAGMAS = Set.of("FOREIGN_KEYS", "DEFER_FOREIGN_KEYS");

  /** Describes the tables whose rows violate a key. */
  static final String VIOLATIONS =
      "SELECT DISTINCT 'rows of ' || \"table\" || ' have no parent in ' || parent FROM pragma_foreign_key_check";

  private static final Set<String> ON = Set.of("1", "ON", "TRUE", "YES");
  private static final Set<String> OFF = Set.of("0", "OFF", "FALSE", "NO");

  private final Connection db;
  private final DeepStack stack;
  private boolean isDeferred;
  private boolean hasDeferred;

  ForeignKeys(Connection db, DeepStack stack) {
    this.db = db;
    this.stack = stack;
  }

  static boolean isSetting(SqlStatement sql) {
    return sql.isAt(0, "PRAGMA")
        && PRAGMAS.contains(sql.target())
        && sql.size() > sql.placeOfTarget() + 1;
  }

  /** Checks one of the {@link #PRAGMAS}. */
  static void check(SqlStatement sql) throws Refusal {
    String value = valueOf(sql);
    if (!isSetting(sql) || ON.contains(value)) {
      return;
    } else if (!OFF.contains(value)) {
      throw new Refusal("this value of PRAGMA " + sql.target(), "use ON or OFF");
    } else if (sql.target().equals("FOREIGN_KEYS")) {
      throw new Refusal(
          "PRAGMA foreign_keys = OFF",
          "foreign keys are always on. To rebuild a table, use PRAGMA defer_foreign_keys = ON");
    }
  }

  private static String valueOf(SqlStatement sql) {
    int sign = sql.placeOfTarget() + 1;
    boolean isWellFormed = (sql.isAt(sign, "=") && sql.size() == sign + 2)
        || (sql.isAt(sign, "(") && sql.isAt(sign + 2, ")") && sql.size() == sign + 3);
    return isWellFormed ? sql.name(sign + 1) : "";
  }

  /** Returns a pragma that SQLite ignores, because it would obey a setting while it prepares it. */
  static SqlStatement withoutEffect(SqlStatement setting) {
    return new SqlStatement("PRAGMA quorate_nothing", setting.tokens());
  }

  /** Carries a checked setting out. */
  void set(SqlStatement sql) throws SQLException {
    if (sql.target().equals("DEFER_FOREIGN_KEYS")) {
      defer(ON.contains(valueOf(sql)));
    }
  }

  private void defer(boolean isWanted) throws SQLException {
    if (isWanted != isDeferred) {
      hasDeferred = true;
      isDeferred = isWanted;
      Sqlite.execute(db, "PRAGMA defer_foreign_keys = " + isWanted);
    }
  }

  /** Throws the violation that a command has left behind, if it has deferred the keys. */
  void checkDeferred() throws SQLException {
    if (!hasDeferred) {
      return;
    }
    List<?> found;
    try (stack) {
      found = (List<?>)
          requireNonNull(stack.runOnTables(() -> Sqlite.column(db, VIOLATIONS + " ORDER BY 1")));
    }
    if (!found.isEmpty()) {
      SQLiteErrorCode code = SQLiteErrorCode.SQLITE_CONSTRAINT_FOREIGNKEY;
      throw new SQLiteException(
          code + " (FOREIGN KEY constraint failed: " + found.get(0) + ")", code);
    }
  }

  /** Switches the pragma off, which also drops SQLite's count. */
  void endCommand() throws SQLException {
    defer(false);
    hasDeferred = false;
  }

  /** Refuses to drop a parent, because SQLite first deletes its rows, and that cascades. */
  void requireDroppable(String parent) throws SQLException {
    String references = """
        SELECT group_concat(printf('"%w" NOT NULL', "from"), ' AND ')
        FROM pragma_foreign_key_list(?) WHERE "table" = ? COLLATE NOCASE
          AND (? OR on_delete NOT IN ('NO ACTION', 'RESTRICT')) GROUP BY id""";
    for (String child : Sqlite.column(db, Table.NAMES + " AND name <> ? COLLATE NOCASE", parent)) {
      for (String isSet : Sqlite.column(db, references, child, parent, !isDeferred)) {
        if (Sqlite.exists(db, Sqlite.quote(child) + " WHERE " + isSet)) {
          throw new Refusal(
              "DROP TABLE " + parent, "rows of " + child + " still reference it" + advice());
        }
      }
    }
  }

  private String advice() {
    return isDeferred
        ? ", and their ON DELETE action would change them. Rebuild that table too, let its copy reference the copy of the parent, and drop it first"
        : ". To rebuild a table, begin with PRAGMA defer_foreign_keys = ON";
  }
}
