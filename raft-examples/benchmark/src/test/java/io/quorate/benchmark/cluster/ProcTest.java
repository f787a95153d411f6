// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ProcTest {
  @Test
  void countsEndedChildren() {
    assertThat(Proc.parseCpuMillis("7 (a) b) S 1 7 7 0 -1 4194304 9 9 9 9 1 20 300 4000 20 0 1"))
        .isEqualTo(43_210);
  }

  @Test
  void ignoresKernelThreads() {
    assertThat(Proc.parseCpuMillis("2 (kthreadd) S 0 0 0 0 -1 2129984 0 0 0 0 1 20 3 4 20 0 1"))
        .isZero();
  }

  @Test
  void endedThreadSubtractsNothing() {
    assertThat(Proc.growth(Map.of("ended", 900L, "old", 5L), Map.of("old", 7L, "new", 10L)))
        .isEqualTo(12);
  }
}
