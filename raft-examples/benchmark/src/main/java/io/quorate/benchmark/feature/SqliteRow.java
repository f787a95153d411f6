// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.feature.Rounds.Turn;
import java.io.IOException;
import java.io.Serializable;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The statements of one caller, beside dqlite and one SQLite without replication. */
final class SqliteRow {
  private interface Peer {
    void execute(String sql) throws Exception;
  }

  private SqliteRow() {}

  static void run(Setup setup) throws Exception {
    List<QuorateCluster> clusters = setup.startQuorate(Access.SQL + 1);
    ChildJvm<Connection> alone = startAlone(setup.processes());
    Map<String, Peer> peers = new LinkedHashMap<>();
    peers.put("SQLite alone", sql -> alone.call(db -> execute(db, sql)));
    if (Processes.areInstalled("dqlite", "dqlite-demo")) {
      peers.put("dqlite", new Dqlite(setup.processes())::execute);
    } else {
      setup.rounds().note("dqlite is not measured, because it is not installed");
    }
    int filled = 0;
    for (int mebibytes : List.of(1, setup.largeMebibytes())) {
      for (QuorateCluster cluster : clusters) {
        cluster.fill(filled, mebibytes);
      }
      fill(setup.rounds(), peers, filled, mebibytes);
      filled = mebibytes;
      for (boolean writes : List.of(true, false)) {
        for (int rows : setup.inputs().rows) {
          Statements statements = () -> SqlDatabase.anyStatement(writes, rows, mebibytes);
          String title = (writes ? "write " : "read ") + rows + " of " + mebibytes + " MiB";
          setup.rounds().compare(title, turns(clusters, alone, peers, statements));
        }
      }
    }
  }

  private interface Statements extends Serializable {
    String next();
  }

  private static Map<String, Turn> turns(
      List<QuorateCluster> clusters,
      ChildJvm<Connection> alone,
      Map<String, Peer> peers,
      Statements statements) {
    Map<String, Turn> turns = Setup.turnsOf(
        clusters,
        (access, slice) -> Callers.measure(1, slice, caller -> {
          String sql = statements.next();
          (sql.startsWith("SELECT") ? access.select(sql) : access.update(sql)).join();
        }));
    turns.put(
        "SQLite alone",
        slice ->
            alone.call(db -> Callers.measure(1, slice, caller -> execute(db, statements.next()))));
    peers.forEach((name, peer) -> turns.putIfAbsent(
        name, slice -> Callers.measure(1, slice, caller -> peer.execute(statements.next()))));
    return turns;
  }

  /** A peer that cannot hold the data leaves the row. */
  private static void fill(Rounds rounds, Map<String, Peer> peers, int from, int to) {
    List<String> statements = new ArrayList<>(from == 0 ? List.of(SqlDatabase.CREATE) : List.of());
    statements.addAll(SqlDatabase.inserts(from, to));
    peers.entrySet().removeIf(peer -> {
      try {
        for (String sql : statements) {
          peer.getValue().execute(sql);
        }
        return false;
      } catch (Exception e) {
        rounds.note(peer.getKey() + " is not measured with " + to + " MiB: " + e);
        return true;
      }
    });
  }

  private static ChildJvm<Connection> startAlone(Processes processes) throws IOException {
    String url = "jdbc:sqlite:" + processes.newDirectory().resolve("alone.db")
        + "?journal_mode=WAL&synchronous=FULL";
    return processes.jvm("SQLite", ChildJvm.CLASS_PATH, () -> DriverManager.getConnection(url));
  }

  private static long execute(Connection db, String sql) throws SQLException {
    if (sql.startsWith("SELECT")) {
      return SqlDatabase.select(db, sql);
    }
    try (Statement statement = db.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }
}
