// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.Entry;
import io.quorate.sqlite.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Accounts and transfers. A command is the memo of a transfer, and its result is the position, as
 * in a ledger. Each transfer records the digest and a balance, so equal rows show equal histories.
 */
final class Bank extends SqliteStateMachine<String, Long> {
  private static final int ACCOUNTS = 20;

  private static final String TABLES = """
      CREATE TABLE account%1$s (id INTEGER PRIMARY KEY, owner TEXT NOT NULL,
        balance INTEGER NOT NULL CONSTRAINT covered CHECK (balance >= %2$s)) STRICT;
      CREATE TABLE transfer%1$s (id INTEGER PRIMARY KEY, at TEXT DEFAULT CURRENT_TIMESTAMP,
        source INTEGER REFERENCES account%1$s, target INTEGER REFERENCES account%1$s,
        amount INTEGER CHECK (amount > 0), memo TEXT, balance INTEGER, digest INTEGER,
        token TEXT DEFAULT (hex(randomblob(8)))) STRICT;
      """;

  private static final String OPEN = TABLES.formatted("", 0) + """
      WITH n(id) AS (VALUES (0) UNION ALL SELECT id + 1 FROM n LIMIT %s)
        INSERT INTO account SELECT id, hex(randomblob(1000)), 1000000000 FROM n;
      PRAGMA user_version = 1;
      """.formatted(ACCOUNTS);

  private static final String REBUILD = TABLES.formatted("2", -100) + """
      INSERT INTO account2 SELECT * FROM account;
      INSERT INTO transfer2 SELECT * FROM transfer;
      DROP TABLE transfer;
      DROP TABLE account;
      ALTER TABLE account2 RENAME TO account;
      ALTER TABLE transfer2 RENAME TO transfer;
      CREATE INDEX by_source ON transfer (source, at);
      ANALYZE;
      """;

  Bank(Path directory) throws IOException {
    super(directory);
  }

  @Override
  protected Long apply(Connection db, Entry<String> entry) throws SQLException {
    Statement sql = db.createStatement();
    if (sql.executeQuery("PRAGMA user_version").getInt(1) == 0) {
      sql.executeUpdate(OPEN);
    }
    String memo = entry.command();
    if (memo.equals("rebuild")) {
      sql.executeUpdate(REBUILD);
      return 0L;
    }
    long source = entry.index() % ACCOUNTS;
    long target = Math.floorMod(memo.hashCode(), ACCOUNTS);
    long amount = memo.equals("overdraw") ? 1L << 40 : 1 + entry.index() % 100;
    update(db, """
        INSERT INTO transfer (source, target, amount, memo, balance, digest)
          SELECT id, ?, ?, ?, balance, ? FROM account WHERE id = ?""", target, amount, memo, digest(), source);
    update(db, "UPDATE account SET balance = balance - ? WHERE id = ?", amount, source);
    update(db, "UPDATE account SET balance = balance + ? WHERE id = ?", amount, target);
    return sql.executeQuery("SELECT last_insert_rowid()").getLong(1) - 1;
  }

  @Override
  protected Long onViolation(String command, SQLException violation) {
    return -1L;
  }

  /** Returns the memos, with spaces between them. */
  String content() {
    return joined("memo");
  }

  /** Returns the other columns of the transfers. */
  String books() {
    return joined(
        "concat_ws('|', id, unixepoch(at), source, target, amount, balance, digest, token)");
  }

  private String joined(String column) {
    return read(db -> {
      String query = "SELECT group_concat(" + column + ", ' ' ORDER BY id) FROM transfer";
      try (ResultSet row = db.createStatement().executeQuery(query)) {
        return row.getString(1);
      }
    });
  }
}
