// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.Entry;
import io.quorate.Recovery;
import io.quorate.StateDirectory;
import io.quorate.StateMachine;
import io.quorate.backup.Backup;
import io.quorate.model.GroupId;
import io.quorate.spi.StorageDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.sqlite.SQLiteConnection;

/** A checked copy of an existing database, as the source of {@link Recovery#importState}. */
record DatabaseImport(Path database, StateDirectory scratch) implements StateMachine<Void, Void> {
  static Backup run(Path database, Path backup, GroupId group) throws IOException {
    if (!Files.isRegularFile(database)) {
      throw new NoSuchFileException(database.toString());
    }
    Path directory = backup.resolveSibling(backup.getFileName() + ".copy.part");
    StateDirectory scratch = StateDirectory.open(directory);
    Closeable cleanUp = () -> {
      Files.delete(scratch.current());
      Files.deleteIfExists(directory.resolve(StorageDirectory.LOCK_FILE));
      Files.delete(directory);
    };
    try (cleanUp;
        scratch) {
      return Recovery.importState(
          new DatabaseImport(database, scratch), backup, group, bytes -> {});
    } catch (IllegalStateException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IOException(database + " cannot be imported: " + cause.getMessage(), cause);
    }
  }

  @Override
  public Void apply(Entry<Void> entry) {
    throw new UnsupportedOperationException("an import applies no commands");
  }

  @Override
  public Capture snapshot() {
    return scratch.capture(target -> SchemaStack.runOnUnknownSchema(() -> {
      try {
        copyTo(target);
        return null;
      } catch (IOException e) {
        throw new UncheckedIOException(e.getMessage(), e);
      }
    }));
  }

  private void copyTo(Path target) throws SQLException, IOException {
    try (SQLiteConnection source = Sqlite.openReadOnly(database)) {
      Sqlite.beginRead(source);
      checkSchema(source);
      try (SQLiteConnection copy = Sqlite.open(Sqlite.copy(source, target))) {
        try (var stack = DeepStack.ofReads(copy, () -> new SchemaNesting(copy))) {
          stack.runOnTables(() -> {
            checkRows(copy);
            return null;
          });
        }
        new IndexedNow(database).warn(copy);
        Sqlite.execute(copy, "DROP TABLE IF EXISTS quorate_state");
        StateRow.create(copy);
      }
    }
    SmallPages.convert(target.resolve(Sqlite.FILE));
  }

  private static void checkSchema(Connection db) throws SQLException {
    if (StateRow.existsIn(db)) {
      StateRow.read(db); // This refuses the file of a later release.
    }
    List<String> problems = new ArrayList<>();
    try (Statement query = db.createStatement();
        ResultSet objects = query.executeQuery(
            "SELECT type || ' ' || name, sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' AND name <> 'quorate_state'")) {
      while (objects.next()) {
        try {
          SqlRules.COMMAND.checkScript(objects.getString(2));
        } catch (Refusal e) {
          problems.add("in the " + objects.getString(1) + ", " + e.getMessage());
        }
      }
    }
    requireNone(problems);
  }

  private static void checkRows(Connection db) throws SQLException {
    requireNone(Sqlite.column(
        db, "SELECT * FROM pragma_integrity_check WHERE integrity_check <> 'ok' LIMIT 10"));
    requireNone(Sqlite.column(db, ForeignKeys.VIOLATIONS));
    Schema.checkSequences(db);
    for (String name : Sqlite.column(db, Table.NAMES)) {
      Table table = Table.read(db, name);
      if (Sqlite.exists(db, table.asNew() + " WHERE " + table.hasLargestRowid())) {
        throw Refusal.ofLargestRowid(" in " + name);
      }
    }
  }

  private static void requireNone(List<String> problems) throws SQLException {
    if (!problems.isEmpty()) {
      throw new SQLException(String.join("; ", problems));
    }
  }
}
