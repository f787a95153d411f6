// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmark.host.Scenario;
import org.junit.jupiter.api.Test;

class SliceTest {
  @Test
  void aLongLinkDelaysAndCarriesTheCommands() {
    Slice.requireLongLink(Scenario.LONG_LINK, 41, 2_000, 1_000);
    assertThatThrownBy(() -> Slice.requireLongLink(Scenario.LONG_LINK, 22, 2_000, 1_000))
        .hasMessageContaining("around");
    assertThatThrownBy(() -> Slice.requireLongLink(Scenario.LONG_LINK, 41, 100, 1_000))
        .hasMessageContaining("around");
  }
}
