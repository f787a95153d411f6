// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadTest {
  @Test
  void theSharesAddUpToTheLoad() {
    Load load = Load.inFlight(256, 16);
    assertThat(IntStream.range(0, 3).map(generator -> load.share(generator, 3).amount()))
        .containsExactly(86, 85, 85);
  }
}
