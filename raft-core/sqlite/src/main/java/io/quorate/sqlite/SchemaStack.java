// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.sqlite.ErrorLatch.Step;
import io.quorate.sqlite.GuardedConnection.Call;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stack on which a connection loads or frees its schema. SQLite then recurses over each stored
 * definition, although no statement uses it. All connections of a database share this object.
 */
final class SchemaStack {
  /** Loading takes much less for each level of {@link Nesting} than compiling does. */
  private static final long BYTES_OF_LEVEL = 256;

  /** The levels that fit into the JVM's default stack, and into that of a state machine. */
  private static final long LEVELS_OF_ANY_THREAD = 2000;

  private static final long LEVELS_OF_COMMANDS = 20_000;

  /** The deepest definition so far, also one that is undone or dropped. Only commands raise it. */
  private volatile long levels;

  void note(SqlStatement definition) {
    levels = Math.max(levels, definition.levels());
  }

  /** Returns the further stack that each statement of a command needs, which is usually 0. */
  long bytesOfCommands() {
    return levels > LEVELS_OF_COMMANDS ? levels * BYTES_OF_LEVEL : 0;
  }

  /**
   * Begins a read transaction, and returns the version of its schema. The pragma fixes the schema
   * that it sees, but does not load it.
   */
  List<String> beginRead(Connection db) throws SQLException {
    db.setAutoCommit(false);
    List<String> version = Sqlite.column(db, "PRAGMA schema_version");
    runOnAnyThread(() -> Sqlite.beginRead(db));
    return version;
  }

  void runOnAnyThread(Step task) throws SQLException {
    runAbove(LEVELS_OF_ANY_THREAD, task);
  }

  void runInCommand(Step task) throws SQLException {
    runAbove(LEVELS_OF_COMMANDS, task);
  }

  private void runAbove(long usualLevels, Step task) throws SQLException {
    if (levels <= usualLevels) {
      task.run();
    } else {
      runOnUnknownSchema(() -> {
        task.run();
        return null;
      });
    }
  }

  /** Runs a call on a new thread with room for any schema. It occupies only what it uses. */
  static @Nullable Object runOnUnknownSchema(Call call) throws SQLException {
    long bytes = DeepStack.MAX_LEVELS * BYTES_OF_LEVEL;
    return DeepStack.await(call, task -> DeepStack.newThread(task, bytes).start());
  }
}
