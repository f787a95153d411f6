// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections of many groups at once. All times are virtual. */
@Tag("thorough")
class ElectionStormTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  @DisplayName("weak servers need about one election for each group, and then still fail over")
  void weakStart() throws IOException {
    WeakServers servers = new WeakServers(1000, 1);
    servers.nanosPerMessage = 100_000;
    assertThat(servers.settle(TIMEOUT)).isTrue();
    assertThat(servers.elections).isBetween(1000, 1200);
    servers.loseFirst();
    assertThat(servers.awaitLeaders(TIMEOUT)).isLessThan(Duration.ofSeconds(6));
  }

  /** The bounds are a third above the times with a fixed limit of elections. */
  @ParameterizedTest(name = "round trip of {0} ms, writes of {1} ms")
  @CsvSource({"100, 0, 9", "300, 0, 14", "600, 0, 25", "1, 1200, 21"})
  @DisplayName("a failover on long links or slow disks takes about as long as without a backoff")
  void failover(long roundTrip, long write, long seconds) throws IOException {
    WeakServers servers = new WeakServers(300, 1);
    servers.nanosPerMessage = 5000;
    assertThat(servers.settle(TIMEOUT)).isTrue();
    servers.roundTripNanos = Duration.ofMillis(roundTrip).toNanos();
    servers.slowDisks(Duration.ofMillis(write));
    servers.loseFirst();
    assertThat(servers.awaitLeaders(TIMEOUT)).isLessThan(Duration.ofSeconds(seconds));
  }
}
