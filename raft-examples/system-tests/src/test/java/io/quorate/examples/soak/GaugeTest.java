// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class GaugeTest {
  private static Gauge measure(IntUnaryOperator mebibytesAtPercent) {
    Gauge gauge = new Gauge("the heap", 4 << 20);
    for (int percent = 0; percent <= 100; percent++) {
      gauge.add(percent / 100.0, (long) mebibytesAtPercent.applyAsInt(percent) << 20);
    }
    return gauge;
  }

  @Test
  @DisplayName("a resource that grows in the first half and then swings is level")
  void level() {
    assertThat(measure(percent -> Math.min(percent, 50) + percent % 5 * 20).growth())
        .isEmpty();
  }

  @Test
  @DisplayName("a slow leak is found below larger swings")
  void leak() {
    assertThat(measure(percent -> percent / 4 + percent % 5 * 20).growth())
        .hasValueSatisfying(growth -> assertThat(growth).startsWith("the heap has grown by"));
  }

  @Test
  @DisplayName("a resource without measurements is not level")
  void unmeasured() {
    assertThat(new Gauge("the heap", 0).growth()).isPresent();
  }
}
