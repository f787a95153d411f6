// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.json.format.bytecode.ClassFile;
import io.quorate.json.format.bytecode.JavaSerialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClassFileTest {
  static final class Fixed {
    private int amount;

    Fixed(int amount) {
      this.amount = amount;
    }

    int amount() {
      return amount;
    }
  }

  static final class Changing {
    private int amount;

    int add() {
      return ++amount;
    }
  }

  static final class Cached implements Serializable {
    private static final long serialVersionUID = 1;

    transient int cache;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  record Plain(long id, String name, double price, int count) {}

  record Trimmed(String name) {
    Trimmed {
      name = name.trim();
    }
  }

  record Swapped(int low, int high) {
    Swapped(int low, int high) {
      this.low = high;
      this.high = low;
    }
  }

  @Test
  @DisplayName("the code of a class tells whether it changes its fields, and what it serializes")
  void uses() {
    assertThat(ValueClasses.isValue(Fixed.class)).isTrue();
    assertThat(ValueClasses.isValue(Changing.class)).isFalse();
    assertThat(JavaSerialization.maySaveTransientFields(List.of(Cached.class))).isFalse();
  }

  @Test
  @DisplayName("only a constructor that gives each field its own parameter counts as assigning")
  void constructors() {
    assertThat(List.<Class<?>>of(Plain.class, Trimmed.class, Swapped.class))
        .filteredOn(ClassFile::onlyAssigns)
        .containsExactly(Plain.class);
  }

  @Test
  @DisplayName("a class whose file cannot be read gets the cautious judgement")
  void unreadable() throws IOException {
    assertThat(ValueClasses.isValue(withHalfAFile(Fixed.class))).isFalse();
    assertThat(JavaSerialization.maySaveTransientFields(List.of(withHalfAFile(Cached.class))))
        .isTrue();
    assertThat(ClassFile.onlyAssigns(withHalfAFile(Plain.class))).isFalse();
  }

  /** Loads a class again, with a loader that shows only the first half of its class file. */
  private static Class<?> withHalfAFile(Class<?> type) throws IOException {
    byte[] bytes;
    try (InputStream in = type.getResourceAsStream("/" + ClassFile.nameOf(type) + ".class")) {
      bytes = in.readAllBytes();
    }
    return new ClassLoader(ClassFileTest.class.getClassLoader()) {
      final Class<?> copy = defineClass(type.getName(), bytes, 0, bytes.length);

      @Override
      public InputStream getResourceAsStream(String name) {
        return new ByteArrayInputStream(Arrays.copyOf(bytes, bytes.length / 2));
      }
    }.copy;
  }
}
