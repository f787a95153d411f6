// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import io.quorate.runtime.hook.StateMachineHooks;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Format 1, by which old logs replay. Never change an expectation here: add a format. */
class FormatPromiseTest extends WithDatabase {
  private static final Frozen STORED = new Frozen("raft-core/sqlite", "database.zip");

  @Test
  void refusals() {
    """
    BEGIN
    COMMIT
    END
    ROLLBACK TO command
    SAVEPOINT a
    RELEASE command
    ATTACH ':memory:' AS a
    DETACH a
    VACUUM
    backup to :memory:
    restore from :memory:
    EXPLAIN SELECT 1
    INSERT OR ROLLBACK INTO child VALUES (1)
    CREATE TABLE t (a UNIQUE ON CONFLICT ROLLBACK)
    CREATE TRIGGER t INSERT ON child BEGIN SELECT RAISE(ROLLBACK, 'x'); END
    CREATE TRIGGER t INSERT ON child BEGIN DELETE FROM sqlite_sequence; END
    ALTER TABLE child ADD b REFERENCES parent DEFERRABLE INITIALLY DEFERRED
    CREATE TEMP VIEW v AS SELECT 1
    CREATE VIRTUAL TABLE t USING fts5(a)
    CREATE TABLE t (rowid, _rowid_, oid)
    CREATE TABLE pragma_table_xinfo (a)
    ALTER TABLE child RENAME TO pragma_index_info
    PRAGMA foreign_keys = OFF
    PRAGMA defer_foreign_keys = maybe
    PRAGMA temp.user_version = 1
    PRAGMA page_count
    SELECT * FROM pragma_database_list
    SELECT file FROM child, (SELECT 1), pragma_database_list
    SELECT * FROM main.pragma_schema_version
    SELECT * FROM dbstat
    SELECT * FROM child JOIN parent ON 1, dbstat
    SELECT lower_quartile(id) FROM parent
    SELECT * FROM parent JOIN child ON padl(name, 3)
    CREATE TABLE t (a DEFAULT (replicate('a', 2)))
    UPDATE OR REPLACE parent SET name = 'b'
    DELETE FROM sqlite_stat1
    SELECT * FROM quorate_state
    DROP TABLE 'quorate_state'
    CREATE TRIGGER t INSERT ON 'quorate_state' BEGIN SELECT 1; END
    SELECT date(0, 'utc')
    DELETE FROM child\0 WHERE 0
    """.lines().forEach(this::assertRefused);
  }

  @Test
  void harmlessWords() {
    assertThat(db.call(sql -> sql.createStatement().execute("""
        CREATE TABLE temp (rollback, deferred, begin, pragma_note, utc, dbstat, "commit",
          p REFERENCES parent NOT DEFERRABLE INITIALLY DEFERRED, q REFERENCES parent DEFERRABLE);
        INSERT INTO temp (begin) VALUES ('; COMMIT; INSERT OR ROLLBACK'), ('quorate_state'); -- ; VACUUM
        REINDEX; ANALYZE; PRAGMA application_id = 1; PRAGMA main.table_info(temp);;
        CREATE TABLE IF NOT EXISTS mode (median PRIMARY KEY REFERENCES mode (median));
        CREATE INDEX reverse ON mode (median); CREATE VIEW proper (a) AS SELECT 1;
        WITH difference (a) AS (SELECT 1) INSERT INTO mode (median) SELECT a FROM difference;
        SELECT (SELECT 1 FROM mode), pragma_note FROM temp ORDER BY utc, dbstat;
        SELECT temp.begin, date(0, utc) FROM temp WHERE deferred OR rollback
        """))).isEqualTo("true");
  }

  @Test
  void randomNumbers() {
    assertThat(db.run("SELECT random(), randomblob(33), randomblob(-1)"))
        .isEqualTo(
            "2354822539539191043|61b1d8b701f817e63b25b8ddc115046a1f01423fb3a42b6bd2272cecd35bab2a7b|04");
  }

  /** The value is that of Python's hashlib. */
  @Test
  void randomNumbersWithASecret() {
    StateMachineHooks.useRulesOfLog(db, Bytes.wrap("0123456789abcdef".repeat(2).getBytes(UTF_8)));
    assertThat(db.run("SELECT randomblob(32)"))
        .isEqualTo("bf18aafaa4644ba0c6c717bac15b86ab10950314d01d5fee4aeb8a5275c96c0a");
  }

  @Test
  void digestAndStoredFiles() throws Exception {
    db.run(
        "CREATE TABLE w (k PRIMARY KEY, v DEFAULT (random())) WITHOUT ROWID",
        "INSERT INTO w (k) VALUES (1), (0.5), ('größer als acht'), (x'ff'), (CURRENT_TIMESTAMP)");
    db.run("UPDATE w SET v = NULL WHERE k = 1", "DELETE FROM parent", "PRAGMA user_version = 1");
    db.commit();
    assertThat(db.query("SELECT * FROM quorate_state"))
        .isEqualTo("0|1|010000000000000003000000000000000000000001|-8031054708181974448");
    List<String> rows = db.read(Scripts::dump);
    Path directory = file().getParent().getParent();
    Files.write(directory.resolve("snapshot"), FilesTest.bytesOf(db.snapshot(db.position())));
    db.close();

    List<Path> archives = new ArrayList<>(List.of(STORED.zip(directory)));
    archives.addAll(STORED.files());
    for (Path archive : archives) {
      Path copy = Files.createTempDirectory(home, "release");
      Frozen.unzip(archive, copy);
      try (Scripts old = new Scripts(copy);
          InputStream snapshot = Files.newInputStream(copy.resolve("snapshot"))) {
        var expected = List.of(rows, db.digest(), db.position());
        assertThat(List.of(old.read(Scripts::dump), old.digest(), old.position()))
            .isEqualTo(expected);
        old.restore(snapshot, old.position());
        assertThat(List.of(old.read(Scripts::dump), old.digest(), old.position()))
            .isEqualTo(expected);
      }
    }
  }
}
