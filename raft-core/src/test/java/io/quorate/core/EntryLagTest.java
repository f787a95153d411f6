// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The time of entries does not lag and then jump (K10). All errors are in milliseconds. */
class EntryLagTest {
  private static final long START = 1_800_000_000_000L;
  private static final long MINUTE = 60_000;

  private Server server = new Server();

  private long trueTime() {
    return START + server.now / 1_000_000;
  }

  private void pass(long millis) {
    server.now += millis * 1_000_000;
  }

  private void setOwnClock(long error) {
    server.step(new Input.ClockRead(trueTime() + error));
  }

  /** Lets the server win an election with the vote of b, which takes this long to arrive. */
  private void elect(long errorOfB, long delay) {
    server.step(new Input.ElectionTimeout());
    server.settle();
    long clock = trueTime() + errorOfB;
    pass(delay);
    long term = server.core.status().term();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, term, true, 0, clock));
    server.settle();
  }

  /** Receives an answer whose clock differs from the true time, because it is wrong or late. */
  private void answer(NodeId from, long round, long error) {
    FollowerReport report = new ReportBuilder().clockMillis(trueTime() + error).build();
    long term = server.core.status().term();
    long session = from.equals(B) ? 1 : 2;
    server.receive(new AppendEntriesResponse(
        LogId.FIRST, from, A, term, session, round, new Accepted(0), 0, report));
  }

  /** Receives a refusal of c that has the current term, whichever term the request had. */
  private void refuse(boolean isOfVote, long error) {
    long clock = trueTime() + error;
    long term = server.core.status().term();
    FollowerReport report = new ReportBuilder().clockMillis(clock).build();
    Refused refused = new Refused(new EntryId(1, 1), EntryId.NONE);
    server.receive(
        isOfVote
            ? new RequestVoteResponse(LogId.FIRST, C, A, term, false, 0, clock)
            : new AppendEntriesResponse(LogId.FIRST, C, A, term, 0, 0, refused, 0, report));
  }

  /** Lets the leader send heartbeats, and returns their round. */
  private long heartbeat() {
    server.pass(Server.T);
    return Server.sent(server.flush()).stream()
        .mapToLong(message -> ((AppendEntries) message).round())
        .max()
        .orElseThrow();
  }

  private long errorOfNextEntry() {
    server.propose("x");
    return only(Effect.Persist.class, server.settle()).get(0).entries().get(0).time() - trueTime();
  }

  private void followC() {
    LogEntry entry = new LogEntry(1, 1, trueTime(), EntryKind.NO_OP, Bytes.EMPTY);
    server.receiveAppend(C, 1, EntryId.NONE, 0, entry);
    server.settle();
  }

  private void leadWithRightClocks() {
    setOwnClock(0);
    elect(0, 0);
    answer(C, 0, 0);
  }

  @ParameterizedTest
  @DisplayName(
      "one wrong clock and a missing server do not change the time, even after an idle day")
  @CsvSource({"0, -60000", "0, 60000", "-60000, 0", "60000, 0", "0, -2000", "-2000, 0"})
  void oneWrongClock(long own, long ofB) {
    setOwnClock(own);
    followC();
    pass(24 * 60 * MINUTE);
    elect(ofB, 0);
    assertThat(server.core.entryTime()).isEqualTo(trueTime());

    for (int i = 0; i < 3; i++) {
      pass(5000);
      answer(B, heartbeat(), ofB);
      assertThat(errorOfNextEntry()).isZero();
    }
    pass(5000);
    answer(C, heartbeat(), 0);
    assertThat(errorOfNextEntry()).isZero();
  }

  @ParameterizedTest
  @DisplayName("a wrong clock that jumps or is corrected does not change the time")
  @ValueSource(longs = {0, MINUTE, -2 * MINUTE})
  void jumpingClock(long laterError) {
    setOwnClock(0);
    followC();
    elect(-MINUTE, 0);
    pass(5000);
    assertThat(errorOfNextEntry()).isZero();
    pass(5000);
    answer(B, heartbeat(), laterError);
    assertThat(errorOfNextEntry()).isZero();
  }

  @ParameterizedTest
  @DisplayName("a leader that was down for 10 s knows the time beside one wrong clock")
  @CsvSource({"0, -60000", "0, 60000", "-60000, 0", "60000, 0"})
  void restartedLeader(long own, long ofB) {
    HardState initial = HardState.INITIAL;
    HardState before = new HardState(
        1, null, 0, 0, 0, 0, List.of(), initial.cluster(), initial.fork(), START - 10_000);
    server = new Server(Server.options(), Server.storedLog(before, 1));
    setOwnClock(own);
    elect(ofB, 0);
    assertThat(server.core.entryTime()).isEqualTo(trueTime());
  }

  @Test
  @DisplayName("a late vote does not make the first entry old")
  void lateVote() {
    setOwnClock(0);
    elect(0, 3500);
    assertThat(server.core.entryTime()).isEqualTo(trueTime());
  }

  @ParameterizedTest
  @DisplayName(
      "answers that come later and later do not hold the time back, nor does a wrong leader")
  @ValueSource(longs = {0, -MINUTE, MINUTE})
  void lateAnswers(long own) {
    leadWithRightClocks();
    setOwnClock(own);
    for (long delay = 1000; delay < MINUTE; delay *= 2) {
      long round = heartbeat();
      pass(delay);
      answer(B, round, -delay);
      answer(C, round, -delay);
      assertThat(errorOfNextEntry()).isZero();
    }
  }

  @ParameterizedTest
  @DisplayName("a refusal may be older than the election, so it does not prove a slow clock")
  @ValueSource(booleans = {true, false})
  void oldRefusal(boolean isOfVote) {
    setOwnClock(0);
    followC();
    pass(5000);
    elect(-MINUTE, 0);
    refuse(isOfVote, -3000);
    refuse(isOfVote, -2000);
    pass(1000);
    assertThat(errorOfNextEntry()).isZero();

    answer(C, 0, -MINUTE);
    pass(1000);
    assertThat(errorOfNextEntry()).as("error after an acceptance").isEqualTo(-1000);
  }

  @Test
  @DisplayName("a refusal still proves which time a clock has reached")
  void refusalAhead() {
    setOwnClock(0);
    elect(MINUTE, 0);
    pass(1);
    refuse(/* isOfVote= */ true, MINUTE);
    assertThat(errorOfNextEntry()).isEqualTo(MINUTE);
  }

  @Test
  @DisplayName("the time stands still once a round has shown that two clocks were set back")
  void clocksSetBack() {
    leadWithRightClocks();
    assertThat(heartbeat()).as("round while the clocks are known").isZero();
    answer(B, 0, -MINUTE);
    answer(C, 0, -MINUTE);
    long round = heartbeat();
    assertThat(heartbeat()).as("round while one is under way").isEqualTo(round);
    pass(50);

    // These answers may have been on their way for a minute.
    answer(B, round - 1, -MINUTE);
    answer(C, round - 1, -MINUTE);
    assertThat(errorOfNextEntry()).isZero();

    answer(B, round, -MINUTE);
    answer(C, round, -MINUTE);
    pass(5000);
    assertThat(errorOfNextEntry()).isEqualTo(-5000);
    assertThat(heartbeat()).as("round after the answers").isEqualTo(round);
  }

  @Test
  @DisplayName("the time steps forward at once to what two clocks have reached")
  void stepsForward() {
    leadWithRightClocks();
    pass(1);
    answer(B, 0, MINUTE);
    answer(C, 0, 2 * MINUTE);
    assertThat(errorOfNextEntry()).isEqualTo(MINUTE);
  }
}
