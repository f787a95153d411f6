// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.RaftNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the files of {@link FrozenReplayTest} for {@code .ci/freeze-release}. */
class ReplayFormatsWriter {
  private static final String IN_SNAPSHOT = """
      CREATE TABLE item (id INTEGER PRIMARY KEY AUTOINCREMENT, a UNIQUE, b, at DEFAULT CURRENT_TIMESTAMP)
      CREATE TABLE line (item REFERENCES item (a) ON DELETE CASCADE ON UPDATE CASCADE, n CHECK (n < 999))
      CREATE TABLE tag (k PRIMARY KEY, v DEFAULT (random())) WITHOUT ROWID
      CREATE TABLE copy (a, b)
      CREATE INDEX item_b ON item (b DESC)
      CREATE INDEX item_at ON item (at)
      CREATE INDEX line_item ON line (item) WHERE n > 3
      """;

  private static final String IN_DATABASE = """
      WITH s(n) AS (VALUES (0) UNION SELECT n + 1 FROM s LIMIT 300) INSERT INTO item (a, b, at) SELECT n * 37 % 307, n % 11, datetime(CURRENT_TIMESTAMP, (n * 53 % 301 - 290) || ' days') FROM s
      INSERT INTO line SELECT a, id FROM item WHERE b > 6
      """;

  /** Each line is a command. Most rowids depend on a query plan. */
  private static final String ONLY_IN_LOG = """
      INSERT INTO copy SELECT a, b FROM item WHERE at > CURRENT_TIMESTAMP AND b > 2
      ANALYZE
      INSERT INTO copy SELECT a, b FROM item WHERE at < CURRENT_TIMESTAMP AND b > 8
      INSERT INTO copy SELECT a, b FROM item WHERE at > CURRENT_DATE AND b > 2
      INSERT INTO copy SELECT a, at FROM item WHERE at > datetime(CURRENT_TIMESTAMP, '-200 days') AND b > 8 LIMIT 9
      INSERT INTO copy SELECT a, at FROM item WHERE at < datetime('now', '-280 days') AND b > 1 LIMIT 9
      INSERT INTO copy SELECT n, b FROM line JOIN item ON a = item WHERE n > 3 AND at < CURRENT_TIMESTAMP
      INSERT INTO copy VALUES (1, 0.1), (CURRENT_TIME, NULL), (randomblob(5000), 'größer'), (4, unixepoch())
      CREATE TRIGGER tagged AFTER UPDATE ON item BEGIN INSERT OR IGNORE INTO tag (k) VALUES (new.a || CURRENT_DATE); INSERT INTO copy VALUES (old.a, changes()); END
      UPDATE item SET a = a + 1000 WHERE b > 8
      REPLACE INTO item (a, b) VALUES (37, last_insert_rowid())
      INSERT INTO tag VALUES (0.5, 1), (0.5, 2) ON CONFLICT DO UPDATE SET v = v + excluded.v
      DELETE FROM item WHERE id IN (SELECT id FROM item WHERE b > 5 LIMIT 20)
      CREATE INDEX copy_day ON copy (date(b))
      ALTER TABLE line ADD note DEFAULT 'none'
      CREATE TABLE line2 AS SELECT * FROM line WHERE item > 50 AND n > 3
      ALTER TABLE line2 RENAME TO archive
      CREATE TABLE unused (a PRIMARY KEY)
      DROP TABLE unused
      PRAGMA user_version = 2
      """;

  private static final String DEFERRED = """
      PRAGMA foreign_keys = ON
      PRAGMA defer_foreign_keys = ON
      INSERT INTO line (item, n) VALUES (-2, 0)
      """;

  @Test
  void write(@TempDir Path home, @TempDir Path live) throws IOException {
    Scripts db = new Scripts(live);
    try (RaftNode<String, String> node = FrozenReplayTest.start(db, home)) {
      apply(node, IN_SNAPSHOT);
      node.snapshot().join();
      apply(node, IN_DATABASE);
      node.read(db::position).join();
      Path copy = Files.createDirectories(home.resolve("state/current"));
      for (String name : List.of("state.db", "state.db-wal")) {
        Files.copy(live.resolve("current").resolve(name), copy.resolve(name));
      }

      assertThat(node.propose("DELETE FROM line\nINSERT INTO line VALUES (-1, 0)")
              .join()
              .result())
          .isEqualTo("SQLITE_CONSTRAINT_FOREIGNKEY");
      // A later release may allow some of these, but must not apply them in a replay.
      for (String failing : List.of(
          "SELECT json('x')",
          "COMMIT",
          "PRAGMA foreign_keys = OFF",
          "SAVEPOINT a",
          "DROP TABLE item")) {
        String command = "INSERT INTO copy VALUES ('undone', 0)\n" + failing;
        assertThatThrownBy(() -> node.propose(command).join())
            .hasCauseInstanceOf(CommandFailedException.class);
      }
      ONLY_IN_LOG.lines().forEach(command -> apply(node, command));
      apply(node, DEFERRED + "INSERT INTO item (a) VALUES (-2)");
      assertThat(node.propose(DEFERRED.replace("-2", "-3")).join().result())
          .isEqualTo("SQLITE_CONSTRAINT_FOREIGNKEY");
      Files.write(
          home.resolve("content.txt"),
          node.read(() -> FrozenReplayTest.content(db)).join());
    }
    FrozenReplayTest.ARCHIVE.zip(home);
  }

  private static void apply(RaftNode<String, String> node, String command) {
    assertThat(node.propose(command).join().result()).as(command).doesNotStartWith("SQLITE_");
  }
}
