// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterClockTest {
  private static final long SECOND = 1_000_000_000;

  private final ClusterClock clocks = new ClusterClock(0);

  /** Returns voters with these clocks. 0 stands for an unknown one. */
  private ClusterConfiguration hear(long now, long... millis) {
    List<NodeId> voters = new ArrayList<>();
    for (long clock : millis) {
      NodeId voter = NodeId.of("n" + (voters.size() + 1));
      voters.add(voter);
      clocks.onHeard(voter, clock, now);
    }
    return ClusterConfiguration.ofVoters(voters);
  }

  @ParameterizedTest
  @DisplayName("the time is the median of the voters' clocks, or the lower middle one")
  @CsvSource({
    "5000, 5000", //
    "5000 9000, 5000",
    "9000 5000 5100, 5100",
    "1 5000 5100, 5000",
    "9000 5200 5000 5100, 5100",
    "5000 9999 9000 5100 0, 5100",
    "0 0 9000 9000 5000, 5000"
  })
  void median(String millis, long expected) {
    long[] all =
        List.of(millis.split(" ", -1)).stream().mapToLong(Long::parseLong).toArray();
    assertThat(clocks.next(hear(0, all), 0)).isEqualTo(expected);
  }

  @Test
  @DisplayName("the clocks run on between two messages")
  void runsOn() {
    ClusterConfiguration voters = hear(3 * SECOND, 5000, 6000, 7000);
    assertThat(clocks.next(voters, 3 * SECOND)).isEqualTo(6000);
    assertThat(clocks.next(voters, 3 * SECOND + 2_000_000)).isEqualTo(6002);
    assertThat(clocks.next(voters, 13 * SECOND)).isEqualTo(16_000);
  }

  @Test
  @DisplayName("the time never goes back, even if the clocks do or another leader was ahead")
  void neverGoesBack() {
    clocks.onEntry(8000);
    assertThat(clocks.next(hear(0, 5000, 5000, 5000), 0)).isEqualTo(8000);
    assertThat(clocks.next(hear(SECOND, 9000, 9000, 9000), SECOND)).isEqualTo(9000);
    assertThat(clocks.next(hear(2 * SECOND, 1000, 1000, 1000), 2 * SECOND)).isEqualTo(9000);
    clocks.onEntry(7000);
    assertThat(clocks.entryTime()).isEqualTo(9000);
  }
}
