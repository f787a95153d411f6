// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.text.Failures;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The stream from which a state machine restores its state. The state machine may close it and need
 * not read it to the end. The library reads the rest, because the content is verified only at its
 * end.
 *
 * <p>The state machine may not notice that a read failed. For example, a {@link java.util.Scanner}
 * treats a failure as the end of the stream. Then the state would lack a part of the snapshot. So
 * {@link #finish} fails after a failed read.
 */
public final class SnapshotInput extends InputStream {
  private final InputStream in;
  private boolean closed;
  private @Nullable IOException failure;

  public SnapshotInput(InputStream in) {
    this.in = in;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    requireOpen();
    try {
      return in.read(bytes, offset, length);
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  @Override
  public int available() throws IOException {
    requireOpen();
    return in.available();
  }

  @Override
  public void close() {
    closed = true;
  }

  /**
   * Reads the rest of the stream, which verifies the snapshot.
   *
   * @throws IOException if the snapshot is damaged, or if a part of it could not be read
   */
  public void finish() throws IOException {
    closed = true;
    if (failure != null) {
      throw new IOException(
          "a part of the snapshot could not be read: " + Failures.describe(failure), failure);
    }
    // The state machine may have interrupted this thread. No file could be read then.
    boolean interrupted = Thread.interrupted();
    in.transferTo(OutputStream.nullOutputStream());
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void requireOpen() throws IOException {
    if (closed) {
      throw new IOException("the stream is closed");
    }
  }
}
