// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.GroupIdentity;
import org.junit.jupiter.api.Test;

class IdentityOptionTest {
  @Test
  void theMessageHasTheInvalidValue() {
    assertThatThrownBy(() -> GroupIdentity.parse("4711")).hasMessageEndingWith(", not \"4711\"");
  }

  @Test
  void onlyTheVariableMayBeEmpty() {
    assertThat(ClusterCommand.identityIn(null, "")).isNull();
    assertThat(ClusterCommand.identityIn(null, "ab")).isEqualTo("ab");
    assertThat(ClusterCommand.identityIn("", "ab")).isEmpty();
  }
}
