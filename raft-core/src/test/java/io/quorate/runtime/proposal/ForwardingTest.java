// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ProposeResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Commands that one server sends to the leader. Node {@code a} is the sender or the leader. */
class ForwardingTest extends PlayedLeader {
  @Test
  @DisplayName("a follower sends a command to the leader, and answers after it has applied it")
  void follower() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    TrackedRequest<Applied<String>> y = node.propose("y");
    Propose request = onlyRequest();
    assertThat(request.to()).isEqualTo(B);
    assertThat(commands(request)).containsExactly("x", "y");

    answer(request, Result.APPENDED);
    assertThat(x.future()).as("before the commit").isNotDone();
    commit(request);

    assertThat(x.result()).isEqualTo(new Applied<>("x done", last.index() - 1, 1));
    assertThat(y.result()).isEqualTo(new Applied<>("y done", last.index(), 1));
  }

  @Test
  @DisplayName("a follower recognises its command although the leader's answer is lost (U2)")
  void withoutAnswer() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    commit(onlyRequest());

    assertThat(x.result().result()).isEqualTo("x done");
  }

  @Test
  @DisplayName("the next leader gets the commands that the last one did not commit")
  void replaced() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    node.propose("y");
    answer(onlyRequest(), Result.APPENDED);
    elect(C);
    assertThat(x.future()).isNotDone();

    Propose again = onlyRequest();
    assertThat(again.to()).isEqualTo(C);
    assertThat(commands(again)).containsExactly("x", "y");
    commit(again);

    assertThat(x.result().index()).isEqualTo(last.index() - 1);
    assertThat(node.applied).containsExactly("x", "y");
  }

  @Test
  @DisplayName("the leader gets a refused command again after a pause")
  void refused() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    Propose request = onlyRequest();
    answer(request, Result.REFUSED);
    assertThat(sent(Propose.class)).isEmpty();

    node.workers.pass(PAUSE);
    assertThat(onlyRequest().commands()).isEqualTo(request.commands());
    assertThat(x.future()).isNotDone();
  }

  @Test
  @DisplayName("a command fails if the leader has no room for it")
  void overloaded() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    answer(onlyRequest(), Result.OVERLOADED);

    assertThat(x.failure()).isInstanceOf(OverloadedException.class);
    assertThat(x.isNeverApplied()).isTrue();
  }

  @Test
  @DisplayName("a repeated command is not refused, because the first copy may be in the log")
  void repeatedAndOverloaded() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    Propose request = onlyRequest();
    node.workers.pass(100_000_000);
    Propose repetition = onlyRequest();
    assertThat(repetition.commands()).isEqualTo(request.commands());
    answer(repetition, Result.OVERLOADED);
    assertThat(x.future()).isNotDone();
    node.workers.pass(PAUSE);
    assertThat(sent(Propose.class)).as("the leader needs a longer pause").isEmpty();
    node.workers.pass(490_000_000);
    Propose again = onlyRequest();
    commit(request);
    commit(again);

    assertThat(x.result().result()).isEqualTo("x done");
    assertThat(node.applied).containsExactly("x");
  }

  @Test
  @DisplayName("without retries, a refused repetition does not blame a snapshot")
  void refusedRepetition() {
    RaftConfig once = SteppedNode.CONFIG.toBuilder().retries(false).build();
    node = new SteppedNode(once, FaultyStorage.inMemory(), A, B, C);
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    onlyRequest();
    node.workers.pass(100_000_000);
    answer(onlyRequest(), Result.REFUSED);

    assertThat(x.failure())
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("the leader has refused it, but may have got it before");
  }

  @Test
  @DisplayName("messages to a former leader do not delay those to the next one")
  void manyBytesAtTheFormerLeader() {
    follow();
    for (int i = 0; i < 4; i++) {
      node.propose("x".repeat(1 << 20));
    }
    node.workers.pass(2_000_000_000);
    assertThat(sent(Propose.class)).isNotEmpty();
    elect(C);
    node.workers.pass(PAUSE);

    assertThat(sent(Propose.class))
        .isNotEmpty()
        .allMatch(request -> request.to().equals(C));
  }

  @Test
  @DisplayName("a command that arrives when this server begins an election does not get lost")
  void proposedAtTheElectionTimeout() {
    node = new SteppedNode(A);
    follow();
    node.workers.stall(3 * SteppedNode.CONFIG.electionTimeout().toNanos());
    TrackedRequest<Applied<String>> x = node.propose("x");
    node.workers.pass(SteppedNode.CONFIG.electionTimeout().toNanos());

    assertThat(node.node.status().role()).isEqualTo(RaftRole.LEADER);
    assertThat(x.result().result()).isEqualTo("x done");
  }

  @Test
  @DisplayName("a command that was rejected with its session is proposed in the next session (U4)")
  void endedSession() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    Propose request = onlyRequest();
    TrackedRequest<Applied<String>> y = node.propose("y");
    Propose later = onlyRequest();
    endSessions();
    commit(request);
    node.workers.pass(PAUSE);
    Propose opening = onlyRequest();
    commit(opening);
    node.workers.pass(PAUSE);
    Propose again = onlyRequest();
    assertThat(commands(again)).containsExactly("x", "y");
    commit(later);
    assertThat(node.applied).isEmpty();
    commit(again);

    assertThat(x.result().result()).isEqualTo("x done");
    assertThat(y.result().result()).isEqualTo("y done");
    assertThat(node.applied).hasSize(2);
  }

  @Test
  @DisplayName("a command gets no number in a session whose end is known in the same batch (U4)")
  void proposedAtTheEndOfTheSession() {
    follow();
    node.propose("x");
    Propose request = onlyRequest();
    endSessions();
    LogEntry rejected =
        new LogEntry(last.index() + 1, term, request.kind(), request.commands().get(0));
    node.append(leader, term, last, rejected.index(), rejected);
    last = rejected.id();
    while (node.workers.run("loop") || node.workers.run("log-writer")) {
      // The applier must wait.
    }
    TrackedRequest<Applied<String>> late = node.propose("late");
    node.workers.run("apply");
    commit(onlyRequest());
    node.workers.pass(PAUSE);
    commit(onlyRequest());

    assertThat(late.result().result()).isEqualTo("late done");
  }

  @Test
  @DisplayName("a refusal counts only for the copy in the refused message")
  void refusalOfAnEarlierSession() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    Propose request = onlyRequest();
    node.workers.pass(100_000_000);
    Propose repetition = onlyRequest();
    endSessions();
    commit(request);
    node.workers.pass(PAUSE);
    commit(onlyRequest());
    node.workers.pass(PAUSE);
    Propose again = onlyRequest();
    answer(repetition, Result.OVERLOADED);
    assertThat(x.future()).isNotDone();
    commit(again);

    assertThat(x.result().result()).isEqualTo("x done");
  }

  @Test
  @DisplayName("without an entry or an answer, the outcome is unknown at the deadline")
  void deadline() {
    follow();
    TrackedRequest<Applied<String>> x = node.propose("x");
    Propose request = onlyRequest();
    node.workers.pass(2 * SteppedNode.CONFIG.requestTimeout().toNanos());

    assertThat(x.failure()).isInstanceOf(OutcomeUnknownException.class);
    assertThat(sent(Propose.class))
        .isNotEmpty()
        .allMatch(repetition -> repetition.commands().equals(request.commands()));
  }

  @Test
  @DisplayName("a leader appends the commands of others, and answers each message")
  void leader() {
    node.leading();
    long ownTerm = node.node.status().term();
    node.acknowledge();
    node.workers.runAll();
    node.transport.takeSent();
    long before = node.node.status().lastIndex();
    node.transport.deliver(request(B, ownTerm));

    assertThat(sent(ProposeResponse.class))
        .containsExactly(new ProposeResponse(LogId.FIRST, A, B, ownTerm, 1, Result.APPENDED));
    assertThat(node.node.status().lastIndex()).isEqualTo(before + 2);

    node.transport.deliver(request(B, ownTerm));
    assertThat(sent(ProposeResponse.class)).as("answers to a repeated message").isEmpty();
    assertThat(node.node.status().lastIndex()).isEqualTo(before + 2);
  }

  @Test
  @DisplayName("a former leader does not refuse a repeated message whose commands it has appended")
  void repeatedAfterTheEndOfTheTerm() {
    node.leading();
    Propose request = request(B, node.node.status().term());
    node.transport.deliver(request);
    assertThat(sent(ProposeResponse.class)).hasSize(1);
    node.node.stepDown();
    node.workers.runAll();
    node.transport.deliver(request);

    assertThat(node.node.status().role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(sent(ProposeResponse.class)).isEmpty();
  }

  @Test
  @DisplayName(
      "a server that has not led in this life neither denies nor sends on the commands of others")
  void onlyOnce() {
    follow();
    node.transport.deliver(request(C, 1));

    assertThat(node.transport.takeSent())
        .noneMatch(sent -> sent instanceof Propose || sent instanceof ProposeResponse);
  }

  private static Propose request(NodeId from, long term) {
    return new Propose(
        LogId.FIRST,
        from,
        A,
        term,
        1,
        false,
        EntryKind.SESSION_COMMAND,
        List.of(Bytes.utf8("x"), Bytes.utf8("y")));
  }
}
