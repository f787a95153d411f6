// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests with a parent and a child, whose rows are still in the open batch. */
abstract class WithDatabase {
  @TempDir
  Path home;

  Scripts db;

  @BeforeEach
  void open() throws IOException {
    db = new Scripts(home.resolve("a ?b=%20#"));
    db.run(
        "CREATE TABLE parent (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT UNIQUE CHECK (name <> ''))",
        "CREATE TABLE child (parent NOT NULL REFERENCES parent ON DELETE CASCADE)",
        "INSERT INTO parent VALUES (1, 'a')",
        "INSERT INTO child VALUES (1)");
  }

  @AfterEach
  void close() throws Exception {
    db.close();
  }

  Path file() {
    return home.resolve("a ?b=%20#/current/state.db");
  }

  void restart() throws Exception {
    db.close();
    db = new Scripts(file().getParent().getParent());
  }

  /** Asserts that a command fails without a trace, and that the server goes on. */
  void assertFails(String message, SqliteStateMachine.Read<?> command) {
    String before = db.call(Scripts::dump);
    long digest = db.digest();
    assertThatThrownBy(() -> db.call(sql -> {
          Sqlite.execute(sql, "INSERT INTO child VALUES (1)");
          return command.from(sql);
        }))
        .hasMessageContaining(message)
        .matches(e -> !db.isFaultOfServer((Exception) e), "is no fault of the server");
    assertThat(db.call(Scripts::dump)).isEqualTo(before);
    assertThat(db.digest()).isEqualTo(digest);
  }

  /** Asserts that a script fails its command although the command catches the exception. */
  void assertRefused(String script) {
    assertFails("is refused: ", sql -> catchThrowable(() -> Sqlite.execute(sql, script)));
  }
}
