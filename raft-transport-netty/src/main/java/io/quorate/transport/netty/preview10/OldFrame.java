// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.preview10;

import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.Propose;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameEncoder;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.proto.MessageHeader;
import java.util.function.Consumer;

/**
 * Converts a message to a frame of preview 10, which has a protobuf header and a payload, and back.
 * Its frames with several messages are only read, because it needs none.
 */
public record OldFrame(MessageHeader header, FrameEncoder.Payload payload) {
  /** Returns the content of a frame of the type {@code OLD_MESSAGE}. */
  public static OldFrame of(Message message) {
    Message folded = Preview10.fold(message);
    Preview10.Extension extension = Preview10.Extension.of(folded);
    return new OldFrame(
        HeaderWriter.write(folded, extension),
        extension == null ? payload(folded) : new BytesPayload(extension.content()));
  }

  private static FrameEncoder.Payload payload(Message message) {
    if (message instanceof AppendEntries append) {
      return new EntriesPayload(append.entries());
    } else if (message instanceof CopiedEntries copied) {
      return new EntriesPayload(copied.entries());
    } else if (message instanceof Propose propose) {
      return EntriesPayload.ofCommands(propose.kind(), propose.commands());
    } else if (message instanceof AdminRequest request) {
      return new BytesPayload(request.operation().toBytes());
    } else if (message instanceof AdminResponse response) {
      return new BytesPayload(response.outcome().toBytes());
    }
    return message instanceof SnapshotChunk chunk
        ? new BytesPayload(chunk.bytes())
        : FrameEncoder.Payload.NONE;
  }

  /** Reads a frame of either old type, as {@code MessageFrame} reads its own. */
  public static void read(
      Frame frame,
      NodeId from,
      NodeId to,
      Consumer<Message> onMessage,
      Consumer<ProtocolException> onInvalid) {
    if (frame.type() == FrameType.OLD_MESSAGES) {
      MergedMessages.read(frame, from, to, onMessage, onInvalid);
      return;
    }
    try {
      Message message = HeaderReader.read(frame, from, to);
      if (message != null) {
        onMessage.accept(Preview10.unfold(message));
      }
    } catch (IllegalArgumentException e) {
      onInvalid.accept(new ProtocolException("invalid message: " + e.getMessage(), e));
    } catch (ProtocolException e) {
      onInvalid.accept(e);
    }
  }
}
