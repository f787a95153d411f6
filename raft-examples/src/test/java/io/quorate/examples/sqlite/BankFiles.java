// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.sqlite;

import io.quorate.Recovery;
import io.quorate.model.NodeId;
import io.quorate.sqlite.SqliteStateMachine;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A bank as a plain SQLite file, and its import into three servers. */
final class BankFiles {
  static final long BALANCE = 1_000_000_000;

  private BankFiles() {}

  /** Creates {@code old.db} with the accounts from 1 on, and returns its connection. */
  static Connection create(Path home, int accounts, int ownerBytes) throws SQLException {
    Connection db = DriverManager.getConnection("jdbc:sqlite:" + home.resolve("old.db"));
    Migrations.migrate(db, 1);
    try (Statement sql = db.createStatement()) {
      sql.executeUpdate("WITH RECURSIVE n(id) AS (VALUES (1) UNION ALL SELECT id + 1 FROM n LIMIT "
          + accounts + ") INSERT INTO account SELECT id, hex(randomblob(" + ownerBytes / 2 + ")), "
          + BALANCE + " FROM n");
    }
    return db;
  }

  static String reserveAddresses() {
    return Stream.generate(LoopbackPorts::reserveAddress).limit(3).collect(Collectors.joining(","));
  }

  static Map<NodeId, String> seeds(String addresses) {
    Map<NodeId, String> seeds = new TreeMap<>();
    for (String address : addresses.split(",", -1)) {
      seeds.put(NodeId.of("n" + (seeds.size() + 1)), address);
    }
    return seeds;
  }

  static void importInto(Path home, Map<NodeId, String> seeds) throws IOException {
    SqliteStateMachine.importDatabase(home.resolve("old.db"), home.resolve("bank.backup"));
    Recovery.restore(home.resolve("bank.backup"), home.resolve("n1/raft"), NodeId.of("n1"), seeds);
  }
}
