// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import io.quorate.testing.TestCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteException;

/** A cluster with restarts gives the outcomes and the rows of one plain SQLite database. */
class PlainTwinTest {
  private static final List<String> TABLES = List.of(
      "CREATE TABLE IF NOT EXISTS p (id INTEGER PRIMARY KEY AUTOINCREMENT, a UNIQUE, b CHECK (b < 12))",
      "CREATE TABLE IF NOT EXISTS c (id INTEGER PRIMARY KEY, a REFERENCES p (a) ON DELETE CASCADE, b)",
      "CREATE TABLE IF NOT EXISTS w (a PRIMARY KEY, b NOT NULL) WITHOUT ROWID");

  /**
   * In these, @ is a table and # a digit. The plus in +a fixes the order of an update, and so its
   * first violation: SQLite follows an index only in a table without triggers.
   */
  private static final List<String> ROWS = List.of(
      "INSERT INTO @ (a, b) VALUES (#, #)",
      "INSERT OR IGNORE INTO p (a, b) VALUES (#, #), (#, #)",
      "INSERT OR FAIL INTO @ (a, b) VALUES (#, #), (#, nullif(#, 3))",
      "REPLACE INTO @ (a, b) VALUES (#, # / 2.0) RETURNING *",
      "INSERT INTO p (a, b) VALUES (1#, #)\nSELECT last_insert_rowid(), changes()",
      "INSERT INTO w (a, b) VALUES (#, date(245000#)) ON CONFLICT DO UPDATE SET b = b + 1",
      "UPDATE @ SET b = b + # WHERE +a > #",
      "UPDATE @ SET a = # WHERE a = #",
      "DELETE FROM @ WHERE b > #",
      "SELECT * FROM @ ORDER BY 1");

  private static final List<String> SCHEMA = List.of(
      "ALTER TABLE @ ADD x DEFAULT #",
      "ALTER TABLE @ DROP x",
      "ALTER TABLE @ RENAME x TO y#",
      "CREATE INDEX i# ON @ (date(b))",
      "CREATE UNIQUE INDEX i# ON @ (b)",
      "DROP INDEX IF EXISTS i#",
      "CREATE TABLE k# AS SELECT * FROM @ ORDER BY 1",
      "DROP TABLE IF EXISTS k#",
      "ALTER TABLE w RENAME TO r#\n" + TABLES.get(2),
      "DROP TABLE c\n" + TABLES.get(1),
      "ANALYZE",
      "DELETE FROM @",
      "DROP TRIGGER IF EXISTS t#",
      "CREATE TRIGGER t# AFTER INSERT ON @ BEGIN UPDATE w SET b = b * 2 % 7 + # WHERE a = new.a; END",
      "CREATE TRIGGER t# BEFORE UPDATE ON @ WHEN new.b = # BEGIN SELECT RAISE(ABORT, 'no'); END",
      "CREATE TRIGGER t# BEFORE INSERT ON c WHEN new.b = # BEGIN SELECT RAISE(IGNORE); END");

  @Test
  @Tag("slow")
  void outcomesAndDumpsAreEqual(@TempDir Path home) throws Exception {
    Map<String, Integer> counts = new TreeMap<>();
    long first = Long.getLong("first", 1);
    long seeds = Long.getLong("seeds", Boolean.getBoolean("quorate.thorough") ? 20 : 1);
    for (long seed = first; seed < first + seeds; seed++) {
      compare(seed, home.resolve("seed-" + seed), counts);
    }
    System.out.println(counts);
    assertThat(counts).containsKeys("applied", "violated", "failed");
  }

  private static void compare(long seed, Path home, Map<String, Integer> counts) throws Exception {
    Random random = new Random(seed);
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder()
            .everyEntries(40)
            .trailingEntries(0)
            .build())
        .build();
    try (Connection plain = Scripts.plain();
        var cluster = TestCluster.startOnDisk(3, seed, config, home, Scripts::new, Codec.utf8())) {
      Scripts.execute(plain, String.join("\n", TABLES));
      plain.setAutoCommit(false);
      cluster.propose(String.join("\n", TABLES));
      for (int round = 0; round < 12; round++) {
        NodeId down = cluster.servers().get(random.nextInt(3));
        cluster.crash(down);
        var leader = cluster.node(cluster.leader());
        List<String> commands = Stream.generate(() -> command(random)).limit(25).toList();
        var outcomes = commands.stream()
            .map(command -> leader.propose(command).handle(PlainTwinTest::outcome))
            .toList();
        for (int i = 0; i < commands.size(); i++) {
          String expected = outcomeOn(plain, commands.get(i));
          assertThat(cluster.await(outcomes.get(i)))
              .as("-Dfirst=%d: %s", seed, commands.get(i))
              .isEqualTo(expected);
          counts.merge(expected.split(" ", 2)[0], 1, Integer::sum);
        }
        cluster.restart(down);
        cluster.settle();
        for (NodeId id : cluster.servers()) {
          List<String> dump = cluster.stateMachine(id).read(Scripts::dump);
          assertThat(dump).as("-Dfirst=%d: %s", seed, id).isEqualTo(Scripts.dump(plain));
          assertThat(cluster.stateMachine(id).digest())
              .as("-Dfirst=%d", seed)
              .isEqualTo(cluster.stateMachine(down).digest());
        }
      }
    }
  }

  private static String outcome(Applied<String> applied, Throwable failure) {
    if (failure != null) {
      return failure instanceof CommandFailedException
              || failure.getCause() instanceof CommandFailedException
          ? "failed"
          : failure.toString();
    }
    return (applied.result().startsWith("SQLITE_") ? "violated " : "applied ") + applied.result();
  }

  private static String outcomeOn(Connection plain, String command) throws SQLException {
    try {
      String result = Scripts.execute(plain, command);
      plain.commit();
      return "applied " + result;
    } catch (SQLiteException e) {
      plain.rollback();
      return e.getResultCode().name().contains("CONSTRAINT") && !isMigration(plain, command)
          ? "violated " + e.getResultCode().name()
          : "failed";
    } finally {
      // A connection's statistics, and so its order of rows, otherwise depend on its past.
      Sqlite.execute(plain, "PRAGMA writable_schema = RESET");
    }
  }

  /** Repeats a violating command up to its violation, and watches the schema meanwhile. */
  private static boolean isMigration(Connection plain, String command) throws SQLException {
    String schema = "SELECT sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'";
    List<String> before = Sqlite.column(plain, schema);
    try {
      for (String line : command.lines().toList()) {
        if (catchThrowable(() -> Scripts.execute(plain, line)) != null) {
          return line.matches("(CREATE|ALTER|DROP) .*");
        } else if (!Sqlite.column(plain, schema).equals(before)) {
          return true;
        }
      }
      return false;
    } finally {
      plain.rollback();
    }
  }

  private static String command(Random random) {
    String template = Stream.generate(() -> random.nextInt(5) == 0 ? SCHEMA : ROWS)
        .limit(1L + random.nextInt(3))
        .map(choices -> choices.get(random.nextInt(choices.size())))
        .collect(Collectors.joining("\n"));
    return Pattern.compile("[@#]")
        .matcher(template)
        .replaceAll(match -> match.group().equals("@")
            ? "" + "pcw".charAt(random.nextInt(3))
            : "" + random.nextInt(10));
  }
}
