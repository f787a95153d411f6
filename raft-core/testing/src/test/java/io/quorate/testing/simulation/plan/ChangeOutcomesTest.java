// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeOutcomesTest {
  private static List<NodeId> ids(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }

  private static ClusterConfiguration voters(String... names) {
    return ClusterConfiguration.ofVoters(ids(names));
  }

  private static Action.Change removing(String name) {
    return new Action.Change(ids(), ids(), ids(), ids(), ids(name), false, false);
  }

  @Test
  void changesThatAreUnderWayTogetherCanAddUp() {
    assertThat(ChangeOutcomes.ofAny(
            List.of(removing("a"), removing("b")), List.of(voters("a", "b", "c"))))
        .containsExactlyInAnyOrder(voters("b", "c"), voters("a", "c"), voters("c"));
  }

  @Test
  void theLastVoterStays() {
    assertThat(
            ChangeOutcomes.ofAny(List.of(removing("a"), removing("b")), List.of(voters("a", "b"))))
        .containsExactlyInAnyOrder(voters("a"), voters("b"));
  }
}
