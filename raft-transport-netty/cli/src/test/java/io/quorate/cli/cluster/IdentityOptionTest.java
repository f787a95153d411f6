// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdentityOptionTest {
  @Test
  void onlyTheVariableMayBeEmpty() {
    assertThat(ClusterCommand.identityIn(null, "")).isNull();
    assertThat(ClusterCommand.identityIn(null, "ab")).isEqualTo("ab");
    assertThat(ClusterCommand.identityIn("", "ab")).isEmpty();
  }
}
