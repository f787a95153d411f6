// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The SQL that is refused. The rules for commands belong to {@link StateRow#FORMAT}. */
enum SqlRules {
  COMMAND,
  READ;

  private static final Set<String> STORED_PRAGMAS = Set.of("USER_VERSION", "APPLICATION_ID");
  private static final Set<String> SCHEMA_PRAGMAS = Set.of(
      "TABLE_INFO",
      "TABLE_XINFO",
      "INDEX_LIST",
      "INDEX_INFO",
      "INDEX_XINFO",
      "FOREIGN_KEY_LIST",
      "FOREIGN_KEY_CHECK");
  private static final Set<String> PRAGMAS_OF_READS = Set.of(
      "INTEGRITY_CHECK", "QUICK_CHECK", "PAGE_COUNT", "PAGE_SIZE", "FREELIST_COUNT", "TABLE_LIST");
  private static final Set<String> LOCAL_TABLES =
      Set.of("DBSTAT", "SQLITE_STAT1", "SQLITE_STAT4", "SQLITE_TEMP_SCHEMA", "SQLITE_TEMP_MASTER");

  /**
   * The driver's additions to SQLite that ignore its limits, recurse once for each row, or read
   * past the end of a malformed text.
   */
  private static final Set<String> UNSAFE_FUNCTIONS = Set.of(
      "MEDIAN",
      "MODE",
      "LOWER_QUARTILE",
      "UPPER_QUARTILE",
      "REPLICATE",
      "PADL",
      "PADR",
      "PADC",
      "CHARINDEX",
      "LEFTSTR",
      "RIGHTSTR",
      "REVERSE",
      "PROPER",
      "STRFILTER",
      "DIFFERENCE");

  List<SqlStatement> checkScript(String script) throws Refusal {
    List<SqlStatement> statements = Tokenizer.split(script);
    for (SqlStatement sql : statements) {
      checkKind(sql);
      for (int place = 0; this == COMMAND && place < sql.size(); place++) {
        checkClause(sql, place);
        if (sql.canBeName(place)) {
          checkName(sql, place);
        }
      }
    }
    statements.replaceAll(this::forSqlite);
    return statements;
  }

  private SqlStatement forSqlite(SqlStatement sql) {
    if (ForeignKeys.isSetting(sql)) {
      return ForeignKeys.withoutEffect(sql);
    }
    return this == COMMAND ? ConstantTime.rewrite(sql) : sql;
  }

  SqlStatement checkSingle(String script) throws Refusal {
    List<SqlStatement> statements = checkScript(script);
    if (statements.size() != 1) {
      throw new Refusal(
          "a text with " + statements.size() + " statements",
          "this method runs exactly one. Pass a script to Statement.executeUpdate");
    }
    return statements.get(0);
  }

  static boolean setsPragma(SqlStatement sql) {
    return STORED_PRAGMAS.contains(sql.target()) && sql.size() > sql.placeOfTarget() + 1;
  }

  private void checkKind(SqlStatement sql) throws Refusal {
    String first = sql.keyword(0);
    switch (first) {
      case "SELECT", "VALUES", "WITH" -> {}
      case "INSERT", "REPLACE", "UPDATE", "DELETE", "ANALYZE", "REINDEX" -> requireCommand(first);
      case "CREATE", "ALTER", "DROP" -> {
        requireCommand(first);
        checkTarget(sql);
      }
      case "PRAGMA" -> {
        if (ForeignKeys.PRAGMAS.contains(sql.target())) {
          ForeignKeys.check(sql);
        } else {
          checkPragma(sql.target());
        }
        checkTarget(sql);
      }
      case "EXPLAIN" -> {
        // SQLite carries many pragmas out while it prepares them.
        if (this == COMMAND || sql.isAt(1, "PRAGMA") || sql.isAt(1, "QUERY", "PLAN", "PRAGMA")) {
          throw new Refusal(first, "its output differs between servers. Explain queries in a read");
        }
      }
      case "BEGIN", "COMMIT", "END", "ROLLBACK", "SAVEPOINT", "RELEASE" ->
        throw Refusal.ofTransactionControl(first);
      case "ATTACH", "DETACH" ->
        throw new Refusal(first, "only one file is replicated. Keep all tables in it");
      case "VACUUM" ->
        throw new Refusal(
            first,
            "it changes rowids, and SQLite reuses free pages without it. For a copy, use RaftNode.backup");
      case "BACKUP", "RESTORE" ->
        throw new Refusal(first, "use RaftNode.backup or SqliteStateMachine.importDatabase");
      default ->
        throw new Refusal("a statement that begins with " + sql.name(0), "check its syntax");
    }
  }

  private void requireCommand(String keyword) throws Refusal {
    if (this == READ) {
      throw new Refusal(keyword + " in a read", "propose a command");
    }
  }

  private static void checkTarget(SqlStatement sql) throws Refusal {
    int target = sql.placeOfTarget();
    if (sql.isAt(1, "TEMP")
        || sql.isAt(1, "TEMPORARY")
        || (sql.isAt(target - 1, ".") && sql.name(target - 2).equals("TEMP"))) {
      throw new Refusal(
          "a temporary object",
          "a restarted server would lack it. Use WITH, or create an ordinary table and drop it");
    }
    if (sql.isAt(1, "VIRTUAL")) {
      throw new Refusal(
          "a virtual table",
          "its rows and ids cannot be checked. Use an ordinary table, or fill a search index from the change feed");
    }
    if (sql.isAt(1, "TRIGGER") && sql.mentions("SQLITE_SEQUENCE")) {
      throw new Refusal("sqlite_sequence in a trigger", "use it in a statement of its own");
    }
    if (sql.target().startsWith("PRAGMA_")
        || (sql.isAt(sql.size() - 3, "RENAME", "TO")
            && sql.name(sql.size() - 1).startsWith("PRAGMA_"))) {
      throw new Refusal(
          "a name that begins with pragma_", "it can hide a pragma. Use another name");
    }
  }

  private void checkPragma(String name) throws Refusal {
    if (ForeignKeys.PRAGMAS.contains(name)) {
      throw new Refusal("the table pragma_" + name, "use the statement PRAGMA " + name);
    }
    if (!STORED_PRAGMAS.contains(name)
        && !SCHEMA_PRAGMAS.contains(name)
        && !(this == READ && PRAGMAS_OF_READS.contains(name))) {
      throw new Refusal(
          "PRAGMA " + name,
          "it concerns only one server. Use " + new TreeSet<>(STORED_PRAGMAS) + ", "
              + new TreeSet<>(SCHEMA_PRAGMAS) + ", and in reads "
              + new TreeSet<>(PRAGMAS_OF_READS));
    }
  }

  private static void checkClause(SqlStatement sql, int place) throws Refusal {
    // ROLLBACK alone can be the name of a column.
    if (sql.isAt(place, "ROLLBACK")
        && (sql.isAt(place - 2, "INSERT", "OR")
            || sql.isAt(place - 2, "UPDATE", "OR")
            || sql.isAt(place - 2, "ON", "CONFLICT")
            || sql.isAt(place - 2, "RAISE", "("))) {
      throw new Refusal("ROLLBACK on a conflict", "it would undo other commands too. Use ABORT");
    }
    if (sql.isAt(place, "UPDATE", "OR", "REPLACE")) {
      throw new Refusal(
          "UPDATE OR REPLACE",
          "with the action of a foreign key, it can corrupt an index on every server. Delete the other row first");
    }
    if (sql.isAt(place, "DEFERRABLE", "INITIALLY", "DEFERRED") && !sql.isAt(place - 1, "NOT")) {
      throw new Refusal(
          "a deferred foreign key",
          "its violation would fail the commit of many commands. Remove INITIALLY DEFERRED, and use PRAGMA defer_foreign_keys = ON in the command");
    }
  }

  private void checkName(SqlStatement sql, int place) throws Refusal {
    String name = sql.name(place);
    boolean isCall = sql.isAt(place + 1, "(");
    if (name.startsWith("QUORATE_")) {
      throw new Refusal(name, "names that begin with quorate_ are reserved. Use another name");
    } else if (LOCAL_TABLES.contains(name)
        && (isCall || sql.isSource(place) || name.startsWith("SQLITE_"))) {
      throw new Refusal(name + " in a command", "it can differ between servers. Use it in a read");
    } else if (name.startsWith("PRAGMA_") && (isCall || sql.isSource(place))) {
      checkPragma(name.substring("PRAGMA_".length()));
    } else if (UNSAFE_FUNCTIONS.contains(name) && sql.isFunction(place)) {
      throw new Refusal(
          name + "() in a command",
          "some input makes this function of the driver stop every server. Use substr, instr, printf or Java");
    } else if (isCall && DateFunctions.NAMES.contains(name)) {
      checkModifiers(sql, place + 1);
    }
  }

  /** Finds a time zone in a default or a trigger before the first command fails for it. */
  private static void checkModifiers(SqlStatement sql, int opening) throws Refusal {
    int firstTime = sql.name(opening - 1).equals("STRFTIME") ? opening + 3 : opening + 1;
    for (int i = opening + 1; i < sql.size() && !sql.isAt(i, ")"); i++) {
      if (sql.isAt(i, "(")) {
        i = sql.closing(i);
      } else if (i > firstTime
          && sql.isAt(i - 1, ",")
          && sql.isQuotedAsText(i)
          && DateFunctions.ZONE_MODIFIERS.contains(sql.name(i))) {
        throw Refusal.ofTimeZone();
      }
    }
  }
}
