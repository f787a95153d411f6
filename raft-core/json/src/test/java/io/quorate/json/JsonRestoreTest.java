// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The restore of a large state, which is read as a stream. */
class JsonRestoreTest {
  static final class Texts extends JsonStateMachine<Map<String, String>, String, String> {
    Texts() {
      super(new LinkedHashMap<>());
    }

    @Override
    public String apply(Entry<String> entry) {
      return "";
    }
  }

  private final Texts machine = new Texts();

  @Test
  void dropsTheOldStateFirstAndReadsEscapesAtEveryPosition() throws Exception {
    byte[] snapshot = fill();
    Map<String, String> expected = new HashMap<>(machine.state());
    List<Integer> sizesAtTheEnd = new ArrayList<>();
    machine.restore(new ByteArrayInputStream(snapshot) {
      @Override
      public synchronized int read(byte[] target, int offset, int length) {
        if (available() == 0) {
          sizesAtTheEnd.add(machine.state().size());
        }
        return super.read(target, offset, length);
      }
    });
    assertThat(sizesAtTheEnd).containsOnly(0);
    assertThat(machine.state().equals(expected)).isTrue();
  }

  @Test
  void tellsMalformedJsonFromAFailureOfTheDisk() throws Exception {
    byte[] cut = Arrays.copyOf(fill(), 1_100_000);
    assertThatThrownBy(() -> machine.restore(new ByteArrayInputStream(cut)))
        .isInstanceOf(IllegalArgumentException.class);
    InputStream broken = InputStream.nullInputStream();
    broken.close();
    assertThatThrownBy(
            () -> machine.restore(new SequenceInputStream(new ByteArrayInputStream(cut), broken)))
        .isExactlyInstanceOf(IOException.class);
  }

  private byte[] fill() throws Exception {
    List<String> parts = List.of("\\", "uD83D", "😀", "😀".substring(1), "é", "\"");
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 2000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(100, 0, parts.size()).forEach(part -> text.append(parts.get(part)));
      machine.state().put(text.toString(), text.toString());
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }
}
