// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClusterStatusTest {
  private static final NodeId A = NodeId.of("a");

  @Test
  @DisplayName("a degraded server is shown, but changes no exit code")
  void degraded() {
    assertThat(with("degraded").isHealthy()).isTrue();
    assertThat(with("degraded").text().toString())
        .contains("It has degraded.")
        .doesNotContain("No problems");
  }

  private static ClusterStatus with(String... kinds) {
    return new ClusterStatus(
        A,
        List.of(),
        CommandVersions.of(ClusterConfiguration.ofVoters(List.of(A))),
        Stream.of(kinds)
            .map(kind -> new Finding(kind, A, "It has " + kind + ".", "Act."))
            .toList());
  }
}
