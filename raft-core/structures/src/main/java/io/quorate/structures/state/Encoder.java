// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.model.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The writer of all formats. A number is an unsigned LEB128, and all else follows its length. */
final class Encoder {
  private byte[] array = new byte[48];
  private int size;

  Encoder number(long number) {
    reserve(10);
    long rest = number;
    while ((rest & ~0x7FL) != 0) {
      array[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[size++] = (byte) rest;
    return this;
  }

  Encoder flag(boolean flag) {
    return number(flag ? 1 : 0);
  }

  Encoder bytes(Bytes bytes) {
    number(bytes.size());
    reserve(bytes.size());
    bytes.copyTo(array, size);
    size += bytes.size();
    return this;
  }

  Encoder optionalBytes(@Nullable Bytes bytes) {
    return bytes == null ? flag(false) : flag(true).bytes(bytes);
  }

  Encoder text(String text) {
    return bytes(Bytes.utf8(text));
  }

  <T> Encoder list(List<T> items, BiConsumer<Encoder, T> item) {
    number(items.size());
    items.forEach(each -> item.accept(this, each));
    return this;
  }

  Bytes toBytes() {
    return Bytes.wrap(array, 0, size);
  }

  private void reserve(int bytes) {
    if (array.length - size < bytes) {
      array = Arrays.copyOf(array, Math.max(2 * array.length, size + bytes + 32));
    }
  }
}
