// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The refusal of updates that would corrupt an index, for one version of the schema.
 *
 * <p>An update that resolves a conflict by REPLACE deletes the other row, which runs the actions of
 * foreign keys and their triggers. If those insert or update rows of its table, the update goes on
 * with what it has read before, and the table and its indexes disagree. The update gets REPLACE
 * from a constraint, or from the insert that fires its trigger.
 */
final class ReplacingUpdates {
  private static final Set<String> EVENTS = Set.of("INSERT", "UPDATE", "DELETE");

  /** The event of a row that REPLACE deletes, which runs foreign keys and no triggers. */
  private static final String REPLACE = "REPLACE";

  /** Lists an event, its table, and the write that an action of a foreign key then makes. */
  private static final String ACTIONS = """
      SELECT event, upper("table"), iif(event <> 'UPDATE' AND on_delete = 'CASCADE', 'DELETE', 'UPDATE'), upper(t.name)
      FROM (%s) t, pragma_foreign_key_list(t.name), (SELECT column1 event FROM (VALUES ('REPLACE'), ('DELETE'), ('UPDATE')))
      WHERE iif(event = 'UPDATE', on_update, on_delete) NOT IN ('NO ACTION', 'RESTRICT')""".formatted(Table.NAMES);

  /** Lists the columns that no unique key depends on; none if a key is more than plain columns. */
  private static final String FREE_COLUMNS = """
      SELECT upper(name) FROM pragma_table_xinfo(?1) c WHERE pk = 0 AND NOT EXISTS (
        SELECT 1 FROM pragma_index_list(?1) i, pragma_index_info(i.name) k WHERE i."unique" AND (i.partial
          OR k.cid = c.cid OR k.cid NOT IN (SELECT cid FROM pragma_table_xinfo(?1) WHERE hidden = 0)))""";

  /**
   * A write of a statement, a trigger or a foreign key.
   *
   * @param policy its resolution of conflicts, or an empty string for that of the constraints
   * @param columns those that an update sets, and perhaps other names
   */
  private record Write(String event, String table, String policy, Set<String> columns) {}

  private final Connection db;

  /** The writes that follow from an event on a table. */
  private final Map<List<String>, List<Write>> effects = new HashMap<>();

  private final Set<String> replacingTables = new HashSet<>();
  private final Map<String, List<String>> freeColumns = new HashMap<>();
  private final Map<String, Boolean> writesItself = new HashMap<>();
  private boolean hasActions;
  private boolean hasReplace;

  ReplacingUpdates(Connection db) throws SQLException {
    this.db = db;
    try (Statement query = db.createStatement();
        ResultSet key = query.executeQuery(ACTIONS)) {
      while (key.next()) {
        hasActions = true;
        effectsOf(key.getString(1), key.getString(2))
            .add(new Write(key.getString(3), key.getString(4), "", Set.of()));
      }
    }
    for (SqlStatement table : Sqlite.definitions(db, "table")) {
      for (int i = 0; i < table.size(); i++) {
        if (table.isAt(i, "ON", "CONFLICT", REPLACE) && !table.isAt(i - 1, "NULL")) {
          replacingTables.add(table.target());
          hasReplace = true;
        }
      }
    }
    for (SqlStatement trigger : Sqlite.definitions(db, "trigger")) {
      int event = next(trigger, 0, EVENTS);
      int table = next(trigger, event, Set.of("ON")) + 1;
      effectsOf(trigger.keyword(event), tableAt(trigger, table)).addAll(writesIn(trigger, table));
      hasReplace |= trigger.hasKeyword(REPLACE);
    }
  }

  void check(SqlStatement sql) throws SQLException {
    if (!hasActions || !(hasReplace || sql.hasKeyword(REPLACE))) {
      return;
    }
    for (Write write : reach(writesIn(sql, 0))) {
      if (canReplace(write) && writesItself(write.table()) && setsKey(write)) {
        throw new Refusal(
            "an UPDATE of a unique key of " + write.table() + " under REPLACE",
            "a foreign key of the replaced row could write to that table meanwhile, which corrupts an index. Delete the other row first, and use UPDATE OR ABORT, or for a trigger's update a plain INSERT");
      }
    }
  }

  private boolean canReplace(Write write) {
    return write.policy().equals(REPLACE)
        || (write.policy().isEmpty() && replacingTables.contains(write.table()));
  }

  private boolean writesItself(String table) {
    return writesItself.computeIfAbsent(
        table,
        key -> reach(effectsOf(REPLACE, table)).stream()
            .anyMatch(write -> !write.event().equals("DELETE") && write.table().equals(table)));
  }

  private boolean setsKey(Write write) throws SQLException {
    if (!freeColumns.containsKey(write.table())) {
      freeColumns.put(write.table(), Sqlite.column(db, FREE_COLUMNS, write.table()));
    }
    return !freeColumns.get(write.table()).containsAll(write.columns());
  }

  /** Returns these writes, and all that can follow from them. */
  private Set<Write> reach(List<Write> first) {
    Set<Write> found = new LinkedHashSet<>();
    Deque<Write> open = new ArrayDeque<>(first);
    for (Write write = open.poll(); write != null; write = open.poll()) {
      if (found.add(write)) {
        boolean passesOn = write.policy().equals(REPLACE) && !write.event().equals("DELETE");
        for (Write next : effects.getOrDefault(List.of(write.event(), write.table()), List.of())) {
          open.add(
              passesOn ? new Write(next.event(), next.table(), REPLACE, next.columns()) : next);
        }
        if (canReplace(write)) {
          open.addAll(effects.getOrDefault(List.of(REPLACE, write.table()), List.of()));
        }
      }
    }
    return found;
  }

  private List<Write> effectsOf(String event, String table) {
    return effects.computeIfAbsent(List.of(event, table), key -> new ArrayList<>());
  }

  private static List<Write> writesIn(SqlStatement sql, int from) {
    List<Write> writes = new ArrayList<>();
    for (int i = from; i < sql.size(); i++) {
      if (sql.isAt(i, "INTO")) {
        String policy = sql.isAt(i - 1, "INSERT") ? "" : sql.keyword(i - 1);
        writes.add(new Write("INSERT", tableAt(sql, i + 1), policy, Set.of()));
      } else if (sql.isAt(i, "DELETE", "FROM")) {
        writes.add(new Write("DELETE", tableAt(sql, i + 2), "", Set.of()));
      } else if (sql.isAt(i, "UPDATE", "SET") && !writes.isEmpty()) { // An upsert never replaces.
        writes.add(new Write("UPDATE", writes.getLast().table(), "ABORT", Set.of()));
      } else if (sql.isAt(i, "UPDATE")) {
        String policy = sql.isAt(i + 1, "OR") ? sql.keyword(i + 2) : "";
        String table = tableAt(sql, i + (policy.isEmpty() ? 1 : 3));
        writes.add(
            new Write("UPDATE", table, policy, columnsAfter(sql, next(sql, i, Set.of("SET")))));
      }
    }
    return writes;
  }

  private static Set<String> columnsAfter(SqlStatement sql, int set) {
    Set<String> columns = new HashSet<>();
    for (int i = set; i < sql.size() && !sql.isAt(i, ";") && !sql.isAt(i, "RETURNING"); i++) {
      if (i == set || sql.isAt(i, ",")) {
        i += sql.isAt(i + 1, "(") ? 1 : 0;
        if (sql.isAt(i + 2, "=") || sql.isAt(i + 2, ",") || sql.isAt(i + 2, ")")) {
          columns.add(sql.name(i + 1));
        }
      } else if (sql.isAt(i, "(")) {
        i = sql.closing(i);
      }
    }
    return columns;
  }

  private static String tableAt(SqlStatement sql, int place) {
    return sql.name(sql.isAt(place + 1, ".") ? place + 2 : place);
  }

  private static int next(SqlStatement sql, int place, Set<String> keywords) {
    while (place < sql.size() && !keywords.contains(sql.keyword(place))) {
      place++;
    }
    return place;
  }
}
