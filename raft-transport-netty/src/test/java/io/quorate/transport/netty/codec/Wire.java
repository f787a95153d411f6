// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.message.Message;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.preview10.OldFrame;
import io.quorate.transport.netty.proto.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Frames as bytes, for tests that read or change them. */
public final class Wire {
  public static final int MAX_FRAME_BYTES = Frame.MAX_BYTES;

  private Wire() {}

  /**
   * Loads the descriptors of the headers. Protobuf does that once, with several megabytes, which a
   * fuzz test would blame on the input that happens to need them first.
   */
  public static void loadProtobuf() {
    var _ = Hello.getDescriptor();
  }

  public static byte[] encode(FrameType type, MessageLite header, FrameEncoder.Payload payload) {
    ByteBuf frame =
        new FrameEncoder().encode(PooledByteBufAllocator.DEFAULT, type, header, payload);
    try {
      return ByteBufUtil.getBytes(frame);
    } finally {
      frame.release();
    }
  }

  public static byte[] encode(FrameType type, MessageLite header) {
    return encode(type, header, FrameEncoder.Payload.NONE);
  }

  public static byte[] encode(Message message) {
    return encode(List.of(message));
  }

  public static byte[] encode(List<Message> messages) {
    MessageFrame frame = new MessageFrame();
    messages.forEach(message -> frame.add(message, MessageFrame.sizeOf(message)));
    return encode(FrameType.MESSAGES, Batch.HEADER, frame);
  }

  /** Returns the frame for a member of preview 10. */
  public static byte[] encodeOld(Message message) {
    OldFrame old = OldFrame.of(message);
    return encode(FrameType.OLD_MESSAGE, old.header(), old.payload());
  }

  /** Returns the messages in a frame of either release, or throws for the first invalid one. */
  public static List<Message> messages(Frame frame, NodeId from, NodeId to)
      throws ProtocolException {
    List<Message> messages = new ArrayList<>();
    List<ProtocolException> failures = new ArrayList<>();
    if (frame.type() == FrameType.MESSAGES) {
      MessageFrame.read(frame, from, to, messages::add, failures::add);
    } else {
      OldFrame.read(frame, from, to, messages::add, failures::add);
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
    return messages;
  }

  /** Corrects the checksums of a frame after a change. */
  public static void seal(byte[] frame) {
    CRC32C checksum = new CRC32C();
    checksum.update(frame, FrameDecoder.PREFIX_BYTES, frame.length - FrameDecoder.PREFIX_BYTES);
    putInt(frame, 8, (int) checksum.getValue());
    checksum.reset();
    checksum.update(frame, 0, 12);
    putInt(frame, 12, (int) checksum.getValue());
  }

  /** Changes bytes of the body, and corrects the checksums. */
  public static void damage(byte[] frame, int... noise) {
    int body = frame.length - FrameDecoder.PREFIX_BYTES;
    for (int value : noise) {
      if (body > 0) {
        frame[FrameDecoder.PREFIX_BYTES + Math.floorMod(value, body)] = (byte) (value >> 24);
      }
    }
    seal(frame);
  }

  public static void putInt(byte[] target, int offset, int value) {
    for (int i = 0; i < 4; i++) {
      target[offset + i] = (byte) (value >>> (24 - 8 * i));
    }
  }

  /** Returns a pipeline with a decoder. Its methods throw the exceptions of the decoder. */
  public static EmbeddedChannel decoder() {
    return channel(new FrameDecoder(MAX_FRAME_BYTES));
  }

  /** Returns a pipeline with this decoder. Its frames stay valid, because it reuses no array. */
  public static EmbeddedChannel channel(FrameDecoder decoder) {
    EmbeddedChannel channel = new EmbeddedChannel(decoder);
    channel.config().setAllocator(UnpooledByteBufAllocator.DEFAULT);
    return channel;
  }

  /** Returns the frames in a stream that arrives in these parts. */
  public static List<Frame> decode(byte[]... chunks) {
    EmbeddedChannel channel = decoder();
    for (byte[] chunk : chunks) {
      channel.writeInbound(Unpooled.copiedBuffer(chunk));
    }
    List<Frame> frames = new ArrayList<>();
    for (Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
      frames.add(frame);
    }
    channel.finishAndReleaseAll();
    return frames;
  }
}
