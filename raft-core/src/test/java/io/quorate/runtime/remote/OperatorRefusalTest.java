// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ClientRole;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OperatorRefusalTest {
  @Test
  @DisplayName("names both reasons for which a certificate makes no operator")
  void namesBothReasons() {
    assertThat(OperatorRequests.whyNoOperator(ClientRole.CLIENT))
        .contains("quorate:operator", "clientAuthorities");
  }
}
