// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Jvm;
import java.util.ArrayList;
import java.util.List;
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

  @Test
  void worksAgainAfterItsFirstUseLackedMemory() throws Exception {
    assertThat(Jvm.run(FirstUse.class, "-Xmx16m", "-XX:+UseSerialGC"))
        .contains("java.lang.Error: a b");
  }

  public static final class FirstUse {
    static final List<Object> HEAP = new ArrayList<>(1000);

    public static void main(String[] arguments) {
      Error failure = new Error("a\nb");
      // Loads and links the class, so that only its initialization remains.
      var _ = Failures.class.getDeclaredMethods().length;
      for (int size = 1 << 20; size > 0; ) {
        try {
          HEAP.add(new byte[size]);
        } catch (OutOfMemoryError full) {
          size /= 2;
        }
      }
      try {
        Failures.describe(failure);
      } catch (OutOfMemoryError expected) {
        // Only the later call must succeed.
      }
      HEAP.clear();
      System.out.println(Failures.describe(failure));
    }
  }
}
