// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A complete and undamaged frame with a header and a payload.
 *
 * <p>The bytes are valid only while the frame is being handled. Then the next frame uses the array.
 */
public final class Frame {
  /**
   * Size of the largest frame. Every server accepts it, whatever its settings are. Otherwise a
   * leader with a higher limit than its followers could append a command that no follower receives.
   * Then nothing after that command would be committed. Another size needs another protocol
   * version.
   */
  public static final int MAX_BYTES = 64 << 20;

  /** Size of the largest frame in a handshake. Strangers must not use much memory. */
  public static final int MAX_HANDSHAKE_BYTES = 4096;

  /** Size of the largest header without a configuration. */
  public static final int MAX_HEADER_BYTES = 64 << 10;

  /** Size of the largest header with the largest possible configuration. */
  static final int MAX_MESSAGE_HEADER_BYTES = 2 << 20;

  private final FrameType type;
  private final byte[] array;
  private final int offset;
  private final int size;
  private final int headerBytes;

  /** Creates a frame from a part of an array, which begins with the header. */
  public Frame(FrameType type, byte[] array, int offset, int size, int headerBytes) {
    this.type = type;
    this.array = array;
    this.offset = offset;
    this.size = size;
    this.headerBytes = headerBytes;
  }

  public FrameType type() {
    return type;
  }

  public int headerBytes() {
    return headerBytes;
  }

  /**
   * Returns the header, without the fields that only a later version knows. Such fields could use
   * much more memory than their size in the frame.
   */
  public <H extends Message> H header(Parser<H> parser) throws ProtocolException {
    try {
      return DiscardUnknownFieldsParser.wrap(parser).parseFrom(array, offset, headerBytes);
    } catch (InvalidProtocolBufferException | StackOverflowError e) {
      // Early releases of protobuf-java 3.25 and 4.x do not limit the nesting of unknown groups.
      throw new ProtocolException("invalid header of a " + type, e);
    }
  }

  /** Returns a copy of the payload. */
  public Bytes payload() {
    return Bytes.wrap(Arrays.copyOfRange(array, offset + headerBytes, offset + size));
  }

  /** Returns the payload for reading in steps, without copying it. */
  public ByteBuffer payloadBuffer() {
    return ByteBuffer.wrap(array, offset + headerBytes, size - headerBytes);
  }

  @Override
  public String toString() {
    return type + " of " + size + " B";
  }
}
