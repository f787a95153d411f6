// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.UnavailableException;
import io.quorate.testing.simulation.gray.CallerHistory.Call;
import io.quorate.testing.simulation.gray.CallerPlan.Event;
import io.quorate.testing.simulation.gray.CallerPlan.Pace;
import io.quorate.testing.simulation.gray.ContentionPlan.Entrance;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Callers with a short timeout, some distance or several threads. All oracles must hold. */
@Tag("slow")
class CallersTest {
  private static final Pace STREAM = new Pace(false, ofMillis(40), Duration.ZERO);

  private static CallerProfile distant(int timeoutMillis, int keyedPercent, int threads) {
    return new CallerProfile(
        ofMillis(timeoutMillis), ofMillis(120), ofMillis(2), 10, keyedPercent, threads);
  }

  private static CallerHistory play(
      Entrance entrance, CallerProfile profile, Pace pace, Event event, int millis) {
    CallerHistory run = CallerRun.play(
        new CallerPlan(1, entrance, profile, pace, event, ofMillis(millis)),
        new Timeline(Timeline.Detail.NOTHING));
    assertThat(CallerOracle.values())
        .extracting(oracle -> oracle.judge(run))
        .containsOnly(Verdict.HELD);
    return run;
  }

  @Test
  @DisplayName("a distant client stops shedding after a short cut")
  void shortCut() {
    Pace jobs = new Pace(true, ofMillis(1), Duration.ZERO);
    CallerHistory run = play(Entrance.CLIENT_OF_LEADER, distant(500, 0, 1), jobs, Event.CUT, 1_400);

    assertThat(run.veteran()).anyMatch(call -> !call.hasSucceeded());
  }

  @ParameterizedTest
  @CsvSource({
    "FOLLOWER, LATE_MEMBER, 10000",
    "FOLLOWER, RESTART, 10000",
    "CLIENT_OF_LEADER, FIRST_START, 10000",
    "CLIENT_OF_LEADER, RESTART_OF_ALL, 1500"
  })
  @DisplayName("a sender that changes threads keeps its order at a start")
  void changingThreads(Entrance entrance, Event event, int timeoutMillis) {
    play(
        entrance,
        distant(timeoutMillis, 50, 4),
        new Pace(false, ofMillis(150), Duration.ZERO),
        event,
        2_000);
  }

  @Test
  @DisplayName("commands with keys succeed while a member of a new cluster is missing")
  void queueOfKeys() {
    play(Entrance.CLIENT_OF_LEADER, distant(700, 100, 1), STREAM, Event.LATE_MEMBER, 1_500);
  }

  @Test
  @DisplayName("a short timeout succeeds behind keys, and each oracle rejects a spoiled run")
  void shortTimeoutBehindKeys() {
    CallerHistory real =
        play(Entrance.CLIENT_OF_LEADER, distant(700, 50, 2), STREAM, Event.LATE_MEMBER, 1_500);

    UnaryOperator<Call> failed = call ->
        new Call(call.at(), call.end(), call.hasKey(), 0, 1, new UnavailableException("spoiled"));
    assertRejects(CallerOracle.NOTHING_FAILS, real, failed);
    assertRejects(CallerOracle.NO_TRACE, real, failed);
    assertRejects(
        CallerOracle.NO_TRACE, real, call -> new Call(call.at(), call.end(), false, 0, 2, null));
    assertRejects(
        CallerOracle.IN_ORDER,
        real,
        call -> new Call(call.at(), call.end(), false, -call.index(), 1, call.failure()));
  }

  private static void assertRejects(
      CallerOracle oracle, CallerHistory real, UnaryOperator<Call> spoil) {
    List<Call> calls = real.veteran().stream().map(spoil).toList();
    CallerHistory spoiled =
        new CallerHistory(real.plan(), real.begin(), real.recoveredAt(), calls, real.newcomer());
    assertThat(oracle.judge(spoiled).result()).isEqualTo(Verdict.Result.FAILED);
  }
}
