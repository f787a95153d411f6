// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.text.Failures;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The stream to which a state machine writes its snapshot. The state machine may close it, as
 * try-with-resources and compressing streams do. It cannot write after {@link #end} or while the
 * node is being closed.
 *
 * <p>The state machine may not notice that a write failed. For example, a
 * {@link java.io.PrintStream} hides exceptions. Then the snapshot would lack a part of the state.
 * So {@link #end} fails after a failed write.
 */
public final class SnapshotOutput extends OutputStream {
  private final OutputStream out;
  private final BooleanSupplier isClosing;
  private boolean ended;
  private @Nullable IOException failure;

  public SnapshotOutput(OutputStream out, BooleanSupplier isClosing) {
    this.out = out;
    this.isClosing = isClosing;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    requireOpen();
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  @Override
  public void flush() throws IOException {
    requireOpen();
    try {
      out.flush();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Leaves the underlying stream open, because the library must publish the snapshot. */
  @Override
  public void close() throws IOException {
    if (!ended) {
      flush();
    }
  }

  /**
   * Ends the snapshot. Called after the state machine has written it.
   *
   * @throws IOException if a part of the snapshot could not be written
   */
  public void end() throws IOException {
    requireComplete();
    // The state machine may have interrupted this thread. The store could not use its files then.
    Thread.interrupted();
    out.flush();
    ended = true;
  }

  private IOException failed(IOException e) {
    failure = e;
    return e;
  }

  private void requireComplete() throws IOException {
    if (failure != null) {
      throw new IOException(
          "a part of the snapshot could not be written: " + Failures.describe(failure), failure);
    }
  }

  private void requireOpen() throws IOException {
    if (ended) {
      throw new IOException("the snapshot is complete: writeTo has returned");
    }
    requireComplete();
    if (isClosing.getAsBoolean()) {
      throw failed(new IOException("the node is being closed"));
    }
  }
}
