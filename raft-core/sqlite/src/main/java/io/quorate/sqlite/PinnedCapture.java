// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.StateDirectory;
import io.quorate.StateMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;

/** A read transaction that becomes a snapshot. The WAL grows for as long as it is open. */
final class PinnedCapture implements StateMachine.Capture {
  private final StateDirectory files;
  private final ReadGate gate;
  private final SchemaStack stack;
  private final SQLiteConnection pinned;

  PinnedCapture(StateDirectory files, Path file, ReadGate gate, SchemaStack stack)
      throws SQLException {
    this.files = files;
    this.gate = gate;
    this.stack = stack;
    pinned = Sqlite.openReadOnly(file);
    try {
      stack.beginRead(pinned);
    } catch (SQLException e) {
      Sqlite.closeAfter(e, pinned);
      throw e;
    }
    gate.pin(this);
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    try (StateMachine.Capture copy = copy()) {
      close();
      copy.writeTo(out);
    }
  }

  private StateMachine.Capture copy() throws IOException {
    try {
      return files.capture(target -> Sqlite.copy(pinned, target));
    } catch (IllegalStateException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stack.runOnAnyThread(pinned::close);
    } catch (SQLException e) {
      throw new IOException(e);
    } finally {
      gate.unpin(this);
    }
  }
}
