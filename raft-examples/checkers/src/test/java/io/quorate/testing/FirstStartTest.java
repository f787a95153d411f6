// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The first start of clusters whose servers know only their seeds. For a longer test, call Maven
 * with {@code -Dfirst.starts=10000}.
 */
@Tag("slow")
class FirstStartTest {
  private static final int RUNS = Integer.getInteger("first.starts", Campaigns.size(30, 1000));

  @Test
  @DisplayName("any order, delay and restart of the servers leads to one cluster")
  void anyOrder() {
    assertThat(FirstStartMain.run(RUNS, System.out)).isTrue();
  }
}
