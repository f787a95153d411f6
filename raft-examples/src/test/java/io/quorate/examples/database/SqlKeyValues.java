// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import io.quorate.Entry;
import io.quorate.sqlite.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The commands of {@link RocksStore} on SQLite. */
final class SqlKeyValues extends SqliteStateMachine<List<Change>, String> {
  SqlKeyValues(Path directory) throws IOException {
    super(directory);
  }

  @Override
  protected String apply(Connection db, Entry<List<Change>> entry) throws SQLException {
    update(db, "CREATE TABLE IF NOT EXISTS kv (key TEXT PRIMARY KEY, value TEXT)");
    String value = "";
    for (Change change : entry.command()) {
      value = switch (change.kind()) {
        case PUT -> change.value();
        case ADD -> change.addedTo(valueOf(db, change.key()));
        case DELETE -> "";
      };
      update(db, "REPLACE INTO kv VALUES (?, ?)", change.key(), value);
    }
    return value;
  }

  @Override
  protected String onViolation(List<Change> command, SQLException violation) {
    throw new IllegalStateException(violation);
  }

  String get(String key) {
    return read(db -> valueOf(db, key));
  }

  private static String valueOf(Connection db, String key) throws SQLException {
    var query = db.prepareStatement("SELECT value FROM kv WHERE key = ?");
    query.setString(1, key);
    var row = query.executeQuery();
    return row.next() ? row.getString(1) : "";
  }
}
