// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;

/** Conditions with the entry's time, and schemas in which 'now' meets an index. */
class TimeInSqlTest extends WithDatabase {
  private static final String SCHEMA = """
      CREATE TABLE rental (at); CREATE TABLE actor (name, changed);
      CREATE TRIGGER stamp AFTER INSERT ON actor BEGIN UPDATE actor SET changed = DATETIME('NOW'); END;
      CREATE INDEX by_time ON rental (datetime(at))""";

  private static String forSqlite(String sql) throws Refusal {
    return SqlRules.COMMAND.checkSingle(sql).text();
  }

  @Test
  void aConstantCallInAConditionIsComputedOnceAndFollowsEachEntry() throws Exception {
    String delete = "DELETE FROM log WHERE at < datetime(CURRENT_TIMESTAMP, '-30 days')";
    assertThat(forSqlite(delete)).contains("datetime(quorate_CURRENT_TIMESTAMP(), '-30 days')");
    db.run(
        "CREATE TABLE log (at)",
        "INSERT INTO log VALUES ('2001-01-04 04:05:05'), ('2001-01-04 04:05:06')");
    assertThat(db.run(delete)).isEqualTo("1 changed");
    assertThat(db.apply(new Entry<>(9, 1, Scripts.TIME.plusSeconds(1), delete, 1)))
        .isEqualTo("1 changed");
  }

  @Test
  void textThatNamesAColumnOrIsStoredStaysAsItIs() throws Exception {
    for (String sql : new String[] {
      "SELECT date(CURRENT_DATE), (SELECT 1 WHERE date(CURRENT_DATE)) FROM child",
      "CREATE VIEW v AS SELECT 1 WHERE date(CURRENT_DATE)",
      "DELETE FROM child WHERE date(CURRENT_DATE, parent) RETURNING date(CURRENT_DATE)"
    }) {
      assertThat(forSqlite(sql)).isEqualTo(sql);
    }
  }

  @Test
  void aCommandWarnsOnceOfATriggerThatAnIndexMakesFail() {
    try (Warnings log = new Warnings()) {
      db.call(sql -> sql.createStatement().executeUpdate(SCHEMA));
      db.run(
          "CREATE TABLE other (a DEFAULT (datetime(CURRENT_TIMESTAMP)), b DEFAULT (date('now')))");
      assertThat(log.text())
          .containsOnlyOnce("passes 'now'")
          .contains("trigger stamp passes 'now' to datetime()");
    }
  }

  @Test
  void theImportWarnsToo() throws Exception {
    try (var old = DriverManager.getConnection("jdbc:sqlite:" + home.resolve("old.db"))) {
      Sqlite.execute(old, SCHEMA);
    }
    try (Warnings log = new Warnings()) {
      SqliteStateMachine.importDatabase(home.resolve("old.db"), home.resolve("backup"));
      assertThat(log.text()).contains("trigger stamp passes 'now' to datetime()");
    }
  }
}
