// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sqlite.SqliteStateMachine.Digest;
import io.quorate.sqlite.SqliteStateMachine.Read;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server that keeps running answers as one that restarts or restores before each command, and as
 * one without a digest. Nothing is sorted, and query plans and the texts of errors count.
 */
class ReplicaTwinTest {
  private static final String[] START = {
    "CREATE TABLE p (id INTEGER PRIMARY KEY AUTOINCREMENT, a UNIQUE, b)",
    "CREATE TABLE c (a REFERENCES p (a) ON DELETE CASCADE ON UPDATE CASCADE, b CHECK (b < 40))",
    "CREATE TABLE w (a PRIMARY KEY, b NOT NULL) WITHOUT ROWID",
    "CREATE INDEX pb ON p (b)",
    "CREATE INDEX ca ON c (a DESC)",
    "CREATE INDEX cb ON c (b)",
    "ANALYZE",
    "WITH s(n) AS (VALUES (0) UNION SELECT n + 1 FROM s LIMIT 60) INSERT INTO p (a, b) SELECT n * 37 % 61, n / 20 FROM s",
    "INSERT INTO c SELECT a / 3, b FROM p",
    "INSERT INTO w SELECT a, b FROM p"
  };

  /** In these, @ is a table and # a digit. */
  private static final List<String> ROWS = List.of(
      "INSERT INTO @ (a, b) VALUES (random() % 99, ?)",
      "INSERT OR FAIL INTO @ (a, b) SELECT a + 50, b FROM c WHERE b = ? LIMIT 3",
      "REPLACE INTO @ (a, b) VALUES (?, ?) RETURNING *",
      "UPDATE @ SET a = a + 1 WHERE a > ? * 6",
      "UPDATE OR IGNORE @ SET b = abs(random() % 9) WHERE a > ? AND b = ? RETURNING a",
      "UPDATE @ SET b = json(iif(a = ?, 'x', b)) + 1 WHERE a < 9",
      "DELETE FROM @ WHERE a = (SELECT a FROM @ WHERE b > ? AND a > ?)",
      "SELECT * FROM @ WHERE a > ? * 6 AND b = ? LIMIT ?",
      "SELECT * FROM @ WHERE a > ? AND b < strftime('%d') + 0 LIMIT 3",
      "SELECT * FROM @ x JOIN c USING (a) WHERE x.b < ? LIMIT 3",
      "SELECT last_insert_rowid(), changes(), total_changes()");

  private static final List<String> SCHEMA = List.of(
      "ANALYZE",
      "ANALYZE @",
      "REINDEX",
      "CREATE INDEX i# ON @ (b DESC)",
      "CREATE INDEX i# ON @ (a DESC) WHERE b = #",
      "CREATE UNIQUE INDEX i# ON @ (b, a DESC)",
      "DROP INDEX IF EXISTS i#",
      "ALTER TABLE @ ADD x DEFAULT # CHECK (x > 2)",
      "ALTER TABLE @ DROP x",
      "CREATE TABLE IF NOT EXISTS k AS SELECT * FROM @",
      "DROP TABLE IF EXISTS k",
      "SELECT * FROM sqlite_schema",
      "CREATE TRIGGER t# AFTER UPDATE ON @ BEGIN UPDATE w SET b = b * 2 % 7 + # WHERE a = 1; END",
      "DROP TRIGGER IF EXISTS t#");

  @Test
  @Tag("slow")
  void noCommandCanTellTheServersApart(@TempDir Path home) throws Exception {
    long first = Long.getLong("first", 1);
    long seeds = Long.getLong("seeds", Boolean.getBoolean("quorate.thorough") ? 3 : 1);
    for (long seed = first; seed < first + seeds; seed++) {
      compare(seed, home.resolve("seed-" + seed));
    }
  }

  private static void compare(long seed, Path home) throws Exception {
    Random random = new Random(seed);
    Scripts fresh = new Scripts(home.resolve("fresh"));
    try (Scripts running = new Scripts(home.resolve("running"));
        Scripts unhashed = new Scripts(home.resolve("unhashed"), Digest.OFF)) {
      List.of(fresh, running, unhashed).forEach(db -> db.run(START));
      for (int i = 0; i < 150; i++) {
        fresh.commit();
        unhashed.commit();
        if (random.nextInt(20) == 0) {
          running.commit();
          byte[] snapshot = FilesTest.bytesOf(running.snapshot(running.position()));
          fresh.restore(new ByteArrayInputStream(snapshot), running.position());
        } else {
          fresh.close();
          fresh = new Scripts(home.resolve("fresh"));
        }
        long command = random.nextLong();
        List<String> expected = observe(fresh, command);
        assertThat(observe(running, command)).as("-Dfirst=%d", seed).isEqualTo(expected);
        assertThat(observe(unhashed, command)).as("-Dfirst=%d", seed).isEqualTo(expected);
        assertThat(running.digest()).as("-Dfirst=%d", seed).isEqualTo(fresh.digest());
      }
    } finally {
      fresh.close();
    }
  }

  private static List<String> observe(Scripts db, long seed) {
    Random random = new Random(seed);
    List<String> seen = new ArrayList<>();
    Read<?> command = sql -> {
      for (int i = 0; i < 6; i++) {
        seen.add(outcome(() -> use(sql, random)));
      }
      if (random.nextInt(15) == 0) { // Statistics of rows that are undone.
        return Scripts.execute(
            sql,
            "UPDATE p SET b = 1\nDELETE FROM c WHERE a > 1\nANALYZE\nINSERT INTO w (a) VALUES (0)");
      }
      return random.nextInt(4) == 0 ? Scripts.execute(sql, "INSERT INTO w (a) VALUES (0)") : "";
    };
    try {
      seen.add(db.call(command));
    } catch (IllegalStateException e) {
      assertThat(e).as("the violation of a migration").hasMessageContaining("SQLITE_CONSTRAINT");
      seen.add(e.getMessage());
    }
    return seen;
  }

  /** Mostly makes the usual calls, after which the statement is used again. */
  private static List<String> use(Connection db, Random random) throws SQLException {
    String sql = fill(random.nextInt(20) == 0 ? SCHEMA : ROWS, random);
    List<String> seen = new ArrayList<>(List.of(sql));
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      for (int i = 1; i <= statement.getParameterMetaData().getParameterCount(); i++) {
        statement.setInt(i, random.nextInt(10));
      }
      boolean hasRows = sql.startsWith("SELECT") || sql.contains("RETURNING");
      for (int i = 0; i < 3; i++) {
        int call = random.nextInt(50);
        seen.add(call + ": "
            + outcome(() -> switch (call) {
              case 0 -> statement.execute();
              case 1 -> statement.getResultSet();
              case 2 -> statement.getUpdateCount();
              case 3 -> statement.getMoreResults();
              case 4, 5 -> statement.getGeneratedKeys();
              case 6 -> statement.executeQuery().next();
              case 7 -> Scripts.execute(db, fill(SCHEMA, random));
              case 8 -> describe(db.getMetaData(), random).next();
              case 9 -> {
                statement.addBatch();
                yield statement.executeBatch()[0];
              }
              default -> hasRows ? statement.executeQuery() : statement.executeUpdate();
            }));
      }
    }
    return seen;
  }

  private static ResultSet describe(DatabaseMetaData schema, Random random) throws SQLException {
    String table = fill(List.of("@", "k"), random);
    return switch (random.nextInt(8)) {
      case 0 -> schema.getTables(null, null, table, null);
      case 1 -> schema.getColumns(null, null, table, "%");
      case 2 -> schema.getPrimaryKeys(null, null, table);
      case 3 -> schema.getImportedKeys(null, null, table);
      case 4 -> schema.getExportedKeys(null, null, table);
      case 5 -> schema.getIndexInfo(null, null, table, false, false);
      case 6 -> schema.getTableTypes();
      default -> schema.getTypeInfo();
    };
  }

  private static String fill(List<String> templates, Random random) {
    return templates
        .get(random.nextInt(templates.size()))
        .replace('@', "pcw".charAt(random.nextInt(3)))
        .replace("#", "" + random.nextInt(6));
  }

  private static String outcome(Callable<?> call) {
    try {
      Object result = call.call();
      if (result instanceof ResultSet rows) {
        try (rows) {
          return rows.getMetaData().getColumnCount() + " columns " + Scripts.rows(rows);
        }
      }
      return String.valueOf(result);
    } catch (Exception e) {
      return e.toString();
    }
  }
}
