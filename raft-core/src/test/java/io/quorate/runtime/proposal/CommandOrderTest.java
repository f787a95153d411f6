// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.NotLeaderException;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ProposeResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The order of the commands of node {@code a}, and of those that it gets as the leader. */
class CommandOrderTest extends PlayedLeader {
  private static final long REPEAT = 100_000_000;

  private Propose forward(String command) {
    node.propose(command);
    return onlyRequest();
  }

  private static boolean isChained(Propose message) {
    return message.chained();
  }

  private List<String> forwardedAfter(long nanos) {
    node.workers.pass(nanos);
    return sent(Propose.class).stream()
        .flatMap(message -> commands(message).stream())
        .toList();
  }

  @Test
  @DisplayName("a message is chained while an earlier one has no answer, also when it is repeated")
  void chain() {
    follow();
    assertThat(isChained(forward("x"))).isFalse();
    node.workers.pass(REPEAT / 2);
    assertThat(isChained(forward("y"))).isTrue();
    node.workers.pass(REPEAT / 2);

    List<Propose> repeated = sent(Propose.class);
    assertThat(repeated).flatMap(PlayedLeader::commands).containsExactly("x", "y");
    assertThat(repeated).map(CommandOrderTest::isChained).containsExactly(false, true);
    repeated.forEach(message -> answer(message, Result.APPENDED));
    assertThat(isChained(forward("z"))).isFalse();
  }

  @Test
  @DisplayName("a new command waits for one that a former leader may have lost (U15)")
  void behindAnEarlierTerm() {
    follow();
    answer(forward("x"), Result.APPENDED);
    node.append(C, term + 1, last, last.index());
    node.propose("y");
    assertThat(forwardedAfter(PAUSE)).isEmpty();

    elect(C);
    assertThat(commands(onlyRequest())).containsExactly("x", "y");
  }

  @Test
  @DisplayName("behind a lost message, commands keep their order and do not fail without retries")
  void lostMessage() {
    RaftConfig once = SteppedNode.CONFIG.toBuilder().retries(false).build();
    node = new SteppedNode(once, FaultyStorage.inMemory(), A, B, C);
    follow();
    forward("lost");
    Propose refused = forward("refused");
    forward("unanswered");
    answer(refused, Result.REFUSED);
    node.propose("new");

    assertThat(forwardedAfter(PAUSE)).containsExactly("lost", "refused", "unanswered", "new");
  }

  @Test
  @DisplayName("a command that fails leaves a gap, and does not stop later ones")
  void gap() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    Propose first = onlyRequest();
    Propose second = forward("y");
    answer(first, Result.OVERLOADED);
    node.propose("z");
    answer(second, Result.REFUSED);

    assertThat(x.failure()).isInstanceOf(OverloadedException.class);
    assertThat(forwardedAfter(PAUSE)).containsExactly("y", "z");
  }

  @Test
  @DisplayName("commands wait behind one that an overloaded leader refused, until it is committed")
  void behindOverload() {
    follow();
    Propose first = forward("x");
    node.workers.pass(REPEAT);
    answer(onlyRequest(), Result.OVERLOADED);
    var hasty = SteppedNode.track("hasty", node.node.propose("hasty", Duration.ofMillis(20)));
    node.propose("y");
    assertThat(forwardedAfter(REPEAT)).isEmpty();
    assertThat(hasty.failure()).isInstanceOf(OverloadedException.class);

    commit(first);
    assertThat(forwardedAfter(PAUSE)).containsExactly("y");
  }

  @Test
  @DisplayName("a small command does not pass a large one for which the window has no room")
  void fullWindow() {
    follow();
    for (int i = 0; i < 4; i++) {
      node.propose("x".repeat(1 << 20));
    }
    node.propose("y");
    List<Propose> fitting = sent(Propose.class);
    assertThat(fitting).hasSize(3);
    answer(fitting.get(0), Result.APPENDED);

    assertThat(forwardedAfter(PAUSE)).map(String::length).containsExactly(1 << 20, 1);
  }

  @Test
  @DisplayName("a new leader's own command does not pass one whose session turns out to have ended")
  void leaderWithAnEndedSession() {
    node = new SteppedNode(A);
    follow();
    endSessions();
    CompletableFuture<?> x = node.node.propose("x", Duration.ofMinutes(1));
    answer(onlyRequest(), Result.APPENDED);
    node.workers.stall(3 * SteppedNode.CONFIG.electionTimeout().toNanos());
    node.propose("y");
    node.workers.pass(SteppedNode.CONFIG.electionTimeout().toNanos());

    assertThat(x).isCompleted();
    assertThat(node.applied).containsExactly("x", "y");
  }

  @Test
  @DisplayName("the commands of a client wait for room in the window, and do not go back")
  void clientAtFullWindow() {
    follow();
    var admission = node.served().admission();
    List<CompletableFuture<?>> outcomes = new ArrayList<>();
    for (int number = 1; number <= 5; number++) {
      Bytes command = Bytes.utf8("x".repeat(number < 5 ? 1 << 20 : 1));
      var proposal = admission.prepareEncoded(
          EntryKind.SESSION_COMMAND,
          SessionCommand.payload(new SessionId(1, 1), number, 1, command),
          Duration.ofMinutes(1));
      proposal.follow(number == 1 ? 0 : 1);
      outcomes.add(admission.submit(proposal));
    }
    List<Propose> fitting = sent(Propose.class);
    assertThat(fitting).hasSize(3);
    assertThat(forwardedAfter(PAUSE)).isEmpty();

    answer(fitting.get(0), Result.APPENDED);
    assertThat(forwardedAfter(0)).map(String::length).containsExactly(1 << 20, 1);
    assertThat(outcomes).noneMatch(CompletableFuture::isDone);
  }

  @Test
  @DisplayName("a command that a known leader has not taken names that leader")
  void knownLeader() {
    commit(EntryKind.NO_OP, Bytes.EMPTY);
    var hasty = SteppedNode.track("hasty", node.node.propose("hasty", Duration.ofMillis(20)));
    node.workers.pass(REPEAT);

    assertThat(hasty.failure())
        .isInstanceOf(NotLeaderException.class)
        .hasMessageStartingWith("b leads");
  }

  @Test
  @DisplayName("a leader appends a chained message only behind the one before")
  void leaderChecks() {
    node.leading();
    assertThat(resultOf(1, false)).isEqualTo(Result.APPENDED);
    assertThat(resultOf(2, true)).isEqualTo(Result.APPENDED);
    assertThat(resultOf(4, true)).isEqualTo(Result.REFUSED);
    assertThat(resultOf(5, true)).isEqualTo(Result.REFUSED);
    for (long number = 7; number < 20; number += 3) {
      assertThat(resultOf(number, false)).as("unchained, with losses").isEqualTo(Result.APPENDED);
    }
  }

  private Result resultOf(long number, boolean chained) {
    long own = node.node.status().term();
    node.transport.deliver(new Propose(
        LogId.FIRST,
        B,
        A,
        own,
        number,
        chained,
        EntryKind.SESSION_COMMAND,
        List.of(Bytes.utf8("x"))));
    return sent(ProposeResponse.class).get(0).result();
  }
}
