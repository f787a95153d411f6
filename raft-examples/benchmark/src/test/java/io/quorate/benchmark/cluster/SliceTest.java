// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SliceTest {
  @Test
  void aLongLinkDelaysAndCarriesTheCommands() {
    Slice.requireLongLink(41, 2_000, 1_000);
    assertThatThrownBy(() -> Slice.requireLongLink(22, 2_000, 1_000))
        .hasMessageContaining("around");
    assertThatThrownBy(() -> Slice.requireLongLink(41, 100, 1_000)).hasMessageContaining("around");
  }
}
