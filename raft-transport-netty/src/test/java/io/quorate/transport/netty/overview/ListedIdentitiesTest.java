// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.GroupId;
import io.quorate.transport.netty.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ListedIdentitiesTest {
  private static final NodeAddress GIVEN = NodeAddress.of("given:1");
  private static final NodeAddress NEAR = NodeAddress.of("near:1");
  private static final NodeAddress FAR = NodeAddress.of("far:1");

  private final ListedIdentities identities = new ListedIdentities(List.of(GIVEN));

  @Test
  void actsOnlyOnGroupsThatAChainOfSharedGroupsReaches() {
    identities.onPage(GIVEN, Map.of(new GroupId(900), "shared"));
    identities.onPage(NEAR, Map.of(new GroupId(1), "one"));
    identities.onPage(FAR, Map.of(new GroupId(1), "one", new GroupId(2), "two"));
    assertThatThrownBy(() -> identities.requireVerified(new GroupId(2)))
        .hasMessageContaining("far:1 shares no group");

    identities.onPage(NEAR, Map.of(new GroupId(900), "shared"));
    identities.requireVerified(new GroupId(2));
    assertThat(identities.of(new GroupId(2))).isEqualTo("two");
  }

  @Test
  void doesNotTrustTheMembersOfANewServer() {
    identities.onPage(GIVEN, Map.of(GroupId.FIRST, ""));
    assertThat(identities.onPage(NEAR, Map.of(GroupId.FIRST, "any"))).contains("no given server");
  }
}
