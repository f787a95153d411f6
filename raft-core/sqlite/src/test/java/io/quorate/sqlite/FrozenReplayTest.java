// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Frozen;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's code replays the log of each release to the rows, rowids and digest that the release had.
 * The stored database has a WAL and is behind its log, as after a power failure.
 */
class FrozenReplayTest {
  static final Frozen ARCHIVE = new Frozen("raft-core/sqlite", "replay.zip");
  private static final NodeId SELF = NodeId.of("n1");

  static List<Path> archives() throws IOException {
    return ARCHIVE.files();
  }

  static RaftNode<String, String> start(Scripts db, Path home) throws IOException {
    return RaftNode.builder(db, Codec.utf8())
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(home.resolve("raft"))
        .seeds(Map.of(SELF, ""))
        .start();
  }

  /** Returns the digest, the schema and all rows, of SQLite's own tables too. */
  static List<String> content(Scripts db) {
    return db.read(sql -> {
      List<String> lines = new ArrayList<>(List.of("digest " + db.digest()));
      String objects = " FROM sqlite_schema WHERE name <> 'quorate_state' AND sql NOT NULL";
      lines.addAll(Sqlite.column(sql, "SELECT sql" + objects));
      for (String table : Sqlite.column(sql, "SELECT name" + objects + " AND type = 'table'")) {
        String columns = table.equals("tag") ? "*" : "rowid, *";
        lines.add(table + ": " + Scripts.execute(sql, "SELECT " + columns + " FROM " + table));
      }
      return lines;
    });
  }

  @ParameterizedTest
  @MethodSource("archives")
  void aDatabaseCatchesUpWithItsLog(Path archive, @TempDir Path home) throws IOException {
    Frozen.unzip(archive, home);
    Scripts db = new Scripts(home.resolve("state"));
    StateMachineHooks.useRules(db, Rules.CURRENT); // Allows reads without a node.
    assertThat(db.query("SELECT count(*) FROM item")).isEqualTo("300");
    assertThat(content(db)).isNotEqualTo(Files.readAllLines(home.resolve("content.txt")));
    assertReplays(db, home);
  }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("archives")
  void aLostDatabaseIsRebuilt(Path archive, @TempDir Path home) throws IOException {
    Frozen.unzip(archive, home);
    assertReplays(new Scripts(home.resolve("empty")), home);
  }

  private static void assertReplays(Scripts db, Path home) throws IOException {
    try (RaftNode<String, String> node = start(db, home)) {
      assertThat(node.read(() -> content(db)).join())
          .containsExactlyElementsOf(Files.readAllLines(home.resolve("content.txt")));
      assertThat(node.propose("SELECT count(*) FROM pragma_foreign_key_list('line')")
              .join()
              .result())
          .isEqualTo("1");
    }
  }
}
