// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

final class Migrations {
  static final String TABLES = """
      CREATE TABLE account (id INTEGER PRIMARY KEY, owner TEXT NOT NULL,
        balance INTEGER NOT NULL CONSTRAINT covered CHECK (balance >= 0)) STRICT;
      CREATE TABLE transfer (id INTEGER PRIMARY KEY, at TEXT DEFAULT CURRENT_TIMESTAMP,
        source INTEGER REFERENCES account, target INTEGER REFERENCES account,
        amount INTEGER CHECK (amount > 0)) STRICT;
      """;

  static final String OVERDRAFT = """
      CREATE INDEX by_source ON transfer (source);
      CREATE INDEX by_target ON transfer (target);
      PRAGMA defer_foreign_keys = ON;
      CREATE TABLE copy (id INTEGER PRIMARY KEY, owner TEXT NOT NULL,
        balance INTEGER NOT NULL CONSTRAINT covered CHECK (balance >= -100)) STRICT;
      INSERT INTO copy SELECT * FROM account;
      DROP TABLE account;
      ALTER TABLE copy RENAME TO account;
      """;

  private Migrations() {}

  static void migrate(Connection db, int wanted) throws SQLException {
    try (var sql = db.createStatement()) {
      for (int done = sql.executeQuery("PRAGMA user_version").getInt(1); done < wanted; done++) {
        sql.executeUpdate(List.of(TABLES, OVERDRAFT).get(done));
        sql.executeUpdate("PRAGMA user_version = " + (done + 1));
      }
    }
  }
}
