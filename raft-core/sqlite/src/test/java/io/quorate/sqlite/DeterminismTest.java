// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A command sees nothing of the machine, of the batches, or of the connection's past. */
class DeterminismTest extends WithDatabase {
  @Test
  void defaultsAndTriggersUseTheTimeOfTheEntry() throws Exception {
    db.run(
        "CREATE TABLE t (a DEFAULT CURRENT_TIMESTAMP, b DEFAULT CURRENT_DATE, c DEFAULT CURRENT_TIME, d DEFAULT (unixepoch()), e)",
        "CREATE TRIGGER x AFTER INSERT ON t BEGIN UPDATE t SET e = time('subsec'); END");
    db.commit();
    restart();
    assertThat(db.run("INSERT INTO t DEFAULT VALUES", "SELECT * FROM t"))
        .isEqualTo("2001-02-03 04:05:06|2001-02-03|04:05:06|981173106|04:05:06.789");
    assertThat(db.apply(new Entry<>(9, 1, "SELECT CURRENT_DATE"))).isEqualTo("1970-01-01");
  }

  @Test
  void dateFunctionsAnswerAsTheBuiltInOnesWouldAtThatTime() throws Exception {
    List<String> present = List.of("'now'", "'NoW'", "x'6e6f77'", "'now' || char(0) || 'x'");
    List<String> times = new ArrayList<>(present);
    times.addAll(List.of(
        "NULL",
        "''",
        "x''",
        "' now'",
        "'utc'",
        "2451545.25",
        "1700000000",
        "'2024-02-29 10:00+02:00'"));
    try (Connection plain = Scripts.plain()) {
      for (String call : List.of(
          "date(@)",
          "time(@, 'subsec')",
          "datetime(@, 'auto', '+1 year')",
          "julianday(@)",
          "unixepoch(@, 'start of day')",
          "strftime('%s %f now', @)",
          "strftime('', @)",
          "timediff(@, 0)",
          "date(@, NULL)",
          "date(@, 'unixepoch')")) {
        for (String time : times) {
          String fixed = present.contains(time) ? "'" + Scripts.TIME + "'" : time;
          assertThat(db.run("SELECT quote(" + call.replace("@", time) + ")"))
              .as("%s of %s", call, time)
              .isEqualTo(Scripts.execute(plain, "SELECT quote(" + call.replace("@", fixed) + ")"));
        }
      }
    }
    assertThat(db.run("SELECT strftime('%Y'), strftime(), timediff('now', 'subsec')"))
        .isEqualTo("2001|null|+0000-00-00 00:00:00.000");
    assertRefused("SELECT datetime(0, 'local' || 'time')");
  }

  @Test
  void theTimeOfAnEntryNeverBecomesTheKeyOfAnIndex() throws Exception {
    db.run(
        "CREATE TABLE t (a, b, c AS (julianday(b)))",
        "CREATE INDEX c ON t (c)",
        "INSERT INTO t (a) VALUES ('now')");
    assertRefused("CREATE INDEX day ON t (date(a))");
    assertThat(db.run("SELECT date()")).isEqualTo("2001-02-03");
    db.run("UPDATE t SET a = datetime('now')", "CREATE INDEX day ON t (\"date\"(a))");
    for (int start = 0; start < 2; start++) {
      assertRefused("INSERT INTO t (a) VALUES ('now')");
      assertRefused("INSERT INTO t (b) VALUES ('now')");
      assertThat(db.run(
              "SELECT count(*) FROM t INDEXED BY day WHERE date(a) = date(CURRENT_TIMESTAMP)"))
          .isEqualTo("1");
      db.commit();
      restart();
    }
    assertThat(db.query("SELECT * FROM pragma_integrity_check")).isEqualTo("ok");
  }

  @Test
  void aNewColumnNeverChangesTheKeysOfAnIndex() {
    db.run(
        "CREATE TABLE t (a, b AS (a || \"c\"), p REFERENCES parent (\"id\"))",
        "CREATE INDEX \"i\" ON \"t\" (\"b\") WHERE \"t\".a <> \"gone\"");
    assertRefused("ALTER TABLE t ADD gone");
    assertRefused("ALTER TABLE main.T ADD COLUMN C");
    assertFails("duplicate column", sql -> Scripts.execute(sql, "ALTER TABLE t ADD b"));
    assertThat(db.run("ALTER TABLE t ADD id", "ALTER TABLE t ADD i", "ALTER TABLE t ADD t"))
        .isEmpty();
  }

  @Test
  void timersAreRefusedBecauseTheirReadsWouldSeeTheBatches() {
    class Timed extends SqliteStateMachine<String, String>
        implements TimedStateMachine<String, String> {
      Timed() throws IOException {
        super(home.resolve("timed"));
      }

      @Override
      protected String apply(Connection sql, Entry<String> entry) {
        return "";
      }

      @Override
      protected String onViolation(String command, SQLException violation) {
        return "";
      }

      @Override
      public Instant nextDeadline() {
        return Instant.EPOCH;
      }

      @Override
      public void onTime(Instant now) {}
    }
    assertThatThrownBy(Timed::new).hasMessageContaining("TimedStateMachine");
  }

  @Test
  void countersRevealNothingOfEarlierCommands() {
    String counters = "SELECT last_insert_rowid(), changes(), total_changes()";
    assertThat(db.run(counters, "INSERT INTO child VALUES (1), (1)", counters))
        .isEqualTo("0|0|0;3|2|2");
    assertThat(db.call(sql -> SqliteStateMachine.update(sql, "CREATE TABLE t (a)")))
        .isEqualTo("0");
    assertThat(db.run("INSERT INTO t VALUES (1)", "INSERT INTO child VALUES (9)"))
        .endsWith("KEY");
    assertThat(db.run(counters)).isEqualTo("0|0|0");
  }

  @Test
  void aReusedStatementBehavesAsANewOne() {
    db.run("CREATE TABLE t (a)", "INSERT INTO t VALUES (1), (2)");
    for (String text :
        List.of("SELECT ?, * FROM t LIMIT 2", "INSERT INTO t VALUES (?) RETURNING a")) {
      SqliteStateMachine.Read<?> look = sql -> {
        PreparedStatement statement = sql.prepareStatement(text);
        var seen = List.of(
            statement.getGeneratedKeys().next(),
            statement.getMetaData().getColumnCount(),
            statement.getUpdateCount(),
            statement.getParameterMetaData().getParameterType(1),
            Scripts.rows(statement.executeQuery()));
        statement.setMaxRows(1);
        return seen;
      };
      String fresh = db.call(look);
      db.call(sql -> Sqlite.column(sql, text, 5));
      assertThat(db.call(look)).isEqualTo(fresh);
    }
    db.run("INSERT INTO t VALUES (7)");
    assertThat(db.call(sql ->
            sql.prepareStatement("INSERT INTO t VALUES (7)").getGeneratedKeys().next()))
        .isEqualTo("false");
    assertThat(db.run("SELECT * FROM child", "ALTER TABLE child ADD b", "SELECT * FROM child"))
        .isEqualTo("1;1|null");
  }

  @Test
  void aStatementThatRanWithExecuteIsReusedAndActsAsANewOne() {
    db.run("CREATE TABLE t (a)");
    for (String text : List.of(
        "SELECT ? FROM child",
        "UPDATE child SET parent = ?",
        "INSERT INTO t VALUES (?) RETURNING a")) {
      List<Object> used = new ArrayList<>();
      SqliteStateMachine.Read<?> look = sql -> {
        PreparedStatement statement = sql.prepareStatement(text);
        used.add(statement.getParameterMetaData()); // This is the statement of the driver.
        long before = statement.getUpdateCount();
        statement.setInt(1, 1);
        boolean hasRows = statement.execute();
        return List.of(
            before,
            hasRows,
            statement.getUpdateCount(),
            hasRows ? Scripts.rows(statement.getResultSet()) : List.of());
      };
      String fresh = db.call(look);
      assertThat(db.call(look)).isEqualTo(fresh);
      assertThat(used.get(1)).isSameAs(used.get(0));
    }
  }

  @Test
  void theCountOfAChangeOfTheSchemaCanBeRead() {
    assertThat(db.call(sql -> {
          PreparedStatement create = sql.prepareStatement("CREATE TABLE t (a)");
          create.executeUpdate();
          return create.getUpdateCount();
        }))
        .isEqualTo("0");
  }

  @Test
  void theLimitOfViewsInViewsIgnoresEarlierCommandsAndEndsNoOpenResult() {
    db.run("CREATE VIEW v0 AS SELECT 1");
    db.run(IntStream.range(0, 1200)
        .mapToObj(i -> "CREATE VIEW v" + (i + 1) + " AS SELECT * FROM v" + i)
        .toArray(String[]::new));
    assertThat(db.run("SELECT * FROM v600")).isEqualTo("1");
    assertThatThrownBy(() -> db.run("SELECT * FROM v1200")).hasMessageContaining("too deep");
    assertThat(
            db.run(
                "SELECT (SELECT count(*) FROM child WHERE parent <= cid) FROM pragma_table_info('parent')"))
        .isEqualTo("0;1");
  }

  @Test
  void aDefinitionThatIsRefusedForItsDepthLeavesLaterCommandsAlone() {
    assertRefused("CREATE VIEW v AS VALUES (1)" + ",(1)".repeat(400_000));
    var before = Thread.getAllStackTraces().keySet();
    assertThat(db.call(sql -> {
          var statement = sql.createStatement();
          statement.execute("SELECT 1");
          return Thread.getAllStackTraces().keySet().stream()
              .filter(thread -> !before.contains(thread))
              .map(Thread::getName)
              .toList();
        }))
        .doesNotContain("quorate-sqlite-deep");
  }

  @Test
  void undoneStatisticsChooseNoPlan() throws Exception {
    db.run(
        "CREATE TABLE t (a, b, n)",
        "CREATE INDEX a ON t (a, n DESC)",
        "CREATE INDEX b ON t (b, n)",
        "ANALYZE",
        "WITH RECURSIVE s(n) AS (VALUES (0) UNION SELECT n + 1 FROM s LIMIT 200) INSERT INTO t SELECT n / 2, 0, n FROM s");
    db.commit();
    String query = "SELECT n FROM t WHERE a = 0 AND b = 0";
    String before = db.run(query);
    assertThat(db.run("ANALYZE", "INSERT INTO child VALUES (9)")).endsWith("KEY");
    assertThat(db.run(query)).isEqualTo(before);
    assertThat(db.run("ANALYZE", query)).isNotEqualTo(before);
  }

  @Test
  void theLargestRowidIsRefused() {
    for (String sql : List.of(
        "INSERT INTO parent (id) VALUES (@), (NULL)",
        "INSERT INTO parent (id) VALUES (@ - 1), (NULL)",
        "UPDATE child SET oid = @",
        "UPDATE sqlite_sequence SET seq = @",
        "UPDATE 'sqlite_sequence' SET seq = 1e30",
        "CREATE TABLE t (rowid); INSERT INTO t (oid) VALUES (@)",
        "CREATE TRIGGER t AFTER INSERT ON parent BEGIN SELECT RAISE(IGNORE); END; INSERT INTO parent (id) VALUES (@)",
        "INSERT OR IGNORE INTO parent VALUES (@, 'a'); INSERT INTO parent (name) VALUES ('b')",
        "INSERT OR IGNORE INTO parent VALUES (@, 'a'), (NULL, 'b')",
        "INSERT OR IGNORE INTO parent VALUES (@ - 1, 'a'), (NULL, 'a'), (NULL, 'b')",
        "INSERT INTO parent VALUES (@, 'a') ON CONFLICT DO NOTHING")) {
      assertRefused(sql.replace("@", "" + Long.MAX_VALUE));
    }
    assertThat(db.run(
            "CREATE TABLE t (id INTEGER PRIMARY KEY) WITHOUT ROWID",
            "INSERT INTO t VALUES (" + Long.MAX_VALUE + ")"))
        .isEmpty();
  }

  @Test
  void theDigestSeesEachKindOfWrite() throws Exception {
    String wide = IntStream.range(0, 300).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
    db.run(
        "CREATE TABLE w (k PRIMARY KEY, v) WITHOUT ROWID",
        "INSERT INTO w VALUES (1, 1), (2, 1)",
        "CREATE TABLE wide (" + wide + ")");
    db.commit();
    List<Long> digests = new ArrayList<>(List.of(db.digest()));
    for (String sql : List.of(
        "INSERT INTO w VALUES (3, ?)",
        "INSERT INTO w VALUES (3, ? + 0.0)",
        "INSERT INTO w VALUES (3, '' || ?)",
        "INSERT INTO w VALUES (3, zeroblob(? - 1))",
        "UPDATE w SET v = ?",
        "UPDATE w SET k = 7 WHERE k = ?",
        "DELETE FROM w WHERE k = ?",
        "UPDATE child SET rowid = ?",
        "INSERT INTO wide (c299) VALUES (?)",
        "CREATE TABLE t AS SELECT ? AS a")) {
      for (int value : List.of(1, 2)) {
        db.call(connection -> SqliteStateMachine.update(connection, sql, value));
        digests.add(db.digest());
        restart();
      }
    }
    for (String sql : List.of(
        "DELETE FROM w",
        "PRAGMA user_version = 3",
        "ALTER TABLE w RENAME TO v",
        "ALTER TABLE v DROP v",
        "INSERT INTO v VALUES (1)")) {
      db.run(sql);
      digests.add(db.digest());
    }
    assertThat(digests).doesNotHaveDuplicates().doesNotContain(StateMachine.NO_DIGEST);
  }

  @Test
  void aDigestWithAGapStaysOff() throws Exception {
    db.commit();
    db.close();
    db = new Scripts(file().getParent().getParent(), SqliteStateMachine.Digest.OFF);
    assertRefused("UPDATE child SET oid = " + Long.MAX_VALUE);
    db.commit();
    restart();
    db.run("DELETE FROM child");
    assertThat(db.digest()).isEqualTo(StateMachine.NO_DIGEST);
  }
}
