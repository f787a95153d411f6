// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CopyDemandTest {
  @Test
  @DisplayName("the long pause after a slow copy has failed ends if the quorum needs the copy")
  void urgentCopy() {
    CopyDemand demand = new CopyDemand();
    demand.take(0);
    demand.onFailed(1000, 30);

    demand.add(5, 1029, () -> true);
    demand.add(5, 4999, () -> false);
    assertThat(demand.isOpen()).isFalse();
    demand.add(5, 1030, () -> true);
    assertThat(demand.isOpen()).isTrue();
  }
}
