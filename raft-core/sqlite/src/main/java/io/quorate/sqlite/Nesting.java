// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * An upper bound of how deeply SQLite recurses when it compiles a text, in <i>levels</i>. A level
 * takes less than 1 KiB of the native stack on Linux x86-64.
 *
 * <p>SQLite limits the depth of one expression, but not the chains that it builds: the rows of
 * VALUES, compounds that end with VALUES, common table expressions, views and generated columns. It
 * also puts the expressions of one link into those of the next. So each row and each SELECT counts,
 * and the deepest expressions of all subqueries are added. The items of a list lie side by side,
 * and only the deepest one counts.
 */
final class Nesting {
  private static final int LEVELS_OF_ROW = 3;
  private static final int LEVELS_OF_SELECT = 4;

  /** The depth of the deepest usual expression, and the levels whose bytes hold it. */
  private static final int USUAL_DEPTH = 1020;

  private static final int LEVELS_OF_USUAL_DEPTH = 400;

  private static final Set<String> CHAINING = Set.of("CREATE", "ALTER", "WITH", "OVER", "COLLATE");

  /** The tokens between two parentheses, or those of the whole statement. */
  private static final class Group {
    final boolean isLink;
    final boolean isRow;
    boolean isLiteral = true;
    int tokensOfItem;
    int deepestInItem;
    int deepestItem;
    int conditions;
    int deepestCondition;

    Group(boolean isLink, boolean isRow) {
      this.isLink = isLink;
      this.isRow = isRow;
    }

    void endCondition() {
      deepestCondition = Math.max(deepestCondition, tokensOfItem + deepestInItem);
      conditions++;
      tokensOfItem = 0;
      deepestInItem = 0;
    }

    int endItem() {
      endCondition();
      deepestItem = Math.max(deepestItem, conditions - 1 + deepestCondition);
      conditions = 0;
      deepestCondition = 0;
      return deepestItem;
    }
  }

  private final Deque<Group> outer = new ArrayDeque<>();
  private Group group = new Group(true, false);
  private long levels;
  private long rows;
  private long computedRows;

  private Nesting() {}

  /** Returns the levels of a statement, without those of the views and triggers that it uses. */
  static long of(SqlStatement sql) {
    return new Nesting().count(sql, /* isFlat= */ false);
  }

  /** Returns the levels that {@link #of} is sure to count too many. */
  static long surplus(SqlStatement sql) {
    if (!isFlat(sql)) {
      return 0;
    }
    // SQLite's own limit on the depth is no proof, because row values escape it.
    long depth = new Nesting().count(sql, /* isFlat= */ true);
    return sql.levels() - (depth <= USUAL_DEPTH ? Math.min(depth, LEVELS_OF_USUAL_DEPTH) : depth);
  }

  /**
   * Returns whether only the depth of an expression matters. Such a statement is no definition, and
   * has at most one query. Its rows name the same functions and have no condition that could make
   * them constant, because SQLite chains only a mixture of constant and computed rows. Its results
   * are short, because an alias adds their depth to that of a condition.
   */
  private static boolean isFlat(SqlStatement sql) {
    Set<List<String>> rows = new HashSet<>();
    int queries = 0;
    boolean isInResults = false;
    for (int i = 0, depth = 0; i < sql.size(); i++) {
      depth += sql.isAt(i, "(") ? 1 : sql.isAt(i, ")") ? -1 : 0;
      queries += sql.isAt(i, "SELECT") || sql.isAt(i, "VALUES") ? 1 : 0;
      isInResults = sql.isAt(i, "SELECT") || (isInResults && !sql.isAt(i, "FROM"));
      if (depth > 20 || CHAINING.contains(sql.keyword(i)) || (isInResults && i > 100)) {
        return false;
      } else if (sql.isAt(i - 2, ")", ",", "(")) {
        rows.add(IntStream.range(i, sql.closing(i))
            .filter(at -> !sql.isLiteral(at))
            .mapToObj(sql::name)
            .toList());
      }
    }
    return queries <= 1
        && rows.size() <= 1
        && rows.stream().flatMap(List::stream).noneMatch(name -> name.matches("(?i)AND|OR|IN"));
  }

  private long count(SqlStatement sql, boolean isFlat) {
    // Conditions lie side by side below their operators, unless CASE or BETWEEN spans several.
    boolean splitsAtOr = isFlat && !sql.hasKeyword("CASE");
    boolean splitsAtAnd = splitsAtOr && !sql.hasKeyword("BETWEEN");
    boolean chainsAllRows = sql.isAt(0, "CREATE");
    for (int i = 0; i < sql.size(); i++) {
      group.isLiteral &= sql.isLiteral(i);
      chainsAllRows |= sql.isAt(i, "WITH");
      switch (sql.keyword(i)) {
        case "(" -> open(sql, i);
        case ")" -> close();
        case ",", ";" -> group.endItem();
        // SQLite turns each window into a subquery.
        case "SELECT", "VALUES", "OVER" -> levels += LEVELS_OF_SELECT;
        default -> {
          if ((splitsAtOr && sql.isAt(i, "OR")) || (splitsAtAnd && sql.isAt(i, "AND"))) {
            group.endCondition();
          } else {
            group.tokensOfItem++;
          }
        }
      }
    }
    while (!outer.isEmpty()) {
      close();
    }
    // Adjacent rows of literals are one link, except beside WITH and in the schema.
    long links = chainsAllRows ? rows : Math.min(rows, 2 * computedRows);
    return levels + (isFlat ? 0 : links * LEVELS_OF_ROW) + group.endItem();
  }

  private void open(SqlStatement sql, int place) {
    boolean isLink = sql.isAt(place - 1, "AS")
        || sql.isAt(place + 1, "SELECT")
        || sql.isAt(place + 1, "VALUES")
        || sql.isAt(place + 1, "WITH");
    group.tokensOfItem += 2; // A join in parentheses is a subquery.
    outer.push(group);
    group = new Group(isLink, sql.isAt(place - 2, ")", ","));
  }

  private void close() {
    if (outer.isEmpty()) {
      return;
    }
    Group inner = group;
    group = outer.pop();
    group.isLiteral &= inner.isLiteral;
    if (inner.isLink) {
      levels += inner.endItem();
    } else {
      group.deepestInItem = Math.max(group.deepestInItem, inner.endItem());
    }
    if (inner.isRow) {
      rows++;
      computedRows += inner.isLiteral ? 0 : 1;
    }
  }
}
