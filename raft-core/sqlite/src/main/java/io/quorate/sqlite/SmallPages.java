// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Pages of half SQLite's default size, for imported databases. Each changed row puts a whole page
 * into the WAL, and those bytes limit the rate of commands.
 *
 * <p>An empty database keeps the default, because a command can read the numbers of pages in
 * {@code sqlite_schema}, and must get the same ones as on a server of an earlier release.
 */
final class SmallPages {
  private static final SafeLogger LOG = SafeLogger.of(SqliteStateMachine.class);

  private SmallPages() {}

  /** Rewrites a closed file that has the default size, unless a rowid would change. */
  static void convert(Path file) throws SQLException, IOException {
    Path small = file.resolveSibling("small.db");
    try {
      if (writeCopy(file, small)) {
        Files.move(small, file, StandardCopyOption.REPLACE_EXISTING);
      }
    } finally {
      Files.deleteIfExists(small);
    }
  }

  private static boolean writeCopy(Path file, Path small) throws SQLException {
    try (Connection db = Sqlite.open(file)) {
      if (!Sqlite.column(db, "PRAGMA page_size").contains("4096")) {
        return false;
      }
      Sqlite.execute(db, "PRAGMA page_size = 2048");
      try (PreparedStatement vacuum = db.prepareStatement("VACUUM INTO ?")) {
        vacuum.setString(1, small.toUri().toString());
        vacuum.executeUpdate();
      } catch (SQLException e) {
        LOG.info("the imported database keeps the size of its pages: {}", e.getMessage());
        return false;
      }
      try (Connection copy = Sqlite.open(small)) {
        return rowidRanges(copy).equals(rowidRanges(db));
      }
    }
  }

  /** A VACUUM may number the rows of a table from 1 on, which shows in the range. */
  private static List<String> rowidRanges(Connection db) throws SQLException {
    List<String> ranges = new ArrayList<>();
    for (String name : Sqlite.column(db, Table.NAMES + " ORDER BY name")) {
      Table table = Table.read(db, name);
      for (String end : table.hasRowid() ? List.of("min", "max") : List.<String>of()) {
        ranges.addAll(Sqlite.column(
            db, "SELECT " + end + "(" + table.key().get(0) + ") FROM " + table.asNew()));
      }
    }
    return ranges;
  }
}
