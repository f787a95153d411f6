// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/** A replicated SQLite database; start at {@code io.quorate.sqlite.SqliteStateMachine}. */
@NullMarked
module io.quorate.sqlite {
  requires transitive io.quorate;
  requires transitive java.sql;
  requires org.xerial.sqlitejdbc;

  exports io.quorate.sqlite;
}
