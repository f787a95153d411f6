// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.ChangeProgress.NewVoter;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.model.EntryId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Learners that cannot catch up, so that the leader removes them again. */
class GivingUpTest {
  private static final NodeId D = NodeId.of("d");
  private static final NodeId E = NodeId.of("e");

  private record Add(MembershipChange change) implements ChangeRequest {}

  private final Server server = new Server().becomeLeader();

  @BeforeEach
  void commitFirstEntry() {
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.flush();
  }

  private void add(NodeId... nodes) {
    MembershipChange change = MembershipChange.NONE;
    for (NodeId node : nodes) {
      change = change.addVoter(node);
    }
    server.step(new Input.Change(new Add(change)));
    commitAll();
  }

  private void commitAll() {
    server.flush();
    server.completeWrites();
    server.receiveAccepted(B, server.core.status().last().index());
    server.flush();
  }

  private void learnerAccepts(long index) {
    learnerAccepts(D, index);
  }

  private void learnerAccepts(NodeId learner, long index) {
    // The leader numbers its sessions in the order in which it adds members.
    long session = learner.equals(D) ? 3 : 4;
    server.receiveAnswer(learner, session, new Accepted(index));
  }

  /** Returns the outcome of the change after a time in which the learner does not answer. */
  private @Nullable ChangeOutcome outcomeAfter(long time) {
    server.now += time;
    server.step(new Input.TimePassed());
    List<Effect.ChangeEnded> first = only(Effect.ChangeEnded.class, server.flush());
    server.completeWrites();
    server.receiveAccepted(B, server.core.status().last().index());
    List<Effect.ChangeEnded> then = only(Effect.ChangeEnded.class, server.flush());
    assertThat(first).as("before the removal is committed").isEmpty();
    return then.isEmpty() ? null : then.get(0).outcome();
  }

  @Test
  @DisplayName("M16: a leader removes a learner that does not answer for ten election timeouts")
  void neverAnswers() {
    add(D);
    assertThat(server.core.status().configuration().learners()).containsExactly(D);
    assertThat(outcomeAfter(10 * T - 1)).isNull();

    assertThat(outcomeAfter(1))
        .isInstanceOfSatisfying(
            ChangeOutcome.GivenUp.class,
            given -> assertThat(given.reason()).contains("d has not answered"));
    assertThat(server.core.status().configuration().isMember(D)).isFalse();
    assertThat(server.core.status().configuration()).isEqualTo(Server.voters(A, B, C));
  }

  @Test
  @DisplayName("the reason contains the address of a learner that does not answer")
  void namesAddress() {
    server.step(new Input.Change(new Add(MembershipChange.NONE.addVoter(D, "host:1"))));
    commitAll();
    assertThat(String.valueOf(outcomeAfter(10 * T))).contains("d at host:1 has not answered");
  }

  @Test
  @DisplayName("M16: a leader keeps its other learners when it removes one that cannot catch up")
  void keepsOtherLearners() {
    server.step(new Input.Change(new Add(MembershipChange.NONE.addLearner(E))));
    commitAll();
    add(D);
    assertThat(outcomeAfter(10 * T)).isInstanceOf(ChangeOutcome.GivenUp.class);
    assertThat(server.core.status().configuration().learners()).containsExactly(E);
  }

  @Test
  @DisplayName("M16: a leader removes a learner that never installs the snapshot")
  void neverInstallsTheSnapshot() {
    server.step(new Input.Applied(1));
    server.step(new Input.SnapshotCreated(Objects.requireNonNull(server.core.snapshotAt(1))));
    server.step(new Input.Compact(1));
    add(D);
    long learnerSession = 3;
    server.receiveAnswer(D, learnerSession, new Refused(new EntryId(2, 1), EntryId.NONE));
    ChangeOutcome outcome = null;
    int attempts = 0;
    while (outcome == null && attempts < 100) {
      assertThat(only(Effect.SendSnapshot.class, server.flush())).hasSizeLessThan(2);
      attempts++;
      server.step(new Input.SnapshotFailed(D, learnerSession));
      learnerAccepts(0);
      outcome = outcomeAfter(T);
    }
    assertThat(attempts).isEqualTo(10);
    assertThat(outcome).isInstanceOf(ChangeOutcome.GivenUp.class);
  }

  @Test
  @DisplayName("M16: a learner that accepts a new entry has ten more election timeouts")
  void stopsAfterSomeProgress() {
    add(D);
    outcomeAfter(9 * T);
    learnerAccepts(1);
    assertThat(outcomeAfter(9 * T)).isNull();

    assertThat(outcomeAfter(T))
        .isInstanceOfSatisfying(
            ChangeOutcome.GivenUp.class,
            given -> assertThat(given.reason()).contains("d has made no progress"));
  }

  @Test
  @DisplayName("M16: a leader removes a learner that was too slow in twenty rounds")
  void alwaysTooSlow() {
    add(D);
    ChangeOutcome outcome = null;
    int rounds = 0;
    while (outcome == null && rounds < 100) {
      rounds++;
      long before = server.core.status().last().index();
      server.propose("x" + rounds);
      commitAll();
      server.now += T;
      learnerAccepts(before);
      server.flush();
      outcome = outcomeAfter(0);
    }
    assertThat(rounds).isEqualTo(20);
    assertThat(outcome)
        .isInstanceOfSatisfying(
            ChangeOutcome.GivenUp.class,
            given -> assertThat(given.reason()).contains("does not keep up"));
    assertThat(server.core.status().configuration().isMember(D)).isFalse();
  }

  @Test
  @DisplayName("M16: a leader promotes a learner that has caught up, and does not remove it later")
  void promoted() {
    add(D);
    learnerAccepts(2);
    server.flush();
    assertThat(server.core.status().configuration().voters()).containsExactly(A, B, C, D);
    server.now += 20 * T;
    server.step(new Input.TimePassed());
    server.flush();
    assertThat(server.core.status().configuration().voters()).containsExactly(A, B, C, D);
  }

  @Test
  @DisplayName("M16: a learner that has caught up can wait for another one without a time limit")
  void oneWaitsForTheOther() {
    add(D, E);
    learnerAccepts(E, 2);
    outcomeAfter(9 * T);
    learnerAccepts(D, 1);
    assertThat(outcomeAfter(9 * T)).isNull();
    learnerAccepts(D, 2);
    server.flush();
    assertThat(server.core.status().configuration().voters()).hasSize(3);

    // The first round took too long. The second one ends at once.
    learnerAccepts(D, 2);
    server.flush();
    assertThat(server.core.status().configuration().voters()).containsExactly(A, B, C, D, E);
  }

  @Test
  @DisplayName("M16: a deposed leader keeps the learner and reports an unknown outcome")
  void deposed() {
    add(D);
    server.step(new Input.StepDown());

    assertThat(only(Effect.ChangeEnded.class, server.flush()))
        .singleElement()
        .satisfies(ended -> assertThat(ended.outcome()).isInstanceOf(ChangeOutcome.Unknown.class));
    assertThat(server.core.status().configuration().learners()).containsExactly(D);
  }

  private List<ChangeOutcome> ask(MembershipChange change) {
    server.step(new Input.Change(new Add(change)));
    return only(Effect.ChangeEnded.class, server.flush()).stream()
        .map(Effect.ChangeEnded::outcome)
        .toList();
  }

  @Test
  @DisplayName("removing one new voter cancels the whole change, so the replaced server stays")
  void cancelled() {
    ask(MembershipChange.NONE.addVoter(D).addVoter(E).remove(C));
    commitAll();
    assertThat(ask(MembershipChange.NONE.remove(D)))
        .containsExactly(
            new ChangeOutcome.GivenUp("the change was cancelled by the removal of [d]"));
    assertThat(outcomeAfter(0)).isEqualTo(new ChangeOutcome.Done(Server.voters(A, B, C)));
    assertThat(server.core.changeProgress()).isNull();
  }

  @Test
  @DisplayName("M5: a cancellation waits until the learner's addition is committed")
  void cancelledEarly() {
    ask(MembershipChange.NONE.addVoter(D));
    assertThat(ask(MembershipChange.NONE.remove(D))).isEmpty();
    assertThat(server.core.lastIndex()).isEqualTo(2);
    commitAll();
    assertThat(outcomeAfter(0)).isEqualTo(new ChangeOutcome.Done(Server.voters(A, B, C)));
  }

  @Test
  @DisplayName("a removal also cancels a change that has found its learner, as a new leader does")
  void cancelledPromotion() {
    ask(MembershipChange.NONE.addLearner(D));
    commitAll();
    add(D);
    assertThat(ask(MembershipChange.NONE.remove(D)))
        .singleElement()
        .isInstanceOf(ChangeOutcome.GivenUp.class);
    assertThat(outcomeAfter(0)).isEqualTo(new ChangeOutcome.Done(Server.voters(A, B, C)));
  }

  @Test
  @DisplayName("any other change is refused, and learns whether and how to cancel")
  void notCancelled() {
    add(D);
    MembershipChange removal = MembershipChange.NONE.remove(D);
    for (MembershipChange other : List.of(
        MembershipChange.NONE.remove(C),
        removal.remove(C),
        removal.addVoter(E),
        removal.priority(A, 1))) {
      assertThat(ask(other).toString()).contains("Refused", "remove d to cancel it");
    }
    assertThat(ask(removal.ifConfigurationIs(Server.voters(A))).toString())
        .contains("was made for");
    learnerAccepts(2);
    server.flush();
    assertThat(ask(removal).toString()).contains("cannot be cancelled");
  }

  @Test
  @DisplayName("a leader knows how much of the snapshot and of the log a new voter has")
  void progress() {
    server.step(new Input.Applied(1));
    server.compact(1);
    add(D);
    server.receiveAnswer(D, 3, new Refused(new EntryId(2, 1), EntryId.NONE));
    server.flush();
    server.step(new Input.SnapshotProgress(D, 3, 10, 50));
    assertThat(server.core.changeProgress().newVoters())
        .containsExactly(new NewVoter(D, 0, 10, 50));
    learnerAccepts(1);
    server.step(new Input.SnapshotProgress(D, 3, 50, 50));
    assertThat(server.core.changeProgress().newVoters()).containsExactly(new NewVoter(D, 1, 0, 0));
    server.step(new Input.StepDown());
    assertThat(server.core.changeProgress()).isNull();
  }
}
