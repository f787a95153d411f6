// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Commands that defer their foreign keys, with a store and its manager that reference each other.
 */
class DeferredKeysTest extends WithDatabase {
  private static final String DEFER = "PRAGMA defer_foreign_keys = ON";
  private static final String VIOLATED = "SQLITE_CONSTRAINT_FOREIGNKEY";

  @BeforeEach
  void createCycle() {
    assertThat(db.run(
            "CREATE TABLE store (id INTEGER PRIMARY KEY, manager NOT NULL REFERENCES staff)",
            "CREATE TABLE staff (id INTEGER PRIMARY KEY, store NOT NULL REFERENCES store ON DELETE RESTRICT)",
            DEFER,
            "INSERT INTO store VALUES (1, 7)",
            "INSERT INTO staff VALUES (7, 1)"))
        .isEmpty();
  }

  private String rebuildStore(String rows) {
    return db.run(
        DEFER,
        "CREATE TABLE copy (id INTEGER PRIMARY KEY, manager NOT NULL REFERENCES staff, city DEFAULT 'Oslo')",
        "INSERT INTO copy (id, manager) SELECT * FROM store WHERE " + rows,
        "DROP TABLE store",
        "ALTER TABLE copy RENAME TO store");
  }

  @Test
  void aTableInACycleIsRebuiltAlone() throws Exception {
    assertThat(rebuildStore("1")).isEmpty();
    db.commit();
    restart();
    assertThat(db.query("SELECT * FROM store JOIN staff")).isEqualTo("1|7|Oslo|7|1");
    assertThat(db.run("DELETE FROM staff")).isEqualTo(VIOLATED);
  }

  @Test
  void aRebuildThatLosesAParentIsUndone() throws Exception {
    assertThatThrownBy(() -> rebuildStore("0")).hasMessageContaining(VIOLATED);
    db.commit();
    assertThat(db.query("SELECT * FROM store")).isEqualTo("1|7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SELECT 1", "PRAGMA defer_foreign_keys = OFF", "PRAGMA main.defer_foreign_keys(0)"
      })
  void aLateViolationUndoesOnlyItsCommand(String last) throws Exception {
    long digest = db.digest();
    assertThat(db.run(DEFER, "INSERT INTO staff VALUES (8, 2)", last)).isEqualTo(VIOLATED);
    assertThat(db.digest()).isEqualTo(digest);
    db.run("INSERT INTO staff VALUES (9, 1)");
    db.commit();
    assertThat(db.query("SELECT id FROM staff")).isEqualTo("7;9");
  }

  @Test
  void theSettingEndsWithItsCommandAndPreparingItHasNoEffect() {
    db.run(DEFER);
    assertFails("FOREIGN KEY", sql -> {
      sql.prepareStatement(DEFER);
      try {
        return Scripts.execute(sql, "INSERT INTO staff VALUES (8, 2)");
      } catch (SQLException e) {
        throw new IllegalStateException(e.getMessage());
      }
    });
  }

  @Test
  void aDropThatWouldCascadeStaysRefused() {
    assertRefused(DEFER + "; DROP TABLE parent");
    assertRefused("DROP TABLE store");
  }

  @Test
  void foreignKeysMayBeSwitchedOnAndAskedFor() throws Exception {
    SqliteStateMachine.Read<Integer> ask = sql -> {
      sql.createStatement().execute("PRAGMA foreign_keys = ON");
      return sql.createStatement().executeQuery("PRAGMA foreign_keys").getInt(1);
    };
    assertThat(db.call(ask)).isEqualTo("1");
    assertThat(db.read(ask)).isEqualTo(1);
  }
}
