// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Receives the content of a snapshot until the snapshot is published. Only one thread at a time may
 * use a sink.
 *
 * <p>While its log is busy, a server calls {@link #flush} after each small part and may then pause.
 * A sink that writes to a disk should fsync there, so that the log never waits behind a large
 * fsync. A wrapper should pass the call on.
 */
public abstract class SnapshotSink extends OutputStream {
  /** Creates an open sink. */
  protected SnapshotSink() {}

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public abstract void write(byte[] bytes, int offset, int length) throws IOException;

  /**
   * Returns the size of the content so far. If a leader sends the snapshot, this includes the bytes
   * that the store received before it opened this sink.
   */
  public abstract long position();

  /**
   * Makes the content durable, adds the snapshot to the store and closes the sink. After a crash
   * the store has either the complete snapshot or none.
   *
   * @throws IOException if publishing fails, or if the content does not have the size and the
   *     checksum that the leader announced. The store discards such content.
   */
  public abstract StoredSnapshot publish() throws IOException;

  /** Deletes the unpublished content and closes the sink. */
  public abstract void discard() throws IOException;

  /**
   * Closes the sink. If the snapshot is not published, the store deletes its content. However, the
   * store keeps the content that a leader has sent, so that {@link SnapshotStore#receive} can
   * continue.
   */
  @Override
  public abstract void close() throws IOException;
}
