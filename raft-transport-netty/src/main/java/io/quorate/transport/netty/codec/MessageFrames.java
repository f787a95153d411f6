// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.quorate.message.AdminRequest;
import io.quorate.message.AdminResponse;
import io.quorate.message.AppendEntries;
import io.quorate.message.CopiedEntries;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.Message;
import io.quorate.message.Propose;
import io.quorate.message.SnapshotChunk;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Converts Raft messages to frames and back. A frame has a header and a payload. The payload holds
 * the entries or a part of a snapshot, which are copied once and never parsed.
 */
public final class MessageFrames {
  private static final int MAX_SMALL_EXTENSION_BYTES = 1_024;

  private MessageFrames() {}

  /** Returns whether the message has entries, commands or a part of a snapshot. */
  public static boolean hasPayload(Message message) {
    return message instanceof Propose || isBulky(message, payload(message));
  }

  /** Returns whether a message shares the limits of entries, and not those of heartbeats. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isBulky(Message message, FrameEncoder.Payload payload) {
    return message instanceof ExtensionMessage
        ? payload.size() > MAX_SMALL_EXTENSION_BYTES
        : payload != FrameEncoder.Payload.NONE;
  }

  /** Returns the payload of a message. */
  public static FrameEncoder.Payload payload(Message message) {
    if (message instanceof AppendEntries append && !append.entries().isEmpty()) {
      return new EntriesPayload(append.entries());
    }
    if (message instanceof CopiedEntries copied && !copied.entries().isEmpty()) {
      return new EntriesPayload(copied.entries());
    }
    if (message instanceof Propose propose) {
      return EntriesPayload.ofCommands(propose.kind(), propose.commands());
    }
    if (message instanceof AdminRequest request) {
      return new BytesPayload(request.operation().toBytes());
    }
    if (message instanceof AdminResponse response) {
      return new BytesPayload(response.outcome().toBytes());
    }
    if (message instanceof ExtensionMessage extension) {
      return new BytesPayload(extension.content());
    }
    return message instanceof SnapshotChunk chunk && !chunk.bytes().isEmpty()
        ? new BytesPayload(chunk.bytes())
        : FrameEncoder.Payload.NONE;
  }

  /** Returns the approximate number of bytes of memory that a message uses while it waits. */
  public static long weight(Message message) {
    long chunk = message instanceof SnapshotChunk part ? part.bytes().size() : 0;
    return 128 + message.weight() + chunk;
  }

  /**
   * Returns the message in a frame, or null if only a later version knows its type.
   *
   * @param from server at the other end of the connection
   * @param to this server
   * @throws ProtocolException if the message is invalid
   */
  public static @Nullable Message decode(Frame frame, NodeId from, NodeId to)
      throws ProtocolException {
    try {
      return HeaderReader.read(frame, from, to);
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("invalid message: " + e.getMessage(), e);
    }
  }
}
