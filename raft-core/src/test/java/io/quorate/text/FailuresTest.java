// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class FailuresTest {
  @Test
  void joinsTheLinesOfAMessage() {
    assertThat(Failures.describe(new Error("a  b \r\n\n\tc\nd \u2028 \u2028e")))
        .isEqualTo("java.lang.Error: a  b c d  e");
  }

  /** A quadratic pattern would need hours. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void isNotStalledByBlanks() {
    assertThat(Failures.describe(new Error("12" + " ".repeat(2_000_000) + "x")))
        .startsWith("java.lang.Error: 12 ");
  }
}
