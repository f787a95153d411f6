// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PeerAddressesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final NodeAddress GIVEN = NodeAddress.of("given:1");
  private static final NodeAddress OTHER = NodeAddress.of("other:2");

  private final PeerAddresses addresses =
      new PeerAddresses(A, Map.of(A, GIVEN, B, GIVEN, C, GIVEN));

  @Test
  @DisplayName("until the members are known, the peers are the given servers")
  void startAsGiven() {
    assertThat(addresses.peers()).isEqualTo(Map.of(B, GIVEN, C, GIVEN));
    assertThat(addresses.give(Map.of(B, OTHER))).contains(B, C);
    assertThat(addresses.peers()).isEqualTo(Map.of(B, OTHER));
    addresses.replace(null, ClusterConfiguration.EMPTY);
    assertThat(addresses.peers()).isEqualTo(Map.of(B, OTHER));
  }

  @Test
  @DisplayName("the members are peers, at the configured address or else at the given one")
  void areMembersThen() {
    ClusterConfiguration members =
        ClusterConfiguration.ofVoters(Map.of(A, "other:2", B, "other:2", C, ""));
    addresses.replace(null, members);
    assertThat(addresses.peers()).isEqualTo(Map.of(B, OTHER, C, GIVEN));
    addresses.give(Map.of(B, GIVEN, C, OTHER));
    assertThat(addresses.peers()).isEqualTo(Map.of(B, OTHER, C, OTHER));
    assertThat(addresses.of(B)).containsExactly(OTHER, GIVEN);
    addresses.replace(members, ClusterConfiguration.ofVoters(Map.of(A, "")));
    assertThat(addresses.peers()).isEmpty();
  }

  @Test
  @DisplayName("a member without a known address is not a peer")
  void lackTheUnknown() {
    addresses.give(Map.of());
    addresses.replace(null, ClusterConfiguration.ofVoters(Map.of(B, "", C, "other:2")));
    assertThat(addresses.peers()).isEqualTo(Map.of(C, OTHER));
  }

  @Test
  @DisplayName("an invalid address counts as missing")
  void survivesNonsense() {
    for (String nonsense : new String[] {"other", "other:", ":2", "other:65536", "other:-1"}) {
      ClusterConfiguration members = ClusterConfiguration.ofVoters(Map.of(B, nonsense));
      addresses.replace(null, members);
      assertThat(addresses.peers()).isEqualTo(Map.of(B, GIVEN));
      addresses.replace(members, null);
    }
  }

  @Test
  @DisplayName("the members of all groups are peers, and only real changes are reported")
  void uniteGroups() {
    ClusterConfiguration withB = ClusterConfiguration.ofVoters(Map.of(A, "", B, "other:2"));
    ClusterConfiguration withC = ClusterConfiguration.ofVoters(Map.of(A, "", C, "other:2"));
    ClusterConfiguration movedB = ClusterConfiguration.ofVoters(Map.of(A, "", B, "new:3"));
    addresses.give(Map.of());
    assertThat(addresses.replace(null, withB)).contains(B);
    assertThat(addresses.replace(null, withB)).isEmpty();
    assertThat(addresses.replace(null, withC)).containsExactly(C);
    assertThat(addresses.peers()).isEqualTo(Map.of(B, OTHER, C, OTHER));

    assertThat(addresses.replace(withB, movedB)).containsExactly(B);
    assertThat(addresses.of(B)).containsExactly(OTHER, NodeAddress.of("new:3"));
    assertThat(addresses.replace(withB, movedB)).containsExactly(B);
    assertThat(addresses.of(B)).containsExactly(NodeAddress.of("new:3"));

    assertThat(addresses.replace(movedB, null)).isEmpty();
    assertThat(addresses.replace(movedB, null)).containsExactly(B);
    assertThat(addresses.peers()).isEqualTo(Map.of(C, OTHER));
  }
}
