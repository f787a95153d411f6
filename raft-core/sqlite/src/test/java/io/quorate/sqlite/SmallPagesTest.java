// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmallPagesTest extends WithDatabase {
  @Test
  void anEmptyDatabaseKeepsTheDefault() {
    assertThat(db.<List<String>>read(sql -> Sqlite.column(sql, "PRAGMA page_size")))
        .containsExactly("4096");
  }

  @ParameterizedTest
  @CsvSource({"4096, DELETE, 2048", "4096, WAL, 2048", "16384, DELETE, 16384"})
  void onlyTheDefaultSizeIsChangedAndNothingElse(int before, String journal, String after)
      throws Exception {
    Path file = home.resolve("a ?b=%20#/old.db");
    try (Connection old = Sqlite.open(file)) {
      Sqlite.execute(old, """
          PRAGMA page_size = %d; PRAGMA journal_mode = %s; PRAGMA user_version = 7;
          CREATE TABLE gaps (a, b AS (a + 1)); INSERT INTO gaps (rowid, a) VALUES (5, 1), (9, 2);
          CREATE TABLE ids (id INTEGER PRIMARY KEY AUTOINCREMENT); INSERT INTO ids VALUES (40);
          DELETE FROM ids; CREATE TABLE keyed (k PRIMARY KEY) WITHOUT ROWID""".formatted(before, journal));
    }
    SmallPages.convert(file);
    try (Connection small = Sqlite.open(file)) {
      assertThat(Sqlite.column(small, "PRAGMA page_size")).containsExactly(after);
      assertThat(Sqlite.column(small, "PRAGMA user_version")).containsExactly("7");
      assertThat(Scripts.execute(small, "SELECT rowid, * FROM gaps\nSELECT * FROM sqlite_sequence"))
          .isEqualTo("5|1|2;9|2|3;ids|40");
    }
    assertThat(file.getParent()).isDirectoryNotContaining("glob:**/small.db*");
  }
}
