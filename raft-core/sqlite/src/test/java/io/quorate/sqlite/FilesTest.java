// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.model.UnknownFormatException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads, snapshots and imports. */
@Tag("slow")
class FilesTest extends WithDatabase {
  @Test
  void aReadSeesOneCommittedStateBesideCommands() throws Exception {
    db.commit();
    db.run("ALTER TABLE child ADD b");
    String seen = db.read(sql -> {
      assertThat(catchThrowable(db::commit)).isNull();
      return Scripts.execute(sql, "SELECT * FROM child");
    });
    assertThat(seen).isEqualTo("1");
    assertThat(db.query("SELECT * FROM child")).isEqualTo("1|null");
    for (String write : List.of(
        "DELETE FROM child",
        "WITH a AS (SELECT 1) DELETE FROM child",
        "PRAGMA user_version = 1",
        "EXPLAIN PRAGMA case_sensitive_like = 1")) {
      assertThatThrownBy(() -> db.query(write)).hasMessageFindingMatch("refused|READONLY");
    }
    db.close();
    assertThatThrownBy(() -> db.query("SELECT 1")).hasMessageContaining("is closed");
  }

  @Test
  void aCaptureOutlivesARestoreAndLeavesTheNewFilesAlone() throws Exception {
    db.commit();
    byte[] first = bytesOf(db.snapshot(db.position()));
    db.run("UPDATE parent SET name = 'captured'");
    db.commit();
    var capture = db.snapshot(db.position());
    db.restore(new ByteArrayInputStream(first), db.position());
    db.run("UPDATE parent SET name = name || 'b'");
    db.commit();
    byte[] second = bytesOf(capture);
    db.sync();
    assertThat(db.query("SELECT name FROM parent")).isEqualTo("ab");
    db.restore(new ByteArrayInputStream(second), db.position());
    assertThat(db.query("SELECT name FROM parent")).isEqualTo("captured");
  }

  static byte[] bytesOf(StateMachine.Capture capture) throws IOException {
    try (capture) {
      var out = new ByteArrayOutputStream();
      capture.writeTo(out);
      return out.toByteArray();
    }
  }

  @Test
  @Tag("thorough")
  void aLargeWalWaitsForACaptureAndThenShrinks() throws Exception {
    db.run("CREATE TABLE big (a)");
    db.commit();
    var capture = db.snapshot(db.position());
    String write = "INSERT INTO big VALUES (zeroblob(35e6)), (zeroblob(35e6))";
    db.run(write);
    db.commit();
    assertThat(bytesOf(capture).length).isLessThan(1 << 20);
    db.run(write);
    db.commit();
    assertThat(file().resolveSibling("state.db-wal")).isEmptyFile();
  }

  @Test
  void aLaterFormatAndAForeignFileAreRefused() throws Exception {
    db.commit();
    db.close();
    change(file(), "UPDATE quorate_state SET format = 2");
    byte[] before = Files.readAllBytes(file());
    assertThatThrownBy(this::restart)
        .isInstanceOf(IOException.class)
        .matches(UnknownFormatException::isCauseOf);
    assertThat(file()).hasBinaryContent(before);
    change(file(), "DROP TABLE quorate_state");
    assertThatThrownBy(this::restart).hasMessageContaining("importDatabase");
  }

  private static void change(Path file, String script) throws SQLException {
    try (Connection plain = Sqlite.open(file)) {
      Sqlite.execute(plain, script);
    }
  }

  @Test
  void anImportNamesWhatItRefusesAndLeavesNothing() throws Exception {
    Path directory = Files.createDirectory(home.resolve("import"));
    Path old = directory.resolve("old.db");
    var problems = Map.of(
        "CREATE TABLE t (a UNIQUE ON CONFLICT ROLLBACK)",
        "in the table t, ROLLBACK",
        "CREATE TABLE t (a REFERENCES t DEFERRABLE INITIALLY DEFERRED)",
        "deferred",
        "CREATE TABLE t (a DEFAULT (datetime('now', 'localtime')))",
        "time zone",
        "CREATE VIRTUAL TABLE t USING fts5(a)",
        "virtual",
        "CREATE TABLE t (a PRIMARY KEY, b REFERENCES t); INSERT INTO t VALUES (1, 2)",
        "no parent",
        "CREATE TABLE t (a CHECK (a)); PRAGMA ignore_check_constraints = 1; INSERT INTO t VALUES (0)",
        "CHECK",
        "CREATE TABLE t (a); INSERT INTO t (oid) VALUES (" + Long.MAX_VALUE + ")",
        "rowid");
    for (var problem : problems.entrySet()) {
      change(old, problem.getKey());
      assertThatThrownBy(() -> SqliteStateMachine.importDatabase(old, directory.resolve("backup")))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(problem.getValue());
      Files.delete(old);
      assertThat(directory).isEmptyDirectory();
    }
    Files.writeString(old, "id,name");
    assertThatThrownBy(() -> SqliteStateMachine.importDatabase(old, directory.resolve("backup")))
        .hasMessageContaining("not a database");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"PRAGMA encoding = 'UTF-16le'; PRAGMA page_size = 512", "PRAGMA journal_mode = WAL"
      })
  void anImportKeepsRowidsAndTheSource(String settings) throws Exception {
    Path old = home.resolve("old.db");
    try (Connection plain = Sqlite.open(old)) {
      Sqlite.execute(
          plain,
          settings
              + "; CREATE TABLE t (a); INSERT INTO t (oid, a) VALUES (7, 'x'); PRAGMA user_version = 4");
      SqliteStateMachine.importDatabase(old, home.resolve("backup"));
      assertThat(StateRow.existsIn(plain)).isFalse();
    }
    NodeId id = NodeId.of("n1");
    Recovery.restore(home.resolve("backup"), home.resolve("raft"), id, Map.of(id, ""));
    try (var node = RaftNode.builder(new Scripts(home.resolve("new")), Codec.utf8())
        .transport(new MemoryNetwork().transport(id))
        .config(Steady.ALONE)
        .dataDirectory(home.resolve("raft"))
        .seeds(Map.of(id, ""))
        .start()) {
      assertThat(
              node.propose("INSERT INTO t SELECT * FROM pragma_user_version\nSELECT oid, a FROM t")
                  .join()
                  .result())
          .isEqualTo("7|x;8|4");
    }
  }
}
