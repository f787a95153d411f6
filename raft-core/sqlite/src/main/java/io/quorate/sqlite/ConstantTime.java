// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * The rewriting of conditions with {@code datetime(CURRENT_TIMESTAMP, '-30 days')} and the like, so
 * that SQLite computes the call once, and not for each row.
 *
 * <p>The keywords are not constant for the query planner, and must stay so: another plan can visit
 * rows in another order, and so give other rowids than an earlier release. So the call gets
 * constant twins of the keywords, and a CASE around it that still has a real one.
 */
final class ConstantTime {
  static final String PREFIX = "quorate_";

  private static final Set<String> KEYWORDS =
      Set.of("CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");
  private static final Set<String> STATEMENTS =
      Set.of("SELECT", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE");

  /** Where a token stands. */
  private enum Clause {
    CONDITION,
    /** The text of an expression matters here, for example as the name of a column. */
    RESULT,
    INSIDE_RESULT,
    OTHER
  }

  private ConstantTime() {}

  static SqlStatement rewrite(SqlStatement sql) {
    // A statement near one of SQLite's limits must not grow.
    if (!STATEMENTS.contains(sql.keyword(0))
        || sql.text().length() > SqlStatement.USUAL_LENGTH
        || sql.levels() > DeepStack.USUAL_LEVELS) {
      return sql;
    }
    StringBuilder text = new StringBuilder();
    int copied = 0;
    Deque<Clause> outer = new ArrayDeque<>();
    Clause clause = Clause.OTHER;
    for (int i = 0; i < sql.size(); i++) {
      if (clause == Clause.CONDITION && isConstantCall(sql, i)) {
        int last = sql.closing(i + 1);
        text.append(sql.text(), copied, offset(sql, i)).append(" (CASE WHEN 1 THEN ");
        copied = offset(sql, last) + 1;
        appendWithTwins(text, sql, i, last);
        text.append(" ELSE CURRENT_TIME END)");
        i = last;
      } else if (sql.isAt(i, "(")) {
        outer.push(clause);
        clause = clause == Clause.RESULT ? Clause.INSIDE_RESULT : clause;
      } else if (sql.isAt(i, ")") && !outer.isEmpty()) {
        clause = outer.pop();
      } else if (clause != Clause.INSIDE_RESULT) {
        clause = clauseAt(sql, i, clause);
      }
    }
    return copied == 0 ? sql : new SqlStatement(text + sql.text().substring(copied), sql.tokens());
  }

  private static Clause clauseAt(SqlStatement sql, int place, Clause before) {
    return switch (sql.keyword(place)) {
      case "WHERE" -> Clause.CONDITION;
      case "SELECT", "VALUES", "RETURNING", "GROUP", "HAVING", "WINDOW", "ORDER" -> Clause.RESULT;
      case "FROM" -> sql.isAt(place - 1, "DISTINCT") ? before : Clause.OTHER;
      case "SET", "LIMIT", "CONFLICT" -> before == Clause.CONDITION ? Clause.OTHER : before;
      default -> before;
    };
  }

  /** Returns whether a date function has a keyword, and otherwise only constant arguments. */
  private static boolean isConstantCall(SqlStatement sql, int place) {
    if (!isDateFunction(sql, place) || !sql.isFunction(place) || sql.isAt(place - 1, "IN")) {
      return false;
    }
    int last = sql.closing(place + 1);
    boolean hasKeyword = false;
    for (int i = place + 2; i < last; i++) {
      if (KEYWORDS.contains(sql.keyword(i)) && isArgument(sql, i)) {
        hasKeyword = true;
      } else if (!sql.isLiteral(i) && !isDateFunction(sql, i)) {
        return false;
      }
    }
    return hasKeyword && last < sql.size();
  }

  private static boolean isDateFunction(SqlStatement sql, int place) {
    return !sql.keyword(place).isEmpty() && DateFunctions.isCall(sql, place);
  }

  private static boolean isArgument(SqlStatement sql, int place) {
    return (sql.isAt(place - 1, "(") || sql.isAt(place - 1, ","))
        && (sql.isAt(place + 1, ")") || sql.isAt(place + 1, ","));
  }

  private static void appendWithTwins(StringBuilder text, SqlStatement sql, int first, int last) {
    int copied = offset(sql, first);
    for (int i = first; i < last; i++) {
      String word = sql.keyword(i);
      if (KEYWORDS.contains(word)) {
        text.append(sql.text(), copied, offset(sql, i))
            .append(PREFIX)
            .append(word)
            .append("()");
        copied = offset(sql, i) + word.length();
      }
    }
    text.append(sql.text(), copied, offset(sql, last) + 1);
  }

  private static int offset(SqlStatement sql, int place) {
    return sql.tokens().get(place).offset();
  }
}
