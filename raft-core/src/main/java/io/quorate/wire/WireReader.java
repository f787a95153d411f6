// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values that a {@link WireWriter} has written. The bytes may come from anybody, so each
 * size is compared with the remaining bytes before any memory is spent on it.
 *
 * <p>Every method throws an {@link IllegalArgumentException} if the bytes contain no such value.
 */
public final class WireReader {
  /** Zeros follow a short content, because numbers are cut from longs. */
  private final Bytes bytes;

  private final int end;
  private final String subject;
  private int position;

  /**
   * Creates a reader.
   *
   * @param subject name of the content in error messages, such as "the status of a server"
   */
  public WireReader(Bytes bytes, String subject) {
    this.end = bytes.size();
    this.bytes =
        end < Long.BYTES ? Bytes.wrap(Arrays.copyOf(bytes.toByteArray(), Long.BYTES)) : bytes;
    this.subject = subject;
  }

  /** Reads a number from 0 to 255. */
  public int getByte() {
    return (int) getNumber(1);
  }

  public boolean getBoolean() {
    return getByte() != 0;
  }

  public int getInt() {
    return (int) getNumber(Integer.BYTES);
  }

  public long getLong() {
    return getNumber(Long.BYTES);
  }

  public long getVarLong() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      int part = getByte();
      value |= (part & 0x7FL) << shift;
      if (part < 0x80) {
        return value;
      }
    }
    throw new IllegalArgumentException(subject + " contains a number of more than 64 bits");
  }

  public String getText() {
    int size = (int) peekNumber(Short.BYTES);
    byte[] text = take(Short.BYTES + size).toByteArray();
    try {
      return DataInputStream.readUTF(new DataInputStream(new ByteArrayInputStream(text)));
    } catch (IOException e) {
      throw new IllegalArgumentException(subject + " contains a damaged text", e);
    }
  }

  public NodeId getNode() {
    return NodeId.of(getText());
  }

  public @Nullable NodeId getNodeOrNull() {
    String name = getText();
    return name.isEmpty() ? null : NodeId.of(name);
  }

  public EntryId getEntryId() {
    return new EntryId(getLong(), getLong());
  }

  /** Reads bytes after their size. Copies them, because they may outlive the other bytes. */
  public Bytes getSized() {
    return Bytes.wrap(take(getInt()).toByteArray());
  }

  /** Reads all remaining bytes, without copying them. */
  public Bytes getRest() {
    Bytes rest = end < Long.BYTES ? bytes.until(end).from(position) : bytes.from(position);
    position = end;
    return rest;
  }

  /** Reads the number of elements, and lets the function read each of them. */
  public <T> List<T> getList(Supplier<T> element) {
    int count = getInt();
    require(count); // Each element has at least one byte.
    List<T> elements = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      elements.add(element.get());
    }
    return elements;
  }

  public boolean hasRemaining() {
    return position < end;
  }

  /** Checks that all bytes have been read. */
  public void end() {
    if (position < end) {
      throw new IllegalArgumentException(remaining() + " B follow " + subject);
    }
  }

  private long getNumber(int size) {
    long number = peekNumber(size);
    position += size;
    return number;
  }

  private long peekNumber(int size) {
    require(size);
    int start = Math.min(position, bytes.size() - Long.BYTES);
    long shifted = bytes.getLong(start) << (Byte.SIZE * (position - start));
    return shifted >>> (Long.SIZE - Byte.SIZE * size);
  }

  private Bytes take(int size) {
    require(size);
    position += size;
    return bytes.from(position - size).until(size);
  }

  private int remaining() {
    return end - position;
  }

  private void require(int size) {
    if (size < 0 || size > remaining()) {
      throw new IllegalArgumentException(subject + " is incomplete or damaged: it needs " + size
          + " B at byte " + position + ", but " + remaining() + " B are left");
    }
  }
}
