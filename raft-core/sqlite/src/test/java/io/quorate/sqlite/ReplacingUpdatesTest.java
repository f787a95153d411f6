// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;

/** No statement corrupts an index by replacing a row whose deletion changes the updated row. */
class ReplacingUpdatesTest extends WithDatabase {
  private static final String TREE = """
      CREATE TABLE t (id INTEGER PRIMARY KEY %s, name UNIQUE %s, note, up %s);
      CREATE INDEX by_up ON t (up);
      INSERT INTO t VALUES (1, 'a', 0, NULL), (2, 'b', 0, 1);
      """;
  private static final String REPLACES = "ON CONFLICT REPLACE";
  private static final String SETS_NULL = "REFERENCES t ON DELETE SET NULL";
  private static final String RENAME = "UPDATE t SET name = 'a' WHERE id = 2";
  private static final String REPLACING_TREE = TREE.formatted("", REPLACES, SETS_NULL);
  private static final String RENAMING_TRIGGER = TREE.formatted("", "", SETS_NULL)
      + "CREATE TABLE log (a); CREATE TRIGGER r AFTER INSERT ON log BEGIN " + RENAME + "; END;";

  record Case(String schema, String statement) {}

  static List<Case> corrupting() {
    return List.of(
        new Case(REPLACING_TREE, RENAME),
        new Case(
            REPLACING_TREE,
            "WITH x AS (SELECT 1) UPDATE main.\"T\" AS u SET (note, [name]) = (1, 'a') WHERE id = 2"),
        new Case(REPLACING_TREE, "UPDATE t SET note = (SELECT 1 WHERE 1), name = 'a' WHERE id = 2"),
        new Case(RENAMING_TRIGGER, "REPLACE INTO log VALUES (1)"),
        new Case(
            RENAMING_TRIGGER
                + "CREATE TRIGGER s DELETE ON child BEGIN INSERT OR REPLACE INTO log VALUES (1); END",
            "DELETE FROM parent"),
        new Case(
            RENAMING_TRIGGER.replace("name UNIQUE", "name")
                + "CREATE UNIQUE INDEX lower ON t (lower(name))",
            "REPLACE INTO log VALUES (1)"),
        new Case(TREE.formatted("", REPLACES, "") + """
            CREATE TABLE link (t REFERENCES t ON DELETE CASCADE);
            INSERT INTO link VALUES (1);
            CREATE TRIGGER r AFTER DELETE ON link BEGIN UPDATE t SET up = NULL; END""", RENAME));
  }

  private static boolean isSound(Connection db) throws SQLException {
    return Sqlite.column(db, "PRAGMA integrity_check").equals(List.of("ok"))
        && !Sqlite.exists(db, "pragma_foreign_key_check");
  }

  private void runScript(String script) {
    assertThat(db.call(sql -> sql.createStatement().executeUpdate(script))).matches("\\d+");
  }

  @ParameterizedTest
  @MethodSource("corrupting")
  void anUpdateThatCorruptsIsRefusedOnceTheUpgradeIsFinished(Case bad) throws Exception {
    runScript(bad.schema());
    assertRefused(bad.statement());
    db.commit();
    restart();
    assertRefused(bad.statement());

    StateMachineHooks.useRules(db, Rules.PREVIEW_9);
    runScript(bad.statement());
    db.commit();
    assertThat(db.read(ReplacingUpdatesTest::isSound)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET note = name, up = (SELECT id FROM t WHERE name = 'a') WHERE name = 'b'",
        "UPDATE OR ABORT t SET name = 'c' WHERE id = 2",
        "REPLACE INTO t VALUES (3, 'a', 0, 2)",
        "INSERT INTO t (id) VALUES (2) ON CONFLICT (id) DO UPDATE SET name = 'c'",
        "DELETE FROM t WHERE id = 1"
      })
  void otherWritesOfSuchATableWork(String statement) {
    runScript(REPLACING_TREE
        + "CREATE TRIGGER r AFTER INSERT ON t BEGIN UPDATE t SET note = 1 WHERE id = new.id; END");
    runScript(statement);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "REFERENCES t ON DELETE CASCADE", "REFERENCES parent ON DELETE SET NULL"})
  void anUpdateMayReplaceIfThatChangesNoOtherRowOfItsTable(String key) {
    runScript(TREE.formatted("", REPLACES, key) + RENAME);
  }

  @Test
  void theCheckFollowsTheSchema() {
    runScript(RENAMING_TRIGGER + "DROP TRIGGER r; REPLACE INTO log VALUES (1)");
    assertRefused(
        "CREATE TRIGGER r INSERT ON log BEGIN " + RENAME + "; END; REPLACE INTO log VALUES (1)");
    runScript("REPLACE INTO log VALUES (1)");
  }

  /** {@code -Dschemas=5000} tries more. */
  @Test
  @Tag("slow")
  void randomSchemasStaySound() throws Exception {
    for (int seed = 0; seed < Integer.getInteger("schemas", 60); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder schema = new StringBuilder();
      for (String table : List.of("a", "b")) {
        schema.append(fill(random, """
            CREATE TABLE $ (id INTEGER PRIMARY KEY {|||ON CONFLICT REPLACE}, k UNIQUE {|ON CONFLICT REPLACE},
              up REFERENCES @ ON DELETE {SET NULL|SET NULL|CASCADE} ON UPDATE {SET NULL|CASCADE}, n);
            CREATE INDEX $_up ON $ (up); CREATE INDEX $_n ON $ (n);
            CREATE TRIGGER $_t {AFTER|AFTER|BEFORE} {INSERT|UPDATE|DELETE} ON $ BEGIN %s; END;
            """.formatted(write(random)).replace("$", table)));
      }
      String rows = "VALUES (1, 1, 1, 0), (2, 2, 1, 0), (3, 3, 2, 0);";
      String tables = schema.toString().replaceAll("CREATE TRIGGER.*", "");
      runScript(tables + "PRAGMA defer_foreign_keys = ON; INSERT INTO a " + rows + "INSERT INTO b "
          + rows);
      schema
          .toString()
          .lines()
          .filter(line -> line.startsWith("CREATE TRIGGER"))
          .forEach(this::runScript);
      for (int i = 0; i < 20; i++) {
        String statement = write(random);
        try {
          db.call(sql -> {
            Sqlite.execute(sql, statement);
            Connection raw = sql.unwrap(SQLiteConnection.class);
            assertThat(Sqlite.column(raw, "PRAGMA integrity_check"))
                .as("%s%s", schema, statement)
                .containsExactly("ok");
            throw new IllegalStateException("undone");
          });
        } catch (IllegalStateException e) {
          assertThat(e).hasMessageFindingMatch("undone|is refused|too many levels");
        }
      }
      runScript(
          "DROP TRIGGER a_t; DROP TRIGGER b_t; DELETE FROM a; DELETE FROM b; DROP TABLE a; DROP TABLE b");
    }
  }

  private static String write(SplittableRandom random) {
    return fill(
        random,
        List.of(
                "UPDATE {|||OR IGNORE} @ SET {id|k|k|up|n} = # WHERE id = #",
                "UPDATE @ SET n = n + 1",
                "{INSERT|REPLACE} INTO @ VALUES (# + {0|3}, # + {0|3}, #, 0)",
                "INSERT INTO @ (id, k) VALUES (#, #) ON CONFLICT (id) DO UPDATE SET k = #",
                "DELETE FROM @ WHERE id = #")
            .get(Math.max(0, random.nextInt(7) - 2)));
  }

  /** Replaces @ by a table, # by a number, and a list in braces by one of its items. */
  private static String fill(SplittableRandom random, String text) {
    return Pattern.compile("\\{([^}]*)}")
        .matcher(text.replace("@", "{a|b}").replace("#", "{1|2|3}"))
        .replaceAll(list -> {
          String[] items = list.group(1).split("\\|", -1);
          return items[random.nextInt(items.length)];
        });
  }
}
