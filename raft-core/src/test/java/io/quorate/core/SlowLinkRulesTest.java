// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Messages that take longer than an election timeout. */
class SlowLinkRulesTest {
  private final Server server = new Server(
      Server.options().with(options -> {
        options.checkQuorum = true;
        options.stickiness = true;
        options.quiescence = true;
      }),
      RecoveredLog.bootstrap(voters(A, B, C)));

  /** Repeats an input for some election timeouts. Returns the effects. */
  private List<Effect> repeat(Input input, int timeouts) {
    List<Effect> effects = new ArrayList<>();
    for (int i = 0; i < 4 * timeouts; i++) {
      server.step(input);
      server.pass(T / 4);
      effects.addAll(server.settle());
    }
    return effects;
  }

  private void follow() {
    server.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    server.settle();
  }

  private void lead() {
    server.becomeLeader();
    server.receiveAccepted(B, 1);
    server.flush();
  }

  private static List<LogEntry> entriesTo(NodeId follower, List<Effect> effects) {
    return sent(effects).stream()
        .filter(message -> message instanceof AppendEntries && message.to().equals(follower))
        .flatMap(message -> ((AppendEntries) message).entries().stream())
        .toList();
  }

  @Test
  @DisplayName("bytes of the leader delay the election, but not for ever, and get no answer")
  void delaysElection() {
    follow();

    assertThat(sent(repeat(new Input.BytesArriving(B), SlowLinkRules.MAX_TIMEOUTS)))
        .isEmpty();
    server.receiveVoteRequest(C, 2, new EntryId(1, 1));
    assertThat(server.core.status().term()).isEqualTo(1);

    repeat(new Input.BytesArriving(B), 2);
    assertThat(server.core.role()).isEqualTo(RaftRole.CANDIDATE);
  }

  @Test
  @DisplayName("neither bytes of another server nor bytes to the leader delay an election")
  void otherBytes() {
    follow();
    long deadline = server.core.nextDeadline();
    server.now += T / 2;

    server.step(new Input.BytesArriving(C));
    server.step(new Input.BytesDelivered(B));

    assertThat(server.core.nextDeadline()).isEqualTo(deadline);
  }

  @Test
  @DisplayName("bytes do not start the timer of a quiescent follower")
  void quiescentFollower() {
    follow();
    server.receiveAppend(B, 1, new EntryId(1, 1), 1);
    server.settle();
    server.step(new Input.Applied(1));
    server.receive(
        new AppendEntries(LogId.FIRST, B, A, 1, 1, new EntryId(1, 1), List.of(), 1, 0, true));

    repeat(new Input.BytesArriving(B), 1);
    repeat(new Input.TimePassed(), 3);

    assertThat(server.core.role()).isEqualTo(RaftRole.FOLLOWER);
  }

  @Test
  @DisplayName("bytes to a follower keep the leader, but not for ever, and confirm no read")
  void keepsLeader() {
    lead();
    server.propose("large");
    server.read("read");

    List<Effect> effects = repeat(new Input.BytesDelivered(B), SlowLinkRules.MAX_TIMEOUTS);
    assertThat(server.core.role()).isEqualTo(RaftRole.LEADER);
    assertThat(only(Effect.ReadsReady.class, effects)).isEmpty();
    assertThat(server.core.healthFacts().progressAt().get(B)).isGreaterThan(server.now - T);

    assertThat(only(Effect.SteppedDown.class, repeat(new Input.BytesDelivered(B), 2)))
        .hasSize(1);
  }

  @Test
  @DisplayName("bytes from a follower keep the leader, and those of a stranger do not")
  void bytesFromFollower() {
    lead();
    assertThat(only(Effect.SteppedDown.class, repeat(new Input.BytesArriving(B), 5)))
        .isEmpty();
    assertThat(only(Effect.SteppedDown.class, repeat(new Input.BytesArriving(NodeId.of("x")), 2)))
        .hasSize(1);
  }

  @Test
  @DisplayName("bytes are no progress for a follower to which no entries are on their way")
  void noProgress() {
    lead();
    server.now = T / 2;

    server.step(new Input.BytesDelivered(B));
    server.step(new Input.BytesDelivered(C));

    assertThat(server.core.healthFacts().progressAt()).containsEntry(B, 0L).containsEntry(C, 0L);
  }

  @Test
  @DisplayName("a leader sends entries again after a refusal, but not after late heartbeats")
  void sendsOnce() {
    lead();
    server.propose("large");
    assertThat(entriesTo(B, server.settle())).hasSize(1);

    for (int i = 0; i < 10; i++) {
      server.pass(T / 2);
      server.receiveAccepted(B, 1);
      assertThat(entriesTo(B, server.flush())).isEmpty();
    }

    server.receiveAnswer(B, 1, new Refused(new EntryId(2, 1), new EntryId(1, 1)));
    assertThat(entriesTo(B, server.flush())).hasSize(1);
  }

  @Test
  @DisplayName("refusals that look old make the leader probe only after two timeouts in vain")
  void oldRefusals() {
    lead();
    Refused old = new Refused(new EntryId(1, 1), EntryId.NONE);
    server.receiveAnswer(B, 1, old);
    server.propose("x");
    assertThat(entriesTo(B, server.settle())).hasSize(1);
    server.receiveAnswer(B, 1, old);
    assertThat(entriesTo(B, server.flush())).isEmpty();

    server.now += 2 * T;
    server.receiveAnswer(B, 1, old);
    assertThat(entriesTo(B, server.flush())).hasSize(1);
  }

  @Test
  @DisplayName("a probe leaves out a large entry, which follows when the probe is accepted")
  void smallProbe() {
    lead();
    server.propose("x".repeat(100_000));
    server.settle();

    server.receiveAnswer(B, 1, new Refused(new EntryId(2, 1), new EntryId(1, 1)));
    assertThat(entriesTo(B, server.flush())).isEmpty();

    server.receiveAccepted(B, 1);
    assertThat(entriesTo(B, server.flush())).hasSize(1);
  }

  /** Lets a learner ask ten times in each timeout. Returns the number of copies that it gets. */
  private long copiesWithin(int timeouts, Input meanwhile) {
    long copies = 0;
    for (int i = 0; i < 10 * timeouts; i++) {
      follow();
      server.receive(new CopyEntries(LogId.FIRST, C, A, 1, EntryId.NONE));
      copies +=
          sent(server.flush()).stream().filter(CopiedEntries.class::isInstance).count();
      server.now += T / 10;
      server.step(meanwhile);
    }
    return copies;
  }

  @Test
  @DisplayName("a source sends the same entries to a learner after ever longer pauses")
  void growingPauses() {
    assertThat(copiesWithin(10, new Input.TimePassed())).isEqualTo(5);
  }

  @Test
  @DisplayName("a source does not send entries again while their bytes reach the learner")
  void copiesOnce() {
    assertThat(copiesWithin(10, new Input.BytesDelivered(C))).isEqualTo(1);
    assertThat(copiesWithin(1, new Input.TimePassed())).isEqualTo(1);
  }
}
