// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.Function;
import org.sqlite.SQLiteConnection;

/** A function that the application defines through {@code unwrap} runs on its caller's thread. */
class OwnFunctionsTest {
  private static final ThreadLocal<String> USER = new ThreadLocal<>();

  @TempDir
  private Path home;

  private Scripts db;

  @BeforeEach
  void open() throws IOException {
    db = new Scripts(home.resolve("state"));
  }

  @AfterEach
  void close() throws Exception {
    db.close();
  }

  private static String define(Connection sql) throws SQLException {
    Function.create(sql.unwrap(SQLiteConnection.class), "author", new Function() {
      @Override
      protected void xFunc() throws SQLException {
        result(USER.get());
      }
    });
    return "";
  }

  private static String asAnn(Connection sql, String lines) throws SQLException {
    USER.set("ann");
    try {
      return Scripts.execute(sql, lines);
    } finally {
      USER.remove();
    }
  }

  private static String repeat(int times, String part, String separator) {
    return String.join(separator, Collections.nCopies(times, part));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 200, 20_000})
  void anInsertOfManyRows(int rows) {
    db.call(OwnFunctionsTest::define);
    db.run("CREATE TABLE item (a, author)");

    db.call(sql -> asAnn(sql, "INSERT INTO item VALUES " + repeat(rows, "(1, author())", ",")));

    assertThat(db.run("SELECT count(*) FROM item WHERE author = 'ann'")).isEqualTo("" + rows);
  }

  @ParameterizedTest
  @ValueSource(ints = {130, 900})
  void aLaterReadWithManyConditions(int conditions) throws Exception {
    db.run("CREATE TABLE item (author)", "INSERT INTO item VALUES ('ann')");
    db.commit();
    db.read(OwnFunctionsTest::define);

    String query =
        "SELECT count(*) FROM item WHERE " + repeat(conditions, "author = author()", " OR ");
    assertThat(db.<String>read(sql -> asAnn(sql, query))).isEqualTo("1");
  }

  @Test
  void aChainOfQueriesThatFitsTheStackOfAServer() throws IOException {
    String query = "SELECT " + repeat(300, "author()", " UNION SELECT ");
    try (RaftNode<String, String> node = FrozenReplayTest.start(db, home)) {
      assertThat(node.read(() -> db.<String>read(sql -> define(sql) + asAnn(sql, query)))
              .join())
          .isEqualTo("ann");
    }
  }

  @Test
  void sqlThatMayNotFitMovesWithOneWarning() {
    String median = "SELECT median(1)";
    try (Warnings log = new Warnings()) {
      db.query(median);
      assertThat(log.text()).isEmpty();

      db.read(OwnFunctionsTest::define);
      assertThat(db.query(median + "\n" + median)).isEqualTo("1.0;1.0");
      assertThat(log.text()).containsOnlyOnce("runs on another thread");
    }
  }
}
