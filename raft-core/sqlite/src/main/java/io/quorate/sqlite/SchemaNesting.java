// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The {@link Nesting} that a schema adds to statements. It follows from the text of the schema, and
 * so is equal on all servers. Any word that is the name of a view counts as a use of that view.
 *
 * <p>Triggers that fire each other are left out, because SQLite limits their depth.
 */
final class SchemaNesting {
  /**
   * The most levels and views that a statement can reach.
   *
   * @param recursesForRows whether SQLite also recurses for later rows, and not only to compile
   */
  record Reach(long levels, int views, boolean recursesForRows) {
    static final Reach NONE = of(0);

    static Reach of(long levels) {
      return new Reach(levels, 0, false);
    }

    static Reach of(SqlStatement sql) {
      return of(sql.levels());
    }

    Reach plus(Reach other) {
      return new Reach(
          levels + other.levels, views + other.views, recursesForRows || other.recursesForRows);
    }

    Reach max(Reach other) {
      return new Reach(
          Math.max(levels, other.levels),
          Math.max(views, other.views),
          recursesForRows || other.recursesForRows);
    }

    Reach forRows() {
      return new Reach(levels, views, true);
    }
  }

  /** The functions of the driver that recurse once for each row of a sorted input. */
  private static final Set<String> TREE_FUNCTIONS =
      Set.of("MEDIAN", "MODE", "LOWER_QUARTILE", "UPPER_QUARTILE");

  /** Enough for millions of sorted rows, which those functions could only insert in hours. */
  private static final Reach OF_TREE = Reach.of(100_000).forRows();

  /** SQLite's limit for views in views, which counts only those whose columns it has not cached. */
  private static final int MAX_NEW_VIEWS = 1000;

  private final Map<String, SqlStatement> views = new HashMap<>();

  /** The levels of each table's generated columns and checks, and those of the indexes. */
  private final Map<String, Reach> tables = new HashMap<>();

  private final boolean mayHaveLongChain;
  private final Reach ofTables;
  private final Reach ofTablesAndViews;

  /** What any write can reach, through triggers and the actions of foreign keys. */
  private final Reach ofWrites;

  /** Reads the schema of the open transaction. */
  SchemaNesting(Connection db) throws SQLException {
    Reach deepestIndex = Reach.NONE;
    for (SqlStatement index : Sqlite.definitions(db, "index")) {
      deepestIndex = deepestIndex.max(Reach.of(index));
    }
    for (SqlStatement table : Sqlite.definitions(db, "table")) {
      tables.put(table.target(), Reach.of(table).plus(deepestIndex));
    }
    ofTables = tables.values().stream().reduce(Reach.NONE, Reach::max);
    Reach all = ofTables;
    for (SqlStatement view : Sqlite.definitions(db, "view")) {
      views.put(view.target(), view);
      all = all.plus(new Reach(view.levels(), 1, false));
    }
    ofTablesAndViews = all;
    mayHaveLongChain = views.size() >= MAX_NEW_VIEWS - 1
        && views.values().stream().filter(this::namesOtherView).count() >= MAX_NEW_VIEWS - 2;
    Reach writes = ofTables;
    for (SqlStatement trigger : Sqlite.definitions(db, "trigger")) {
      writes = writes.max(throughNames(trigger));
    }
    ofWrites = writes;
  }

  private boolean namesOtherView(SqlStatement view) {
    return IntStream.range(view.placeOfTarget() + 1, view.size())
        .anyMatch(i -> views.containsKey(view.name(i)));
  }

  boolean mayHaveLongChain() {
    return mayHaveLongChain;
  }

  /** Returns whether SQLite looks at no other object for this statement. */
  static boolean isSelfContained(SqlStatement sql) {
    return (sql.isAt(0, "CREATE") || sql.isAt(0, "DROP"))
        && (sql.isAt(1, "VIEW") || sql.isAt(1, "TRIGGER"));
  }

  Reach ofTables() {
    return ofTables;
  }

  Reach ofAll() {
    return ofTablesAndViews.max(ofWrites);
  }

  Reach of(SqlStatement sql) {
    Reach reach = sql.reachIn(this);
    if (reach == null) {
      reach = throughNames(sql).plus(beyondNames(sql));
      sql.noteReach(this, reach);
    }
    return reach;
  }

  private Reach beyondNames(SqlStatement sql) {
    return switch (sql.keyword(0)) {
      case "SELECT", "VALUES" -> Reach.NONE;
      case "ALTER" -> ofAll();
      case "PRAGMA" -> ofPragma("PRAGMA_" + sql.target());
      default -> ofWrites;
    };
  }

  private Reach ofPragma(String name) {
    return name.equals("PRAGMA_TABLE_LIST") || name.endsWith("INFO") ? ofTablesAndViews : ofTables;
  }

  /** Adds the views up, because a false use can close a circle and so hide the longest chain. */
  private Reach throughNames(SqlStatement start) {
    Set<String> seen = new HashSet<>();
    Deque<SqlStatement> waiting = new ArrayDeque<>();
    Reach chain = Reach.of(start);
    Reach leaf = Reach.NONE;
    for (SqlStatement sql = start; sql != null; sql = waiting.poll()) {
      for (int i = 0; i < sql.size(); i++) {
        String name = sql.name(i);
        SqlStatement view = views.get(name);
        if (view != null && seen.add(name)) {
          chain = chain.plus(new Reach(view.levels(), 1, false));
          waiting.add(view);
        }
        if (TREE_FUNCTIONS.contains(name) && sql.isFunction(i)) {
          leaf = leaf.max(OF_TREE);
        } else if (name.startsWith("PRAGMA_")) {
          leaf = leaf.max(ofPragma(name).forRows());
        }
        leaf = leaf.max(tables.getOrDefault(name, Reach.NONE));
      }
    }
    return chain.plus(leaf);
  }
}
