// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FiguresTest {
  @Test
  void theMedianOfAnEvenNumberLiesBetweenTheMiddleFigures() {
    assertThat(new Figures(9, 1, 2).median()).isEqualTo(2);
    assertThat(new Figures(9, 1, 2, 4).median()).isEqualTo(3);
  }

  @Test
  void figuresThatWereNotMeasuredDoNotCount() {
    assertThat(new Figures(3, Double.NaN, 1).withRange()).isEqualTo("2.00 (1.00..3.00)");
    assertThat(new Figures(Double.NaN).withRange()).isEmpty();
    assertThat(new Figures().median()).isNaN();
  }
}
