// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The drills about load with the default timeouts and threads, and with more groups. */
@Tag("clockless")
class LoadDrillsTest {
  private static final int THREADS = 6;

  private static OverloadDrill overload(int groups, long callMillis, long seconds) {
    return new OverloadDrill(
        1,
        groups,
        THREADS,
        Duration.ofMillis(callMillis),
        Duration.ofSeconds(seconds),
        RaftConfig.DEFAULT.requestTimeout(),
        RaftConfig.DEFAULT.maxApplyStall());
  }

  @Test
  @Tag("slow")
  @DisplayName("24 overloaded groups stay ready, keep their leaders, and serve most that they can")
  void lastingOverload() {
    OverloadDrill drill = overload(24, 100, 80);

    assertThat(drill.overload(drill.start())).isGreaterThanOrEqualTo(0.8);
  }

  @Test
  @Tag("slow")
  @DisplayName("300 groups that wait longer than maxApplyStall for a turn do not count as hung")
  void manyGroups() {
    OverloadDrill drill = overload(300, 150, 30);

    assertThat(drill.overload(drill.start())).isPositive();
  }

  @Test
  @DisplayName("groups that wait for a thread hand over if no thread finishes a call")
  void hungThreads() {
    OverloadDrill drill = overload(24, 50, 0);

    drill.hangThreads(drill.start());
  }

  @Test
  @DisplayName("commands and the newest changes pass the catch-up of 100 groups, which still ends")
  void catchUp() {
    new CatchUpDrill(1, 100, 6, Duration.ofMillis(10)).run();
  }

  @ParameterizedTest(name = "{0} servers, {1} slow disks, {2} ms for a write")
  @CsvSource({"3, 2, 1100", "3, 2, 2500", "3, 2, 4500", "3, 1, 2500", "5, 4, 2500", "5, 2, 4500"})
  @DisplayName("a majority with slow disks elects a leader, with and without pre-votes")
  void slowDisks(int servers, int slowDisks, long writeMillis) {
    for (int seed = 0; seed < 6; seed++) {
      new SlowVotesDrill(seed, servers, slowDisks, Duration.ofMillis(writeMillis), seed % 2 == 0)
          .run();
    }
  }
}
