// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checks around a change of the schema, and the upkeep of all that depends on the schema. */
final class Schema {
  private static final String DEFINITIONS =
      "SELECT sql FROM sqlite_schema WHERE type IN ('table', 'index') AND sql NOT NULL";

  private final Connection db;
  private final RowDigest rows;
  private final DateFunctions dates;
  private final StatementCache statements;
  private final ForeignKeys keys;
  private final IndexedNow indexedNow;
  private @Nullable ReplacingUpdates updates;
  private boolean hasCurrentRules;
  private boolean isMigration;
  private boolean hasChanged;
  private boolean hasStatistics;

  Schema(Connection db, Path file, RowDigest rows, DateFunctions dates, StatementCache statements)
      throws SQLException {
    this.db = db;
    this.rows = rows;
    this.dates = dates;
    this.statements = statements;
    keys = new ForeignKeys(db, statements.stack());
    indexedNow = new IndexedNow(file);
    rows.watchNewTables();
    reload();
  }

  void beginCommand(boolean hasCurrentRules) {
    this.hasCurrentRules = hasCurrentRules;
    isMigration = false;
  }

  /** Returns whether the last command changed the schema, or whether rows prevented that. */
  boolean isMigration() {
    return isMigration;
  }

  /** Runs a statement of a command. */
  @Nullable
  Object execute(SqlStatement sql, GuardedConnection.Call call) throws SQLException {
    return switch (sql.keyword(0)) {
      case "CREATE", "ALTER", "DROP", "ANALYZE" -> change(sql, call);
      case "PRAGMA" -> {
        if (SqlRules.setsPragma(sql)) {
          rows.addStatement(sql);
        } else if (ForeignKeys.isSetting(sql)) {
          keys.set(sql);
        }
        yield call.run();
      }
      default -> {
        if (hasCurrentRules) {
          updates = updates == null ? new ReplacingUpdates(db) : updates;
          updates.check(sql);
        }
        try {
          yield call.run();
        } finally {
          if (sql.mentions("SQLITE_SEQUENCE")) {
            checkSequences(db);
          }
        }
      }
    };
  }

  private @Nullable Object change(SqlStatement sql, GuardedConnection.Call call)
      throws SQLException {
    if (sql.isAt(0, "DROP", "TABLE")) {
      keys.requireDroppable(sql.target());
    } else if (sql.isAt(0, "ALTER")) {
      requireSameKeys(sql);
      rows.unwatch(sql.target()); // SQLite would not drop a column that a trigger uses.
    }
    if (!sql.isAt(0, "CREATE", "TABLE")) {
      dates.noteIndexes(sql); // The statement may compute keys for the existing rows.
    }
    List<String> before = version();
    boolean hasEffect = true;
    try {
      Object result = call.run();
      hasEffect = sql.isAt(0, "ANALYZE") || sql.isAt(0, "ALTER") || !version().equals(before);
      if (hasEffect) {
        rows.addStatement(sql);
      }
      isMigration |= hasEffect && !sql.isAt(0, "ANALYZE");
      return result;
    } catch (SQLException e) {
      isMigration |= ErrorLatch.violationIn(e) != null;
      throw e;
    } finally {
      if (hasEffect) {
        afterChange(sql);
      }
      if (hasEffect || !sql.isAt(0, "CREATE", "TABLE")) {
        findIndexedDates();
      }
    }
  }

  private void afterChange(SqlStatement sql) throws SQLException {
    hasChanged = true;
    updates = null;
    statements.clear();
    statements.stack().forgetSchema();
    try {
      for (Table table : rows.watchNewTables()) {
        if (sql.isAt(0, "CREATE")) {
          rows.addRowsOf(table);
        }
      }
    } catch (SQLException e) {
      // The command must not catch this error, and commit a table without triggers.
      Refusal refusal = new Refusal("a table whose rows cannot be hashed", e.toString());
      refusal.initCause(e);
      throw e instanceof Refusal ? e : refusal;
    }
  }

  private List<String> version() throws SQLException {
    return Sqlite.column(db, "PRAGMA schema_version");
  }

  /** Throws the violation of a foreign key that the command has deferred. */
  void checkCommand() throws SQLException {
    keys.checkDeferred();
  }

  /** Brings the connection into the state that it would have after a restart. */
  void endCommand() throws SQLException {
    keys.endCommand();
    if (hasChanged || statements.stack().hasCachedLongChain()) {
      reload();
    } else if (hasStatistics && dates.hasReplacedNow()) {
      statements.clear(); // The planner may have looked this command's time up in the statistics.
    }
  }

  /**
   * Reads the schema again, because SQLite keeps statistics in memory that are undone or dropped.
   */
  private void reload() throws SQLException {
    updates = null;
    statements.clear();
    statements.stack().forgetSchema();
    Sqlite.execute(db, "PRAGMA writable_schema = RESET");
    findIndexedDates();
    indexedNow.warn(db);
    hasStatistics = Sqlite.hasTable(db, "sqlite_stat4");
    hasChanged = false;
  }

  private void findIndexedDates() throws SQLException {
    dates.forgetIndexes();
    for (String definition : Sqlite.column(db, DEFINITIONS)) {
      Tokenizer.split(definition).forEach(dates::noteIndexes);
    }
  }

  /**
   * Refuses a new column that would corrupt an index. SQLite takes an unknown name in double quotes
   * for a text, until a column has that name.
   */
  private void requireSameKeys(SqlStatement alter) throws SQLException {
    int verb = alter.placeOfTarget() + 1;
    String column = alter.name(alter.isAt(verb + 1, "COLUMN") ? verb + 2 : verb + 1);
    if (!alter.isAt(verb, "ADD")
        || Sqlite.exists(
            db, "pragma_table_xinfo(?) WHERE name = ? COLLATE NOCASE", alter.target(), column)) {
      return;
    }
    for (String definition :
        Sqlite.column(db, DEFINITIONS + " AND tbl_name = ? COLLATE NOCASE", alter.target())) {
      SqlStatement sql = Tokenizer.split(definition).get(0);
      if (sql.placesInKeys().stream()
          .anyMatch(i -> sql.isQuotedAsColumn(i) && sql.name(i).equals(column))) {
        throw new Refusal(
            "the new column " + column,
            sql.target()
                + " has that name in double quotes, as a text. Drop that index or generated column first");
      }
    }
  }

  static void checkSequences(Connection db) throws SQLException {
    if (Sqlite.hasTable(db, "sqlite_sequence")
        && Sqlite.exists(
            db, "sqlite_sequence WHERE CAST(seq AS INTEGER) >= ?", Table.SEQUENCE_LIMIT)) {
      throw Refusal.ofLargestRowid(" in sqlite_sequence");
    }
  }
}
