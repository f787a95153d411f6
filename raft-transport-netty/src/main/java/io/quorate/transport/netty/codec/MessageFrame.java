// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.quorate.message.Message;
import io.quorate.message.types.MessageDecoder;
import io.quorate.message.types.MessageEncoder;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The payload of a frame with messages. Each one has its size (4) and the bytes of
 * {@link MessageEncoder#write}. Small messages share a frame, because its prefix and its checksums
 * would cost more than their content. Not safe for use by several threads.
 */
public final class MessageFrame implements FrameEncoder.Payload {
  /**
   * Number of invalid messages after which a frame is given up, because each costs an exception.
   */
  private static final int MAX_INVALID = 16;

  private final List<Message> messages = new ArrayList<>();
  private long size;

  /** Returns the size of a message in a frame. */
  public static long sizeOf(Message message) {
    WireWriter.Counter counter = new WireWriter.Counter();
    MessageEncoder.write(message, counter);
    return Integer.BYTES + counter.size();
  }

  /** Adds a message, for which {@link #sizeOf} has returned this size. */
  public MessageFrame add(Message message, long bytes) {
    messages.add(message);
    size += bytes;
    return this;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public void writeTo(ByteBuffer target) {
    WireWriter out = new WireWriter(target);
    for (Message message : messages) {
      int start = target.position();
      MessageEncoder.write(message, out.putInt(0));
      target.putInt(start, target.position() - start - Integer.BYTES);
    }
  }

  /**
   * Reads the messages of a frame, in order. An invalid message costs no other one, unless its size
   * is wrong or many are invalid.
   *
   * @param from server at the other end of the connection
   * @param to this server
   */
  public static void read(
      Frame frame,
      NodeId from,
      NodeId to,
      Consumer<Message> onMessage,
      Consumer<ProtocolException> onInvalid) {
    ByteBuffer in = frame.payloadBuffer();
    // Millions of tiny messages would need far more memory than their frame.
    boolean mayShare = in.remaining() <= Batch.MAX_BYTES;
    int invalid = 0;
    while (in.hasRemaining() && invalid < MAX_INVALID) {
      int bytes = in.remaining() < Integer.BYTES ? -1 : in.getInt();
      if (bytes < 0 || bytes > in.remaining() || (!mayShare && bytes < in.remaining())) {
        onInvalid.accept(new ProtocolException("a message has an impossible size"));
        return;
      }
      Bytes encoded = Bytes.wrap(in.array(), in.arrayOffset() + in.position(), bytes);
      in.position(in.position() + bytes);
      Message message;
      try {
        message = MessageDecoder.read(encoded, from, to);
      } catch (IllegalArgumentException e) {
        onInvalid.accept(new ProtocolException("invalid message: " + e.getMessage(), e));
        invalid++;
        continue;
      }
      onMessage.accept(message);
    }
  }
}
