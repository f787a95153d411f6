// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Campaigns;
import io.quorate.testing.simulation.gray.Failover.Loss;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Failovers of whole servers in virtual time. */
@Tag("clockless")
class FailoverTest {
  private static final Duration QUICK = Duration.ofMillis(1);

  @ParameterizedTest(name = "{0} servers, round trip of {1} ms, syncs of {2} ms, {3}")
  @DisplayName("a failover needs one term and no random wait, also if it outlasts a turn (E31)")
  @CsvSource({
    "3, 1, 1, KILLED, 150",
    "3, 1, 1, VANISHED, 1120",
    "5, 300, 1, KILLED, 1500",
    "5, 300, 1, VANISHED, 2150",
    "3, 1, 200, KILLED, 900",
    "3, 1, 200, VANISHED, 1700",
  })
  void oneTerm(int servers, int roundTrip, int sync, Loss loss, int longest) {
    Failover failover =
        new Failover(servers, 1, Duration.ofMillis(roundTrip), Duration.ofMillis(sync), loss);
    for (long seed = 1; seed <= Campaigns.size(3, 30); seed++) {
      Failover.Result result = failover.play(seed);

      assertThat(result.terms()).as("seed %d", seed).isOne();
      assertThat(result.pause()).as("seed %d", seed).isLessThan(Duration.ofMillis(longest));
    }
  }

  @Test
  @DisplayName("the groups of a lost server spread over the survivors (E31)")
  void spread() {
    Failover.Result result = new Failover(5, 20, QUICK, QUICK, Loss.KILLED).play(1);

    assertThat(result.successors().values()).hasSize(4).allMatch(groups -> groups <= 7);
  }
}
