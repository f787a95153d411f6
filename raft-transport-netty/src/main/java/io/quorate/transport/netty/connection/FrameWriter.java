// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.quorate.message.Message;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.FrameEncoder;
import io.quorate.transport.netty.codec.FrameEncoder.Payload;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.MessageFrame;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes frames to a channel, in order. Small frames can share a buffer, because a buffer costs
 * more than their bytes. They are encoded only when its size is known, so it holds no memory that
 * the channel's water marks do not count. Confined to the event loop.
 */
final class FrameWriter {
  /**
   * Also limits the growth of a frame of several messages, which is invalid if it exceeds
   * {@code Batch.MAX_BYTES}.
   */
  static final int MAX_SHARED_BYTES = 16 << 10;

  private record Collected(FrameType type, MessageLite header, Payload payload) {}

  private final Channel channel;
  private final FrameEncoder encoder = new FrameEncoder();
  private final List<Collected> collected = new ArrayList<>();
  private int collectedBytes;

  FrameWriter(Channel channel) {
    this.channel = channel;
  }

  /** Returns the buffer of a frame, which follows the collected ones if it is written at once. */
  ByteBuf encode(FrameType type, MessageLite header, Payload payload) {
    writeCollected();
    return encoder.encode(channel.alloc(), type, header, payload);
  }

  void write(FrameType type, MessageLite header, Payload payload) {
    write(encode(type, header, payload));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Failures go through the pipeline.
  private void write(ByteBuf frames) {
    channel.write(frames, channel.voidPromise());
  }

  void collect(FrameType type, MessageLite header, Payload payload) {
    long size = FrameEncoder.size(header, payload);
    if (size > MAX_SHARED_BYTES) {
      write(type, header, payload);
      return;
    }
    if (collectedBytes + size > MAX_SHARED_BYTES) {
      writeCollected();
    }
    collected.add(new Collected(type, header, payload));
    collectedBytes += (int) size;
  }

  /** Adds a message to the last collected frame, if that has messages and room. */
  void merge(Message message, long bytes) {
    if (!collected.isEmpty()
        && collected.getLast().payload instanceof MessageFrame last
        && collectedBytes + bytes <= MAX_SHARED_BYTES) {
      last.add(message, bytes);
      collectedBytes += (int) bytes;
    } else {
      collect(FrameType.MESSAGES, Batch.HEADER, new MessageFrame().add(message, bytes));
    }
  }

  void flush() {
    try {
      writeCollected();
    } finally {
      channel.flush();
    }
  }

  private void writeCollected() {
    if (!collected.isEmpty()) {
      write(takeCollected());
    }
  }

  /** Forgets the frames even after a failure, which could otherwise block all later ones. */
  private ByteBuf takeCollected() {
    try {
      ByteBuf frames = channel.alloc().directBuffer(collectedBytes, collectedBytes);
      try {
        for (Collected frame : collected) {
          encoder.append(frames, frame.type, frame.header, frame.payload);
        }
        return frames;
      } catch (Throwable e) {
        frames.release();
        throw e;
      }
    } finally {
      collected.clear();
      collectedBytes = 0;
    }
  }
}
