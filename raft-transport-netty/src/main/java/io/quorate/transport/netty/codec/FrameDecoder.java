// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream into frames.
 *
 * <p>A frame has a prefix of {@value #PREFIX_BYTES} bytes and a body. The body is a protobuf header
 * and an optional payload. All numbers are big-endian and unsigned:
 *
 * <pre>
 *  0        4      5               8                12                 16
 * +--------+------+---------------+----------------+------------------+--------+---------+
 * | length | type | header length | CRC32C of body | CRC32C of 0..11  | header | payload |
 * +--------+------+---------------+----------------+------------------+--------+---------+
 * </pre>
 *
 * <p>The prefix has its own checksum, because a damaged length could be too large. Then the
 * connection would wait for bytes that never arrive. The checksum also detects streams of other
 * protocols.
 *
 * <p>The decoder collects the bytes of a frame in a buffer, which it releases as soon as the frame
 * was handled. The buffer grows with the bytes that arrive. Otherwise 16 bytes could make this
 * server allocate 64 MiB.
 */
public final class FrameDecoder extends ChannelInboundHandlerAdapter {
  public static final int PREFIX_BYTES = 16;

  /** Size of the first buffer for a body. Most bodies fit into it. */
  private static final int FIRST_BUFFER_BYTES = 64 << 10;

  /** Largest ratio of the size of a buffer to the bytes that have arrived. */
  private static final int GROWTH = 4;

  private final byte[] prefix = new byte[PREFIX_BYTES];
  private final ByteBuffer prefixBuffer = ByteBuffer.wrap(prefix);
  private final CRC32C checksum = new CRC32C();
  private int maxFrameBytes;
  private int prefixFilled;
  private @Nullable ByteBuf body;
  private int bodyBytes;
  private long bytesRead;
  private boolean failed;

  /** Creates a decoder for frames of at most this size, including the prefix. */
  public FrameDecoder(int maxFrameBytes) {
    this.maxFrameBytes = maxFrameBytes;
  }

  public void maxFrameBytes(int newMaxFrameBytes) {
    maxFrameBytes = newMaxFrameBytes;
  }

  /** Returns the number of bytes that have arrived, including those of an unfinished frame. */
  public long bytesRead() {
    return bytesRead;
  }

  /** Returns whether the bytes that have arrived end in the middle of a frame. */
  public boolean isInFrame() {
    return prefixFilled > 0;
  }

  /** Returns the size of the buffer for the unfinished frame. */
  public int bufferedBytes() {
    return body == null ? 0 : body.capacity();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object received) throws ProtocolException {
    ByteBuf in = (ByteBuf) received;
    try {
      bytesRead += in.readableBytes();
      // After a frame has made this end close the connection, the bytes behind it are ignored.
      while (!failed && in.isReadable() && ctx.channel().isOpen()) {
        if (read(ctx, in)) {
          complete(ctx);
        }
      }
    } catch (ProtocolException e) {
      failed = true;
      throw e;
    } finally {
      in.release();
    }
  }

  /** Reads some of the input. Returns whether the frame is complete. */
  private boolean read(ChannelHandlerContext ctx, ByteBuf in) throws ProtocolException {
    if (body == null) {
      int count = Math.min(PREFIX_BYTES - prefixFilled, in.readableBytes());
      in.readBytes(prefix, prefixFilled, count);
      prefixFilled += count;
      if (prefixFilled < PREFIX_BYTES) {
        return false;
      }
      bodyBytes = verifiedBodyBytes();
      body = ctx.alloc().heapBuffer(bufferBytes(0, in), bodyBytes);
    } else if (!body.isWritable() || bufferBytes(body.writerIndex(), in) == bodyBytes) {
      // Taking the final size early copies at most a quarter of the body.
      body.capacity(bufferBytes(body.writerIndex(), in));
    }
    body.writeBytes(in, Math.min(body.writableBytes(), in.readableBytes()));
    return body.writerIndex() == bodyBytes;
  }

  private int bufferBytes(int filled, ByteBuf in) {
    long arrived = (long) filled + in.readableBytes();
    return (int) Math.min(bodyBytes, Math.max(FIRST_BUFFER_BYTES, GROWTH * arrived));
  }

  private int verifiedBodyBytes() throws ProtocolException {
    checksum.reset();
    checksum.update(prefix, 0, 12);
    if ((int) checksum.getValue() != prefixBuffer.getInt(12)) {
      throw new ProtocolException("the stream is damaged, or it is of another protocol");
    }
    long announced = Integer.toUnsignedLong(prefixBuffer.getInt(0));
    if (announced > maxFrameBytes - PREFIX_BYTES) {
      throw new ProtocolException(
          "a frame of " + (announced + PREFIX_BYTES) + " B exceeds the limit of " + maxFrameBytes);
    }
    if (headerBytes() > announced) {
      throw new ProtocolException(
          "a header of " + headerBytes() + " B exceeds the body of its frame, " + announced + " B");
    }
    boolean isMessage = FrameType.ofCode(prefix[4]) == FrameType.OLD_MESSAGE;
    int maxHeaderBytes = isMessage ? Frame.MAX_MESSAGE_HEADER_BYTES : Frame.MAX_HEADER_BYTES;
    if (headerBytes() > maxHeaderBytes) {
      throw new ProtocolException(
          "a header of " + headerBytes() + " B exceeds the limit of " + maxHeaderBytes);
    }
    return (int) announced;
  }

  /** Passes the frame on if it has a known type. */
  private void complete(ChannelHandlerContext ctx) throws ProtocolException {
    ByteBuf whole = requireNonNull(body);
    prefixFilled = 0;
    body = null;
    try {
      checksum.reset();
      checksum.update(whole.array(), whole.arrayOffset(), bodyBytes);
      if ((int) checksum.getValue() != prefixBuffer.getInt(8)) {
        throw new ProtocolException("a frame of " + bodyBytes + " B is damaged");
      }
      FrameType type = FrameType.ofCode(prefix[4]);
      if (type != null) {
        ctx.fireChannelRead(
            new Frame(type, whole.array(), whole.arrayOffset(), bodyBytes, headerBytes()));
      }
    } finally {
      whole.release();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (body != null) {
      body.release();
      body = null;
    }
  }

  private int headerBytes() {
    return prefixBuffer.getInt(4) & 0xffffff;
  }
}
