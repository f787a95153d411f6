// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteConnection;

/** A command takes effect as a whole or not at all, and leaves the others in its batch alone. */
@Tag("slow")
class TransactionTest extends WithDatabase {
  @Test
  void aViolationUndoesTheCommandAndIsAResult() {
    db.run("CREATE TRIGGER t AFTER DELETE ON child BEGIN SELECT RAISE(FAIL, 'no'); END");
    long digest = db.digest();
    Map.of(
            "INSERT INTO parent VALUES (1, 'z')",
            "PRIMARYKEY",
            "INSERT OR FAIL INTO parent (name) VALUES ('y'), ('a')",
            "UNIQUE",
            "UPDATE parent SET name = ''",
            "CHECK",
            "INSERT INTO child VALUES (NULL)",
            "NOTNULL",
            "INSERT INTO child VALUES (9)",
            "FOREIGNKEY",
            "DELETE FROM parent",
            "TRIGGER")
        .forEach((sql, kind) -> assertThat(db.run("INSERT INTO parent (name) VALUES ('b')", sql))
            .isEqualTo("SQLITE_CONSTRAINT_" + kind));
    assertThat(db.run("SELECT * FROM parent")).isEqualTo("1|a");
    assertThat(db.digest()).isEqualTo(digest);
  }

  @Test
  void aCommandMayCatchAViolation() {
    assertThat(db.call(sql -> {
          assertThatThrownBy(() -> Sqlite.execute(sql, "INSERT INTO child VALUES (9)"))
              .hasMessageContaining("FOREIGN");
          return SqliteStateMachine.update(sql, "INSERT INTO child VALUES (?)", 1);
        }))
        .isEqualTo("1");
  }

  @Test
  void otherErrorsFailTheCommand() {
    assertFails("no such table", sql -> sql.prepareStatement("SELECT * FROM missing"));
    assertFails("mismatch", sql -> Scripts.execute(sql, "INSERT INTO parent VALUES ('x', 'x')"));
    assertFails("too big", sql -> Scripts.execute(sql, "SELECT randomblob(1e12)"));
    assertFails(
        "too big", sql -> Scripts.execute(sql, "INSERT INTO parent VALUES (2, zeroblob(1e8))"));
    assertFails("For input string", sql -> Integer.valueOf("x"));
    assertFails("but got 0", sql -> SqliteStateMachine.update(sql, "INSERT INTO child VALUES (?)"));
    assertFails("its own connection", sql -> db.query("SELECT 1"));
    assertFails("2 statements", sql -> sql.prepareStatement("SELECT 1; DELETE FROM child"));
    assertFails("locked", sql -> {
      sql.createStatement().executeQuery("SELECT * FROM parent");
      return Scripts.execute(sql, "DROP TABLE child");
    });
  }

  @Test
  void anIoExceptionOfTheCommandStopsNoServer() {
    assertFails("bad input", sql -> {
      throw new UncheckedIOException(new IOException("bad input"));
    });
  }

  @Test
  void aViolationFailsAMigration() {
    db.run("INSERT INTO child VALUES (1)");
    assertFails("UNIQUE", sql -> Scripts.execute(sql, "CREATE UNIQUE INDEX i ON child (parent)"));
    assertFails(
        "CHECK",
        sql -> Scripts.execute(sql, "ALTER TABLE parent ADD a\nUPDATE parent SET name = ''"));
    assertFails("FOREIGN", sql -> Scripts.execute(sql, """
        PRAGMA defer_foreign_keys = ON
        CREATE TABLE t (p REFERENCES parent)
        INSERT INTO t VALUES (9)"""));

    StateMachineHooks.useRules(db, Rules.PREVIEW_9);
    assertThat(db.run("CREATE UNIQUE INDEX i ON child (parent)")).endsWith("UNIQUE");
  }

  @Test
  void aCommandThatLeavesTheSchemaAloneIsNoMigration() {
    assertThat(db.call(sql -> {
          Sqlite.execute(
              sql, "CREATE TABLE IF NOT EXISTS child (a); DROP INDEX IF EXISTS i; ANALYZE");
          assertThatThrownBy(() -> Sqlite.execute(sql, "ALTER TABLE parent ADD name"))
              .hasMessageContaining("duplicate");
          return Scripts.execute(sql, "UPDATE parent SET name = ''");
        }))
        .endsWith("CHECK");
  }

  @Test
  void aFullDiskStopsTheServerEvenIfTheCommandCatchesIt() throws Exception {
    db.commit();
    assertThatThrownBy(() -> db.call(sql -> {
          Sqlite.execute(sql.unwrap(SQLiteConnection.class), "PRAGMA max_page_count = 20");
          return Arrays.asList(
              catchThrowable(
                  () -> Scripts.execute(sql, "INSERT INTO parent VALUES (2, zeroblob(1e6))")),
              catchThrowable(() -> Scripts.execute(sql, "DELETE FROM child")));
        }))
        .hasMessageContaining("SQLITE_FULL")
        .matches(e -> db.isFaultOfServer((Exception) e));
    assertThatThrownBy(db::commit).hasMessageContaining("SQLITE_FULL");
    restart();
    assertThat(db.query("SELECT * FROM parent, child")).isEqualTo("1|a|1");
  }

  @Test
  void corruptionInTheMiddleOfAResultStopsTheServer() throws Exception {
    db.run("CREATE TABLE big AS SELECT zeroblob(3000) FROM (VALUES (1), (2), (3), (4))");
    db.commit();
    db.close();
    try (var damaged = new RandomAccessFile(file().toFile(), "rw")) {
      damaged.seek(damaged.length() - 4096);
      damaged.writeLong(-1);
    }
    restart();
    assertThatThrownBy(() -> db.call(sql -> {
          ResultSet rows = sql.createStatement().executeQuery("SELECT * FROM big");
          return catchThrowable(() -> Scripts.rows(rows));
        }))
        .hasMessageContaining("SQLITE_CORRUPT")
        .matches(e -> db.isFaultOfServer((Exception) e));
  }

  @Test
  void aLockOfAnotherWriterStopsTheServer() throws Exception {
    db.call(sql -> {
      sql.unwrap(SQLiteConnection.class).setBusyTimeout(1);
      return null;
    });
    db.commit();
    try (Connection other = Sqlite.open(file())) {
      Sqlite.execute(other, "BEGIN IMMEDIATE");
      assertThatThrownBy(() -> db.run("DELETE FROM child"))
          .hasMessageContaining("SQLITE_BUSY")
          .matches(e -> db.isFaultOfServer((Exception) e));
    }
  }

  @Test
  void everyWayToTheConnectionIsGuarded() {
    List<SqliteStateMachine.Read<Connection>> ways = List.of(
        sql -> sql,
        sql -> sql.getMetaData().getConnection(),
        sql -> sql.prepareStatement("SELECT 1").executeQuery().getStatement().getConnection());
    for (var way : ways) {
      assertFails("commit() is refused", sql -> catchThrowable(way.from(sql)::commit));
    }
    assertFails("refused", sql -> catchThrowable(sql::rollback));
    assertFails("refused", Connection::setSavepoint);
    assertFails("refused", sql -> catchThrowable(() -> sql.setAutoCommit(true)));
    assertFails("refused", sql -> catchThrowable(() -> sql.createStatement().addBatch("END")));
    assertFails("refused", sql -> catchThrowable(sql.createStatement()::cancel));
    assertFails("refused", sql -> sql.createStatement().execute("SELECT 1; END"));
    assertFails("refused", sql -> sql.createStatement().executeQuery("END"));
  }

  @Test
  void whatACommandLeavesOpenEndsWithIt() throws Exception {
    List<Statement> kept = new ArrayList<>();
    db.call(sql -> {
      kept.add(sql.createStatement());
      sql.getMetaData().getTables(null, null, "%", null).next();
      sql.getMetaData().getColumns(null, null, "%", "%").next();
      sql.getMetaData().getImportedKeys(null, null, "child").next();
      sql.getMetaData().getIndexInfo(null, null, "parent", false, false).next();
      sql.close();
      return sql.prepareStatement("INSERT INTO child VALUES (1), (1) RETURNING *")
          .executeQuery();
    });
    assertThatThrownBy(() -> kept.get(0).execute("DELETE FROM child"))
        .hasMessageContaining("ended");
    assertThat(db.call(sql -> sql.prepareStatement("INSERT INTO child VALUES (1), (9) RETURNING *")
            .executeQuery()))
        .endsWith("FOREIGNKEY");
    assertThat(db.run("SELECT count(*) FROM child", "DROP TABLE child")).isEqualTo("3");
    db.commit();
  }

  @Test
  void aParentIsDroppedOnlyWithoutChildren() {
    assertRefused("drop table if exists main.'PARENT'");
    assertRefused("ALTER TABLE parent RENAME TO old; DROP TABLE old");
    assertFails(
        "rows of child", sql -> sql.prepareStatement("DROP TABLE parent").execute());
    assertThat(db.run(
            "CREATE TABLE tree (id INTEGER PRIMARY KEY, up REFERENCES tree, p REFERENCES parent)",
            "INSERT INTO tree VALUES (1, 1, NULL)",
            "DELETE FROM child",
            "DROP TABLE parent",
            "DROP TABLE tree"))
        .isEqualTo("1 changed");
  }

  @Test
  void jdbiWorksInside() throws Exception {
    SqliteStateMachine.Read<Long> insert = sql -> Jdbi.create(sql).inTransaction(handle -> {
      handle
          .createScript("CREATE TABLE IF NOT EXISTS t (a); INSERT INTO t VALUES (1);")
          .execute();
      handle.prepareBatch("INSERT INTO t VALUES (?)").add(2).add(3).execute();
      return handle
          .createUpdate("INSERT INTO parent (name) VALUES (:name)")
          .bind("name", "b")
          .executeAndReturnGeneratedKeys()
          .mapTo(Long.class)
          .one();
    });
    assertThat(db.call(insert)).isEqualTo("2");
    assertThat(db.call(insert)).endsWith("UNIQUE");
    db.commit();
    List<Long> rows = db.read(sql -> Jdbi.create(sql)
        .withHandle(handle -> handle.select("SELECT a FROM t").mapTo(Long.class).list()));
    assertThat(rows).containsExactly(1L, 2L, 3L);
  }

  @Test
  void jooqWorksInside() {
    System.setProperty("org.jooq.no-logo", "true");
    SqliteStateMachine.Read<Object> insert = sql -> DSL.using(sql, SQLDialect.SQLITE)
        .insertInto(DSL.table("parent"))
        .set(DSL.field("name"), "b")
        .returningResult(DSL.field("id"))
        .fetchSingle()
        .value1();
    assertThat(db.call(insert)).isEqualTo("2");
    assertThat(db.call(insert)).endsWith("UNIQUE");
  }
}
