// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which nested records the codec sends without reading them back. */
class ExactnessTest {
  sealed interface Value {}

  record Empty() implements Value {}

  record Order(Instant time, BigDecimal price, List<List<String>> lines) implements Value {}

  /** Its later parameters need the long form of a load, and two of them take two slots. */
  record Wide(long first, double second, float third, boolean fourth, char fifth, Value last) {}

  record Swapped(int low, int high) implements Value {
    Swapped(int low, int high) {
      this.low = high;
      this.high = low;
    }
  }

  record Reordered(int low, int high) implements Value {
    Reordered(int low, int high) {
      this.high = low;
      this.low = high;
    }
  }

  record Counted(int count) implements Value {
    Counted {
      count++;
    }
  }

  record Negated(int count) implements Value {
    Negated(int count) {
      this.count = -count;
    }
  }

  record Extended(List<List<String>> lines) implements Value {
    Extended(List<List<String>> lines) {
      this.lines = lines;
      lines.get(0).add("again");
    }
  }

  record Made(int count) implements Value {
    @JsonCreator
    static Made of(@JsonProperty("count") int count) {
      return new Made(count + 1);
    }
  }

  record Widened(long count) implements Value {
    @JsonCreator
    Widened(@JsonProperty("count") int count) {
      this(count + 1L);
    }
  }

  private static final StoredJson<Wide> JSON = StoredJson.of(Wide.class);

  private static Wide around(Value value) {
    return new Wide(1, 2, 3, true, 'x', value);
  }

  static Stream<Value> plain() {
    return Stream.of(
        new Empty(),
        new Order(Instant.EPOCH, new BigDecimal("19.90"), List.of(List.of("a", "b"), List.of())));
  }

  @ParameterizedTest
  @MethodSource("plain")
  void recordsWithoutCodeNeedNoCheck(Value value) {
    Wide sent = around(value);

    assertThat(JSON.isExact(sent)).isTrue();
    assertThat(JSON.codec().decode(JSON.codec().encode(sent))).isEqualTo(sent);
  }

  static Stream<Value> changing() {
    return Stream.of(
        new Swapped(1, 2),
        new Reordered(1, 2),
        new Counted(1),
        new Negated(1),
        new Extended(List.of(new ArrayList<>())),
        new Made(1),
        new Widened(1L));
  }

  @ParameterizedTest
  @MethodSource("changing")
  void aNestedCreatorThatChangesItsValueIsNoticed(Value value) {
    String before = value.toString();

    assertThat(JSON.isExact(around(value))).isFalse();
    assertThatThrownBy(() -> JSON.codec().encode(around(value)))
        .hasMessageStartingWith("JSON would change Wide.last");
    assertThat(value).hasToString(before);
  }
}
