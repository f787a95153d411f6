// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.sqlite;

import io.quorate.Entry;
import io.quorate.sqlite.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

final class Bank extends SqliteStateMachine<String, String> {
  Bank(Path directory) throws IOException {
    super(directory);
  }

  @Override
  protected String apply(Connection db, Entry<String> entry) throws SQLException {
    return run(db, entry.command().split(" ", -1));
  }

  static String run(Connection db, String[] word) throws SQLException {
    switch (word[0]) {
      case "migrate" -> Migrations.migrate(db, Integer.parseInt(word[1]));
      case "open" -> update(db, "INSERT INTO account VALUES (?, ?, ?)", word[1], word[2], word[3]);
      case "transfer" -> {
        String record = "INSERT INTO transfer (source, target, amount) VALUES (?, ?, ?)";
        update(db, record, word[1], word[2], word[3]);
        update(db, "UPDATE account SET balance = balance + ? WHERE id = ?", word[3], word[2]);
        update(db, "UPDATE account SET balance = balance - ? WHERE id = ?", word[3], word[1]);
      }
      default -> throw new IllegalArgumentException("unknown command " + word[0]);
    }
    return "done";
  }

  @Override
  protected String onViolation(String command, SQLException violation) {
    return violation.getMessage().contains("covered") ? "not enough money" : "invalid";
  }

  long balance(long account) {
    return read(db -> {
      var query = db.prepareStatement("SELECT balance FROM account WHERE id = ?");
      query.setLong(1, account);
      var row = query.executeQuery();
      return row.next() ? row.getLong(1) : 0;
    });
  }
}
