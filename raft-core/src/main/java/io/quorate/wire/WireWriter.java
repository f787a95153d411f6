// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes values one after the other, as {@link WireReader} reads them. Numbers are big-endian. */
public sealed class WireWriter {
  private ByteBuffer buffer;

  /** Creates a writer for a few bytes. */
  public WireWriter() {
    this(128);
  }

  /** Creates a writer that takes this number of bytes before it has to grow. */
  public WireWriter(int expectedBytes) {
    buffer = ByteBuffer.allocate(expectedBytes);
  }

  /** Creates a writer into a buffer, which must have room. */
  public WireWriter(ByteBuffer target) {
    buffer = target;
  }

  public WireWriter putByte(int value) {
    room(1).put((byte) value);
    return this;
  }

  public WireWriter putBoolean(boolean value) {
    return putByte(value ? 1 : 0);
  }

  public WireWriter putInt(int value) {
    room(Integer.BYTES).putInt(value);
    return this;
  }

  public WireWriter putLong(long value) {
    room(Long.BYTES).putLong(value);
    return this;
  }

  /** Writes an unsigned number in groups of seven bits, as protobuf does. */
  public WireWriter putVarLong(long value) {
    for (; (value & ~0x7FL) != 0; value >>>= 7) {
      putByte((int) value | 0x80);
    }
    return putByte((int) value);
  }

  /**
   * Writes a text like {@link DataOutputStream#writeUTF}.
   *
   * @throws IllegalArgumentException if the text needs more than 65,535 bytes
   */
  public WireWriter putText(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(Short.BYTES + text.length());
    try {
      new DataOutputStream(bytes).writeUTF(text);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "a text of " + text.length() + " characters needs more than 65,535 bytes", e);
    }
    return putRest(Bytes.wrap(bytes.toByteArray()));
  }

  /** Writes the name of a server, or an empty text for null. */
  public WireWriter putNode(@Nullable NodeId node) {
    return putText(node == null ? "" : node.value());
  }

  public WireWriter putEntryId(EntryId id) {
    return putLong(id.index()).putLong(id.term());
  }

  /** Writes bytes after their size. */
  public WireWriter putSized(Bytes bytes) {
    return putInt(bytes.size()).putRest(bytes);
  }

  /** Writes bytes without their size. */
  public WireWriter putRest(Bytes bytes) {
    bytes.writeTo(room(bytes.size()));
    return this;
  }

  /** Writes the number of elements, and lets the function write each of them. */
  public <T> WireWriter putList(Collection<T> elements, Consumer<T> element) {
    putInt(elements.size());
    elements.forEach(element);
    return this;
  }

  /** Returns the written bytes, without copying them. */
  public Bytes toBytes() {
    return Bytes.wrap(buffer.array(), 0, buffer.position());
  }

  private ByteBuffer room(int bytes) {
    if (buffer.remaining() < bytes) {
      int needed = Math.addExact(buffer.position(), bytes);
      buffer = ByteBuffer.allocate(Math.max(needed, 2 * buffer.capacity())).put(buffer.flip());
    }
    return buffer;
  }

  /** A writer that only counts the bytes, so that a buffer can get the exact size. */
  public static final class Counter extends WireWriter {
    private static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);

    private long size;

    public Counter() {
      super(NO_BUFFER);
    }

    public long size() {
      return size;
    }

    @Override
    public WireWriter putByte(int value) {
      return add(1);
    }

    @Override
    public WireWriter putInt(int value) {
      return add(Integer.BYTES);
    }

    @Override
    public WireWriter putLong(long value) {
      return add(Long.BYTES);
    }

    @Override
    public WireWriter putRest(Bytes bytes) {
      return add(bytes.size());
    }

    private WireWriter add(int bytes) {
      size += bytes;
      return this;
    }
  }
}
