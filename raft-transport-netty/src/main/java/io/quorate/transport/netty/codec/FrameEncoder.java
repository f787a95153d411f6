// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static io.quorate.transport.netty.codec.FrameDecoder.PREFIX_BYTES;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Writes frames in the format of {@link FrameDecoder}. The payload is copied once. Not safe for use
 * by several threads.
 */
public final class FrameEncoder {
  private static final int MAX_HEADER_BYTES = 0xffffff;

  private final CRC32C checksum = new CRC32C();

  /** The bytes behind a header. */
  public interface Payload {
    /** An empty payload. */
    Payload NONE = new Payload() {
      @Override
      public long size() {
        return 0;
      }

      @Override
      public void writeTo(ByteBuffer target) {}
    };

    long size();

    void writeTo(ByteBuffer target);
  }

  /** Returns the size of a frame with this header and payload. */
  public static long size(MessageLite header, Payload payload) {
    return PREFIX_BYTES + header.getSerializedSize() + payload.size();
  }

  /** Returns a direct buffer with one frame. */
  public ByteBuf encode(
      ByteBufAllocator allocator, FrameType type, MessageLite header, Payload payload) {
    int size = Math.toIntExact(size(header, payload));
    ByteBuf frame = allocator.directBuffer(size, size);
    try {
      return append(frame, type, header, payload);
    } catch (Throwable e) {
      frame.release();
      throw e;
    }
  }

  /** Adds a frame to a buffer that has room for it, and returns the buffer. */
  public ByteBuf append(ByteBuf target, FrameType type, MessageLite header, Payload payload) {
    int headerBytes = header.getSerializedSize();
    int size = Math.toIntExact(size(header, payload));
    if (headerBytes > MAX_HEADER_BYTES) {
      throw new IllegalArgumentException("a header of " + headerBytes + " B is too large");
    }
    ByteBuffer buffer = target.internalNioBuffer(target.writerIndex(), size);
    int start = buffer.position();
    buffer.position(start + PREFIX_BYTES);
    if (headerBytes > 0) {
      write(header, buffer);
    }
    payload.writeTo(buffer);

    int bodyChecksum = checksum(buffer, start + PREFIX_BYTES, start + size);
    buffer.putInt(start, size - PREFIX_BYTES);
    buffer.putInt(start + 4, type.code() << 24 | headerBytes);
    buffer.putInt(start + 8, bodyChecksum);
    buffer.putInt(start + 12, checksum(buffer, start, start + 12));
    return target.writerIndex(target.writerIndex() + size);
  }

  private static void write(MessageLite header, ByteBuffer target) {
    try {
      CodedOutputStream output = CodedOutputStream.newInstance(target);
      header.writeTo(output);
      output.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("a header is larger than it had reported", e);
    }
  }

  private int checksum(ByteBuffer buffer, int from, int to) {
    int limit = buffer.limit();
    buffer.limit(to).position(from);
    checksum.reset();
    checksum.update(buffer);
    buffer.limit(limit);
    return (int) checksum.getValue();
  }
}
