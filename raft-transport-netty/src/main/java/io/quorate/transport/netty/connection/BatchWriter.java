// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.FrameType;
import org.jspecify.annotations.Nullable;

/** Collects items, and writes them in as few frames as possible. Confined to the event loop. */
public final class BatchWriter {
  private final Connection connection;
  private final FrameType type;
  private @Nullable Batch open;

  public BatchWriter(Connection connection, FrameType type) {
    this.connection = connection;
    this.type = type;
  }

  /**
   * Adds an item that a batch {@linkplain Batch#canHold can hold}.
   *
   * @return whether a full batch was written
   */
  public boolean add(Batch.Item item) {
    Batch full = open;
    if (full != null && full.add(item)) {
      return false;
    }
    // A write can call back into this object, so the state changes first.
    open = new Batch();
    open.add(item);
    write(full);
    return full != null;
  }

  /** Writes the collected items. The next flush of the connection sends them. */
  public void write() {
    Batch last = open;
    open = null;
    write(last);
  }

  private void write(@Nullable Batch batch) {
    if (batch != null) {
      connection.write(type, Batch.HEADER, batch);
    }
  }
}
