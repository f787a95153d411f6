// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The reader of what an {@link Encoder} has written. Malformed bytes cause an
 * {@link IllegalArgumentException}, and never an allocation that is larger than the input suggests.
 */
final class Decoder {
  private static final char REPLACEMENT_CHARACTER = 0xFFFD;

  private final Bytes source;
  private final ByteBuffer buffer;

  private Decoder(Bytes source) {
    this.source = source;
    this.buffer = source.asByteBuffer();
  }

  /** Reads a value that must fill the bytes exactly. */
  static <T> T whole(Bytes bytes, Function<Decoder, T> value) {
    Decoder in = new Decoder(bytes);
    T read = value.apply(in);
    require(!in.buffer.hasRemaining(), "bytes follow the end");
    return read;
  }

  long number() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      require(buffer.hasRemaining(), "the bytes end too early");
      int next = buffer.get() & 0xFF;
      require(shift < 63 || next <= 1, "a number has more than 64 bits");
      number |= (long) (next & 0x7F) << shift;
      if (next < 0x80) {
        return number;
      }
    }
  }

  /** Reads a number that fits an {@code int} and is not negative. */
  int count() {
    return below(1L << 31);
  }

  boolean flag() {
    return below(2) == 1;
  }

  <T> T oneOf(List<T> values) {
    return values.get(below(values.size()));
  }

  /** Returns a view, which keeps the whole input in memory. */
  Bytes bytes() {
    int size = length();
    int start = buffer.position();
    buffer.position(start + size);
    return source.from(start).until(size);
  }

  @Nullable
  Bytes optionalBytes() {
    return flag() ? bytes() : null;
  }

  String text() {
    Bytes bytes = bytes();
    String text = bytes.toUtf8();
    require(
        text.indexOf(REPLACEMENT_CHARACTER) < 0 || Bytes.utf8(text).equals(bytes),
        "a text is not UTF-8");
    return text;
  }

  <T> List<T> list(Function<Decoder, T> item) {
    int size = length();
    require(size <= Bounds.MAX_BATCH, "a list is too long");
    List<T> items = new ArrayList<>(size);
    while (items.size() < size) {
      items.add(item.apply(this));
    }
    return items;
  }

  private int length() {
    int length = count();
    require(length <= buffer.remaining(), "the bytes end too early");
    return length;
  }

  private int below(long limit) {
    long number = number();
    require(number >= 0 && number < limit, "a number is out of range");
    return (int) number;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException("not a format of raft-structures: " + problem);
    }
  }
}
