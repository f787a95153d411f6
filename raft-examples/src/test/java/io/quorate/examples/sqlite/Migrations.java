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
      CREATE TABLE account2 (id INTEGER PRIMARY KEY, owner TEXT NOT NULL,
        balance INTEGER NOT NULL CONSTRAINT covered CHECK (balance >= -100)) STRICT;
      CREATE TABLE transfer2 (id INTEGER PRIMARY KEY, at TEXT DEFAULT CURRENT_TIMESTAMP,
        source INTEGER REFERENCES account2, target INTEGER REFERENCES account2,
        amount INTEGER CHECK (amount > 0)) STRICT;
      INSERT INTO account2 SELECT * FROM account;
      INSERT INTO transfer2 SELECT * FROM transfer;
      DROP TABLE transfer;
      DROP TABLE account;
      ALTER TABLE account2 RENAME TO account;
      ALTER TABLE transfer2 RENAME TO transfer;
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
