// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.ForwardingMessage;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ServerMessage;
import io.quorate.message.types.SnapshotChunk;

/** How a message counts in the limits of a link. Any thread may ask. */
final class MessageSizes {
  private static final int MAX_SMALL_BYTES = 1_024;

  private MessageSizes() {}

  /** Returns whether a message shares the limits of entries, and not those of heartbeats. */
  static boolean isBulky(Message message) {
    if (message instanceof AppendEntries append) {
      return !append.entries().isEmpty();
    }
    return (message instanceof ForwardingMessage && !(message instanceof ProposeResponse))
        || contentBytes(message) > (message instanceof ServerMessage ? MAX_SMALL_BYTES : 0);
  }

  /** Returns the approximate number of bytes of memory that a message uses while it waits. */
  static long weight(Message message) {
    return 128 + contentBytes(message);
  }

  private static long contentBytes(Message message) {
    return message instanceof SnapshotChunk chunk ? chunk.bytes().size() : message.weight();
  }
}
