// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.request.PauseMonitor;
import io.quorate.runtime.request.RecentShare;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DegradedFindingTest {
  private static final NodeId A = NodeId.of("a");
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  private final RecentShare share = new RecentShare();

  @ParameterizedTest
  @CsvSource({"10, 1, 1, true", "11, 1, 1, false", "1, 1, 1, true", "1, 1, 2, false"})
  void needsATenthOfTwentyRequests(int all, int bad, int everySeconds, boolean isFound) {
    for (int second = 0; second < 30; second += everySeconds) {
      share.add(all, bad, second * SECOND);
    }
    assertThat(DegradedFinding.ofTimeouts(A, share, 30 * SECOND) != null).isEqualTo(isFound);
    assertThat(DegradedFinding.ofTimeouts(A, share, 45 * SECOND)).isNull();
  }

  @Test
  void oneFailoverIsNoFinding() {
    for (int second = 0; second < 60; second++) {
      share.add(10, second >= 8 && second < 13 ? 10 : 0, second * SECOND);
      assertThat(DegradedFinding.ofTimeouts(A, share, second * SECOND)).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "700, 1000, true",
    "97, 100, true",
    "8000, 10000, true",
    "6000, 12000, true",
    "250, 1000, false",
    "0, 1000, false",
    "100, 1000, false",
    "30, 100, false",
    "25000, 100000, false"
  })
  void findsRepeatedPauses(long pauseMillis, long periodMillis, boolean isFound) {
    long now = pause(pauseMillis, periodMillis, 35);

    assertThat(DegradedFinding.ofPauses(A, share, now) != null).isEqualTo(isFound);
  }

  @ParameterizedTest
  @CsvSource({"700, 1000", "500, 1000", "1000, 5000", "5000, 10000"})
  void estimatesTheShareOfPauses(long pauseMillis, long periodMillis) {
    long now = pause(pauseMillis, periodMillis, 59);

    assertThat((long) share.lastingPercent(1, 0, now))
        .isCloseTo(100 * pauseMillis / periodMillis, within(7L));
  }

  @Test
  void saysNothingAboutHalfAMinuteBeforeItHasPassed() {
    assertThat(DegradedFinding.ofPauses(A, share, pause(700, 1000, 20))).isNull();
  }

  @Test
  void aShortDelayDoesNotMakeOnePauseLast() {
    long now = pause(25_000, 100_000, 40);
    share.add(200 * MILLI, 200 * MILLI, now);

    assertThat(DegradedFinding.ofPauses(A, share, now)).isNull();
  }

  /** Pauses a monitor at the start of each period, and returns the time at the end. */
  private long pause(long pauseMillis, long periodMillis, int seconds) {
    PauseMonitor monitor = new PauseMonitor(new SteppedWorkers(), share);
    long now = 0;
    while (now < seconds * SECOND) {
      long due = monitor.sample(now);
      now = due + Math.max(0, pauseMillis * MILLI - due % (periodMillis * MILLI));
    }
    return now;
  }
}
