// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import com.google.protobuf.MessageLite;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.proto.Ping;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The requests or the responses that share a frame. Each has its id (8 bytes), its size (4 bytes)
 * and its content. Not safe for use by several threads.
 *
 * <p>A batch is small, because a server can stop reading only between frames, and because its first
 * item waits for its last one. Larger items get frames of their own.
 */
public final class Batch implements FrameEncoder.Payload {
  /** The empty header of a batch. */
  public static final MessageLite HEADER = Ping.getDefaultInstance();

  // Receivers enforce these limits, so higher ones need another version of the protocol.
  public static final int MAX_BYTES = 64 << 10;
  static final int MAX_ITEMS = 256;

  private static final int ITEM_BYTES = Long.BYTES + Integer.BYTES;

  /** A request or a response. */
  public interface Item extends FrameEncoder.Payload {
    /** Returns the id of the request. */
    long id();
  }

  /** Receives the items of a batch. */
  public interface Reader {
    void onItem(long id, Bytes content);
  }

  private final List<Item> items = new ArrayList<>();
  private long size;

  /** Returns whether an empty batch has room for an item. */
  public static boolean canHold(Item item) {
    return ITEM_BYTES + item.size() <= MAX_BYTES;
  }

  /** Adds an item, or returns false if there is no room for it. */
  public boolean add(Item item) {
    long larger = size + ITEM_BYTES + item.size();
    if (larger > MAX_BYTES || items.size() == MAX_ITEMS) {
      return false;
    }
    items.add(item);
    size = larger;
    return true;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public void writeTo(ByteBuffer target) {
    for (Item item : items) {
      item.writeTo(target.putLong(item.id()).putInt((int) item.size()));
    }
  }

  /**
   * Passes each item of a frame to the reader. Each gets an array of its own, because a command
   * that stays in memory must not keep the whole batch there.
   *
   * @throws ProtocolException if the batch is damaged or too large. The reader then gets nothing.
   */
  public static void read(Frame frame, Reader reader) throws ProtocolException {
    ByteBuffer in = frame.payloadBuffer();
    check(in);
    while (in.hasRemaining()) {
      long id = in.getLong();
      byte[] content = new byte[in.getInt()];
      in.get(content);
      reader.onItem(id, Bytes.wrap(content));
    }
  }

  private static void check(ByteBuffer in) throws ProtocolException {
    if (in.remaining() > MAX_BYTES) {
      throw new ProtocolException(
          "a batch of " + in.remaining() + " B exceeds the limit of " + MAX_BYTES);
    }
    int count = 0;
    for (int at = in.position(); at < in.limit(); ) {
      int left = in.limit() - at - ITEM_BYTES;
      int size = left < 0 ? -1 : in.getInt(at + Long.BYTES);
      if (size < 0 || size > left) {
        throw new ProtocolException("item " + count + " of a batch is incomplete");
      }
      if (++count > MAX_ITEMS) {
        throw new ProtocolException("a batch has more than " + MAX_ITEMS + " items");
      }
      at += ITEM_BYTES + size;
    }
  }
}
