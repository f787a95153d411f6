// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.sqlite.SQLiteConnection;

/**
 * No statement overflows the native stack. That would end the process, so each test has its own.
 */
class DeepSqlTest {
  private static final String FAILED = "failed: ";

  @TempDir
  Path home;

  /** Doubles a form until its command fails, and prints the outcome of each size. */
  static final class Growth {
    private Growth() {}

    public static void main(String[] arguments) throws Exception {
      RecursiveForm form = RecursiveForm.valueOf(arguments[0]);
      for (int size = Integer.parseInt(arguments[2]);
          size <= Integer.parseInt(arguments[3]);
          size *= 2) {
        String outcome = run(form, size, Path.of(arguments[1], "" + size));
        System.out.println(form + " " + size + " " + outcome);
        if (outcome.startsWith(FAILED)) {
          return;
        }
      }
    }

    /** A restarted server, a read and an imported copy must agree with the first command. */
    private static String run(RecursiveForm form, int size, Path home) throws Exception {
      String query = form.query.apply(size);
      String outcome;
      try (Scripts db = new Scripts(home)) {
        outcome = outcome(
            db, () -> db.call(sql -> sql.createStatement().executeUpdate(form.schema.apply(size))));
        if (outcome.startsWith(FAILED)) {
          return outcome;
        }
        db.commit();
        outcome = outcome(db, () -> db.call(sql -> firstValue(sql, query)));
        if (!query.startsWith("INSERT") && !query.startsWith("DELETE")) {
          assertThat(outcome(db, () -> db.read(sql -> firstValue(sql, query)))).isEqualTo(outcome);
        }
      }
      if (!form.schema.apply(1).isEmpty()) {
        try (Scripts db = new Scripts(home)) {
          db.snapshot(db.position()).close();
          assertThatThrownBy(() ->
                  db.run("CREATE TABLE undone (a CHECK (0))", "INSERT INTO undone VALUES (1)"))
              .hasMessageContaining("CHECK");
          assertThat(outcome(db, () -> db.call(sql -> firstValue(sql, query)))).isEqualTo(outcome);
        }
        importUnlessRefused(home);
      }
      return outcome;
    }

    private static String firstValue(Connection db, String sql) throws SQLException {
      if (Boolean.getBoolean("unwrap")) {
        db.unwrap(SQLiteConnection.class);
      }
      PreparedStatement statement = db.prepareStatement(sql);
      return statement.execute()
          ? "" + statement.getResultSet().getString(1)
          : statement.getUpdateCount() + " changed";
    }

    private static void importUnlessRefused(Path home) {
      try {
        SqliteStateMachine.importDatabase(home.resolve("current/state.db"), home.resolve("backup"));
      } catch (IOException e) {
        assertThat(e).hasMessageContaining("cannot be imported");
      }
    }

    private static String outcome(Scripts db, Callable<String> call) throws Exception {
      try {
        return call.call();
      } catch (IllegalStateException e) {
        assertThat(db.isFaultOfServer(e)).as(e.toString()).isFalse();
        return FAILED + e.getMessage();
      }
    }
  }

  private String grow(RecursiveForm form, int from, int to, String... options) throws Exception {
    return ChildProcess.run(
        Jvm.quick(
                "-Xmx1g", "-XX:ErrorFile=" + home.resolve("crash.log"), "-Djava.io.tmpdir=" + home)
            .options(options)
            .running(Growth.class, form, home, from, to),
        Duration.ofMinutes(5));
  }

  @Test
  void manyRowsWithTheTimeNeedNoLargeStackOfTheCaller() throws Exception {
    assertThat(grow(RecursiveForm.ROWS_WITH_TIME, 125, 8000, "-Xss1m"))
        .contains("8000 8000 changed")
        .doesNotContain(FAILED);
  }

  @Test
  void aDeepViewNeedsNoLargeStackToBeLoaded() throws Exception {
    assertThat(grow(RecursiveForm.STORED_OPERATORS, 150_000, 150_000, "-Xss1m"))
        .contains("150000 1");
  }

  /** SQL stays on the caller's thread more often once the application can have functions. */
  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.MATCH_ALL,
      names =
          "COMPUTED.*|OPERATORS|OPERATORS_IN.*|.*ALIAS|.*ROW_VALUES|FOLDED_ROWS|WINDOWS|COMPOUND_OF_VALUES")
  void anUnwrappedConnectionNeedsNoLargeStackEither(RecursiveForm form) throws Exception {
    assertThat(grow(form, 245, 4000, "-Xss1m", "-Dunwrap=true"))
        .contains(form + " 490 ")
        .doesNotContain("245 " + FAILED);
  }

  @Tag("slow")
  @Test
  void anUnwrappedConnectionSurvivesASmallStack() throws Exception {
    var form = RecursiveForm.OPERATORS_IN_CONDITION;
    assertThat(grow(form, 990, 990, "-Xss256k", "-Dunwrap=true"))
        .contains(form + " 990 ")
        .doesNotContain(FAILED);
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource
  void eachFormFailsWithItsCauseAndTheProcessLives(RecursiveForm form) throws Exception {
    String output = grow(form, 35, 10_000_000, "-Xss8m");
    List<String> sizes =
        output.lines().filter(line -> line.startsWith(form + " ")).toList();
    sizes.subList(Math.max(0, sizes.size() - 2), sizes.size()).forEach(System.out::println);
    assertThat(output)
        .doesNotContain(form + " 35 " + FAILED)
        .containsPattern(
            FAILED + ".*(?i:too (big|many|large|complex|deep)|limit|malformed|overflow)");
  }
}
