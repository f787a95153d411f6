// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The prepared statements that no command is using. A restarted server has none, so a reused
 * statement must behave as a new one does.
 */
final class StatementCache {
  private static final int MAX_STATEMENTS = 128;

  /** A checked statement. Its generation tells for which schema it was prepared. */
  record Prepared(String key, SqlStatement sql, PreparedStatement statement, long generation) {}

  private final Connection db;
  private final SqlRules rules;
  private final DeepStack stack;
  private final SequencedMap<String, Prepared> idle = new LinkedHashMap<>();
  private long generation;

  StatementCache(Connection db, SqlRules rules, DeepStack stack) {
    this.db = db;
    this.rules = rules;
    this.stack = stack;
  }

  SqlRules rules() {
    return rules;
  }

  DeepStack stack() {
    return stack;
  }

  /** Returns a statement that has never run. */
  PreparedStatement prepare(SqlStatement sql) throws SQLException {
    return (PreparedStatement)
        requireNonNull(stack.run(sql, () -> db.prepareStatement(sql.text())));
  }

  Prepared take(String text) throws SQLException {
    Prepared known = idle.remove(text);
    if (known != null) {
      return known;
    }
    SqlStatement sql = rules.checkSingle(text);
    PreparedStatement statement = prepare(sql);
    if (statement.getParameterMetaData().getParameterCount() > 0) {
      statement.setObject(1, null); // The driver tells unset parameters from cleared ones.
    }
    return new Prepared(text, sql, statement, generation);
  }

  void giveBack(Prepared used) throws SQLException {
    if (rules == SqlRules.READ
        || used.generation() != generation
        || used.key().length() > SqlStatement.USUAL_LENGTH
        || used.sql().isAt(0, "PRAGMA")
        || idle.putIfAbsent(used.key(), used) != null) {
      used.statement().close();
      return;
    }
    used.statement().clearParameters();
    if (used.sql().canInsert()) {
      used.statement().getGeneratedKeys().close();
    }
    if (idle.size() > MAX_STATEMENTS) {
      Prepared oldest = idle.firstEntry().getValue();
      idle.remove(oldest.key());
      oldest.statement().close();
    }
  }

  void clear() throws SQLException {
    generation++;
    for (Prepared each : idle.values()) {
      each.statement().close();
    }
    idle.clear();
  }
}
