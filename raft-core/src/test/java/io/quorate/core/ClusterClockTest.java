// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.clock.ClusterClock;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterClockTest {
  private static final long SECOND = 1_000_000_000;

  private static final NodeId SELF = NodeId.of("n1");

  private final ClusterClock clocks = new ClusterClock(SELF, 0, 0);

  private ClusterConfiguration hear(long now, String millis) {
    return hear(now, Stream.of(millis.split(" ", -1)).mapToLong(Long::parseLong).toArray());
  }

  /**
   * Returns voters with these clocks. The first is the own one, and 0 stands for an unknown one.
   */
  private ClusterConfiguration hear(long now, long... millis) {
    List<NodeId> voters = new ArrayList<>();
    for (long clock : millis) {
      NodeId voter = NodeId.of("n" + (voters.size() + 1));
      voters.add(voter);
      if (voter.equals(SELF)) {
        clocks.onOwnClock(clock, now);
      } else {
        clocks.onHeard(voter, clock, now);
      }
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
    assertThat(clocks.next(hear(0, millis), 0)).isEqualTo(expected);
  }

  @Test
  @DisplayName("the clocks run on between two messages")
  void runsOn() {
    ClusterConfiguration voters = hear(3 * SECOND, 5000, 6000, 7000);
    assertThat(clocks.next(voters, 3 * SECOND)).isEqualTo(6000);
    assertThat(clocks.next(voters, 3 * SECOND + 2_000_000)).isEqualTo(6002);
    assertThat(clocks.next(voters, 13 * SECOND)).isEqualTo(16_000);
  }

  @ParameterizedTest
  @DisplayName("the time runs on, unless a majority of the clocks is ahead of it or behind it")
  @CsvSource({
    "50000 1000 0, 50000",
    "1000 50000 0, 50000",
    "50000 99000 0, 50000",
    "45000 1000 0, 45000",
    "1000 2000 99000, 40000",
    "60000 70000 0, 60000",
    "1000, 40000",
    "50000 1000, 50000",
    "50000 1000 1000 0, 50000",
    "1000 1000 1000 99000, 40000",
    "1000 1000 50000 0 0, 50000",
    "99000 99000 50000 0 0, 50000",
    "1000 0 0, 50000",
    "0 0 0, 40000"
  })
  void limits(String millis, long expected) {
    clocks.onEntry(40_000, 0);
    clocks.onCampaign(10 * SECOND);
    assertThat(clocks.next(hear(10 * SECOND, millis), 10 * SECOND)).isEqualTo(expected);
  }

  @Test
  @DisplayName("a joint configuration needs both majorities to move the time or to stop it")
  void joint() {
    clocks.onEntry(40_000, 0);
    clocks.onCampaign(10 * SECOND);
    List<NodeId> all = hear(10 * SECOND, 50_000, 1000, 1000, 99_000, 99_000).voters();
    ClusterConfiguration joint = new ClusterConfiguration(
        all.subList(0, 3), List.of(SELF, all.get(3), all.get(4)), List.of(), List.of());
    assertThat(clocks.next(joint, 10 * SECOND)).isEqualTo(50_000);
  }

  @ParameterizedTest
  @DisplayName("a new leader whose last entry is old takes the clock that is nearest to it")
  @CsvSource({
    "50000 1000 0, 50000",
    "1000 50000 0, 50000",
    "1000 50000 99000 0 0, 50000",
    "1000 2000 50000 0 0, 50000",
    // The slow clock is nearer, so it may be the right one.
    "35000 50000 0, 40000",
    "45000 50000 0, 45000",
    "39500 40100 0, 40000",
    "1000 2000 0, 40000"
  })
  void nearestClock(String millis, long expected) {
    clocks.onEntry(40_000, 0);
    ClusterConfiguration voters = hear(0, millis);
    clocks.onElected(voters, 0);
    assertThat(clocks.next(voters, 0)).isEqualTo(expected);
  }

  @ParameterizedTest
  @DisplayName("after a vote that took 3 s, a leader takes its own clock as far as it can be right")
  @CsvSource({"53000, 53000", "51000, 51000", "53500, 53000", "55000, 50000", "20000, 20000"})
  void lateVote(long own, long expected) {
    ClusterConfiguration voters = hear(3 * SECOND, own, 50_000, 0);
    clocks.onElected(voters, 3 * SECOND);
    assertThat(clocks.next(voters, 3 * SECOND)).isEqualTo(expected);
  }

  @Test
  @DisplayName("a late entry hardly sets the running time of a follower back")
  void lateEntry() {
    clocks.onEntry(40_000, 0);
    clocks.onEntry(40_001, 5 * SECOND);
    assertThat(runningTime(6 * SECOND)).isEqualTo(45_500);
  }

  @Test
  @DisplayName("a follower whose monotonic clock is fast does not gain on the entries")
  void fastFollower() {
    for (long second = 0; second <= 1000; second++) {
      clocks.onEntry(40_000 + 950 * second, second * SECOND);
    }
    assertThat(runningTime(1000 * SECOND)).isEqualTo(990_000);
  }

  @Test
  @DisplayName("the running time of a follower stands still with the entries")
  void standingEntries() {
    clocks.onEntry(40_000, 0);
    clocks.onEntry(40_000, 5 * SECOND);
    assertThat(runningTime(6 * SECOND)).isEqualTo(41_000);
  }

  /** Returns the time of an entry, if the clocks allow any. */
  private long runningTime(long now) {
    return clocks.peek(hear(now, 1, Long.MAX_VALUE / 2, 0), now);
  }

  @Test
  @DisplayName("the time never goes back, even if the clocks do or another leader was ahead")
  void neverGoesBack() {
    clocks.onEntry(8000, 0);
    assertThat(clocks.next(hear(0, 5000), 0)).isEqualTo(8000);
    assertThat(clocks.next(hear(SECOND, 9000), SECOND)).isEqualTo(9000);
    assertThat(clocks.next(hear(2 * SECOND, 1000), 2 * SECOND)).isEqualTo(9000);
    clocks.onEntry(7000, 2 * SECOND);
    assertThat(clocks.entryTime()).isEqualTo(9000);
  }
}
