// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** SQLite is the oracle: a valid script is refused exactly if it harms a plain connection. */
class TokenizerFuzzTest {
  private static final List<String> GAPS = List.of(
      " ",
      " ",
      " ",
      "\n",
      "\t",
      "\f",
      "\r",
      " \013",
      " " + (char) 0xfeff,
      "/**/",
      "/*/ ; ' */",
      "/* -- **/",
      "--\r; COMMIT \" /*\n");
  private static final List<String> PIECES = List.of(
      "'",
      "\"",
      "`",
      "[",
      "]",
      ";",
      "--",
      "/*",
      "*/",
      "\\",
      "\n",
      "é",
      "; COMMIT;",
      "; END;",
      " INSERT OR ROLLBACK ");

  /** In these, % is a text, # a new name, ~ quotes a name at random, and | separates choices. */
  private static final List<String> STATEMENTS = List.of(
      "INSERT INTO ~log VALUES ( % )",
      "SELECT % AS # , $a(';) , :b::c(\") , x'3b' , 1 - -1 / 2",
      "SELECT ~temp . a FROM t AS ~temp WHERE a OR rollback",
      "CREATE TRIGGER # AFTER INSERT ON log BEGIN SELECT CASE WHEN 1 THEN % END ; UPDATE t SET rollback = % ; END",
      "CREATE TABLE ~main|~main|~temp . # ( # DEFAULT % )",
      "CREATE VIEW IF NOT EXISTS ~main|~temp . # AS SELECT %",
      "CREATE |||TEMP|TEMPORARY TABLE # ( a )",
      "||COMMIT|END|ROLLBACK",
      "PRAGMA ~main . ~user_version|~recursive_triggers = 1");

  /** These come last, because they may end the script with a violation. */
  private static final List<String> ENDINGS = List.of(
      "",
      "",
      "ATTACH ':memory:' AS #",
      "WITH c AS ( SELECT % ) INSERT OR ROLLBACK|ABORT|IGNORE INTO t ( a ) VALUES ( 1 )",
      "UPDATE OR ROLLBACK|FAIL ~t SET a = NULL",
      "CREATE TABLE u ( # NOT NULL ON CONFLICT ROLLBACK|ABORT ) ; INSERT INTO u VALUES ( NULL )",
      "CREATE TRIGGER # DELETE ON t BEGIN SELECT RAISE ( ROLLBACK|ABORT , % ) ; END ; DELETE FROM t",
      "CREATE TABLE u ( # REFERENCES t ( a ) |NOT DEFERRABLE INITIALLY DEFERRED|IMMEDIATE ) ; INSERT INTO u VALUES ( 5 )");

  private final Random random = new Random(1);
  private int names;

  private record Effect(boolean isHarmful, List<String> dump) {}

  @Test
  void agreesWithSqlite() throws SQLException {
    int scripts =
        Integer.getInteger("scripts", Boolean.getBoolean("quorate.thorough") ? 30_000 : 600);
    int refused = 0;
    for (int i = 0; i < scripts; i++) {
      String script = fill(pick(STATEMENTS) + " ; " + pick(STATEMENTS) + " ; " + pick(ENDINGS))
          + pick(List.of("", ";", "-- ;END", "/* ;END"));
      Effect whole = effectOf(List.of(script));
      boolean isRefused =
          catchThrowable(() -> SqlRules.COMMAND.checkScript(script)) instanceof Refusal;
      assertThat(isRefused).as("refusal of %s", script).isEqualTo(whole.isHarmful());
      if (isRefused) {
        refused++;
      } else {
        assertThat(effectOf(
                Tokenizer.split(script).stream().map(SqlStatement::text).toList()))
            .as("the parts of %s", script)
            .isEqualTo(whole);
      }
    }
    assertThat(refused).isBetween(scripts / 4, scripts * 3 / 4);
  }

  /** Damage moves the ends of quotes and comments, so that a text can become a statement. */
  @Test
  void noDamagedScriptHarmsUnnoticed() throws SQLException {
    for (int i = 0; i < Integer.getInteger("scripts", 600); i++) {
      StringBuilder script = new StringBuilder(fill(pick(STATEMENTS) + " ; " + pick(STATEMENTS)));
      for (int n = 0; n < 2; n++) {
        script.insert(random.nextInt(script.length()), pick(PIECES));
      }
      Throwable refusal = catchThrowable(() -> SqlRules.COMMAND.checkScript(script.toString()));
      if (refusal != null) {
        assertThat(refusal).isInstanceOf(Refusal.class);
        continue;
      }
      try (Connection db = inBatch()) {
        Throwable error = catchThrowable(() -> Sqlite.execute(db, script.toString()));
        assertThat(isHarmed(db)).as("%s with %s", script, error).isFalse();
      }
    }
  }

  private static Connection inBatch() throws SQLException {
    Connection db = Scripts.plain();
    Sqlite.execute(
        db,
        "CREATE TABLE t (a NOT NULL UNIQUE, rollback); CREATE TABLE log (a); INSERT INTO t VALUES (1, 1); SAVEPOINT batch");
    return db;
  }

  private static boolean isHarmed(Connection db) throws SQLException {
    return catchThrowable(() -> Sqlite.execute(db, "RELEASE batch")) != null
        || Sqlite.exists(db, "sqlite_temp_schema")
        || Sqlite.exists(db, "pragma_database_list WHERE seq > 1")
        || Sqlite.column(db, "PRAGMA recursive_triggers").contains("1");
  }

  private static Effect effectOf(List<String> parts) throws SQLException {
    try (Connection db = inBatch()) {
      try {
        for (String part : parts) {
          Sqlite.execute(db, part);
        }
      } catch (SQLException e) {
        assertThat(e.getMessage())
            .as("%s", parts)
            .containsPattern("CONSTRAINT|no transaction is active");
      }
      List<String> dump = Sqlite.column(
          db,
          "SELECT name FROM sqlite_schema UNION ALL SELECT a FROM log UNION ALL SELECT rollback FROM t");
      return new Effect(isHarmed(db), dump);
    }
  }

  private String fill(String template) {
    StringBuilder sql = new StringBuilder();
    for (String choices : template.split(" ", -1)) {
      String word = pick(List.of(choices.split("\\|", -1)));
      String noise = pick(PIECES) + pick(PIECES) + pick(PIECES);
      String quote = pick(List.of("'", "\"", "`", "["));
      String token = switch (word) {
        case "%" -> quoted(noise, "'");
        case "#" -> quoted(noise + names++, quote);
        case "':memory:'" -> word;
        default ->
          word.startsWith("~")
              ? quoted(anyCase(word.substring(1)), random.nextBoolean() ? quote : "")
              : anyCase(word);
      };
      sql.append(token)
          .append(
              word.matches("[(),;=%#]") && random.nextBoolean()
                  ? ""
                  : pick(GAPS).replace("--\r", " --\r"));
    }
    return sql.toString();
  }

  private static String quoted(String text, String quote) {
    return quote.equals("[")
        ? "[" + text.replace("]", "") + "]"
        : quote + text.replace(quote, quote + quote) + quote;
  }

  private String anyCase(String word) {
    StringBuilder mixed = new StringBuilder();
    word.chars()
        .forEach(c -> mixed.appendCodePoint(
            random.nextBoolean() ? Character.toLowerCase(c) : Character.toUpperCase(c)));
    return mixed.toString();
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
