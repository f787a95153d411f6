// SPDX-License-Identifier: Apache-2.0
package io.quorate.message;

import io.quorate.message.types.MessageEncoder;
import io.quorate.message.types.Preview10;
import io.quorate.model.Bytes;

/**
 * Converts messages to bytes and back, so that a {@link io.quorate.spi.Transport} need not know
 * their types:
 *
 * <pre>{@code
 * channelTo(message.to()).send(MessageCodec.encode(message).toByteArray());
 * ...
 * receiver.receive(MessageCodec.decode(Bytes.wrap(received)));
 * }</pre>
 *
 * <p>The bytes also suit members of the last and the next release, except for a few messages before
 * a server has heard such a member. They contain neither their own size nor a checksum, and they do
 * not prove who has sent them. So the transport must frame them, limit their size, protect them
 * from damage, and compare {@link Message#from} with the server at the other end.
 *
 * <p>Any thread may call these methods.
 */
public final class MessageCodec {
  private MessageCodec() {}

  /** Returns the bytes of a message that a server has given to its transport. */
  public static Bytes encode(Message message) {
    return message instanceof Preview10.Old
        ? Preview10.encode(message)
        : MessageEncoder.encode(message);
  }

  /**
   * Returns the message in these bytes, and keeps no reference to them. The time and the memory
   * that this takes are proportional to the number of bytes, whatever they contain.
   *
   * @throws IllegalArgumentException if the bytes are not exactly one valid message. The transport
   *     should log the reason and drop the bytes.
   */
  public static Message decode(Bytes bytes) {
    return Preview10.decode(bytes);
  }
}
