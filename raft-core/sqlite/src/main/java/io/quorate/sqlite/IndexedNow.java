// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.text.SafeLogger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The warning of a schema whose defaults or triggers pass 'now' to a function that an index uses.
 * {@link DateFunctions} refuses each write that reaches such a call.
 */
final class IndexedNow {
  private static final SafeLogger LOG = SafeLogger.limited(SqliteStateMachine.class);

  private final Path file;
  private Set<String> known = Set.of();

  IndexedNow(Path file) {
    this.file = file;
  }

  /** Warns of the calls that the last look at the schema has not found. */
  void warn(Connection db) throws SQLException {
    List<SqlStatement> objects = new ArrayList<>(Sqlite.definitions(db, "table"));
    Set<String> indexed = new HashSet<>();
    objects.forEach(table -> indexed.addAll(DateFunctions.namesInKeys(table)));
    Sqlite.definitions(db, "index")
        .forEach(index -> indexed.addAll(DateFunctions.namesInKeys(index)));
    objects.addAll(Sqlite.definitions(db, "trigger"));
    Set<String> found = new HashSet<>();
    for (SqlStatement sql : objects) {
      for (int i = 0; i < sql.size(); i++) {
        if (indexed.contains(sql.name(i)) && sql.isFunction(i) && passesNow(sql, i)) {
          String object = (sql.keyword(1) + " " + sql.target()).toLowerCase(Locale.ROOT);
          String function = sql.name(i).toLowerCase(Locale.ROOT);
          if (found.add(object + " " + function) && !known.contains(object + " " + function)) {
            LOG.warn(
                "{}: the {} passes 'now' to {}(), which an index or a generated column uses. Each"
                    + " command that reaches this call will fail. Pass CURRENT_TIMESTAMP instead",
                file,
                object,
                function);
          }
        }
      }
    }
    known = found;
  }

  private static boolean passesNow(SqlStatement sql, int call) {
    int time = sql.name(call).equals("STRFTIME") ? call + 4 : call + 2;
    return sql.closing(call + 1) <= time
        || isNow(sql, time)
        || (sql.name(call).equals("TIMEDIFF") && isNow(sql, sql.closing(call + 1) - 1));
  }

  private static boolean isNow(SqlStatement sql, int place) {
    return sql.keyword(place).isEmpty() && DateFunctions.PRESENT.contains(sql.name(place));
  }
}
