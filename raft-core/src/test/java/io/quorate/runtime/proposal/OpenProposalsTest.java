// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static io.quorate.runtime.SteppedNode.account;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.OutcomeUnknownException;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.proposal.PendingProposal.State;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.RefusedRequests;
import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Events that whole servers reach only with difficulty. */
class OpenProposalsTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final CallbackExecutor callbacks = new CallbackExecutor(List.of(), closedWorker());
  private final RefusedRequests refused =
      new RefusedRequests(SteppedNode.emptyGroup(workers.worker("loop")), workers, callbacks);
  private final OpenProposals<String, String> open =
      new OpenProposals<>(new SplittableRandom(1), callbacks, refused, true);

  /** Returns a worker that lets its callers do the work. */
  private Workers.Worker<Runnable> closedWorker() {
    Workers.Worker<Runnable> events = workers.worker("events");
    events.close(Duration.ZERO);
    return events;
  }

  private static PendingProposal<String, String> command(String text) {
    return new PendingProposal<>(Bytes.utf8(text), text, account(1000), 0, 1000, 0);
  }

  @SuppressWarnings("unchecked") // these tests never look at a result
  private static PendingProposal<String, String> ofClient(String text) {
    PendingProposal<String, ?> command = PendingProposal.ofClient(
        EntryKind.SESSION_COMMAND, Bytes.utf8(text), text, account(1000), 0, 1000);
    return (PendingProposal<String, String>) command;
  }

  private void give(PendingProposal<String, String> command, long term) {
    assertThat(open.begin(command)).isTrue();
    assertThat(open.forOtherLeader(command)).isSameAs(command);
    open.onTaken(command, term);
  }

  /** Opens a session at this index, as the first command for another leader does. */
  private void openSession(PendingProposal<String, String> command, long index) {
    assertThat(open.begin(command)).isTrue();
    Proposal opening = requireNonNull(open.forOtherLeader(command));
    commit(new LogEntry(index, 1, opening.kind(), opening.command()));
    assertThat(refused.takeProposals()).contains(command);
  }

  private void append(PendingProposal<String, String> command, long index, long term) {
    assertThat(open.begin(command)).isTrue();
    assertThat(command.kind()).isEqualTo(EntryKind.COMMAND);
    open.onAppended(command, index, term);
  }

  private List<PendingProposal<String, String>> commit(LogEntry entry) {
    return List.copyOf(
        open.settledBy(new Effect.Apply(List.of(entry), entry.weight(), Map.of(), Map.of())));
  }

  private static LogEntry entry(long index, long term) {
    return new LogEntry(index, term, EntryKind.COMMAND, Bytes.utf8("any"));
  }

  @Test
  @DisplayName("a leader's own command is offered, appended and committed, and has only one copy")
  void statesOnALeader() {
    PendingProposal<String, String> x = command("x");
    assertThat(x.state()).isEqualTo(State.WAITING);
    assertThat(open.begin(x)).isTrue();
    assertThat(x.state()).isEqualTo(State.OFFERED);
    open.onAppended(x, 5, 3);
    assertThat(x.state()).isEqualTo(State.APPENDED);
    assertThat(open.begin(x)).isFalse();
    commit(entry(5, 3));
    assertThat(x.state()).isEqualTo(State.COMMITTED);
    assertThat(open.begin(x)).isFalse();
  }

  @Test
  @DisplayName("the refusal of a repetition leaves the first copy, which may still commit (U10)")
  void statesOnAFollower() {
    PendingProposal<String, String> x = command("x");
    openSession(x, 1);
    assertThat(x.state()).isEqualTo(State.WAITING);
    assertThat(x.mayBeApplied()).isFalse();
    give(x, 1);
    open.onRepeated(x);
    assertThat(x.state()).isEqualTo(State.TAKEN);

    open.onRefused(x, Refusal.NOT_LEADER);
    assertThat(x.state()).isEqualTo(State.WAITING);
    assertThat(x.mayBeApplied()).isTrue();

    assertThat(commit(new LogEntry(2, 1, x.kind(), x.command()))).containsExactly(x);
    assertThat(x.state()).isEqualTo(State.COMMITTED);
    assertThat(open.begin(x)).isFalse();

    open.onRejected(x);
    assertThat(x.state()).isEqualTo(State.WAITING);
    assertThat(x.mayBeApplied()).isFalse();
  }

  @Test
  @DisplayName("a second retry of a forwarded command makes a copy with the same number")
  void retriedWhileTaken() {
    PendingProposal<String, String> x = command("x");
    openSession(x, 1);
    give(x, 1);
    Bytes first = x.command();

    assertThat(open.begin(x)).isTrue();
    assertThat(open.isAt(x, 1)).isTrue();
    assertThat(open.forOtherLeader(x)).isSameAs(x);
    assertThat(x.command()).isEqualTo(first);
    open.onRefused(x, Refusal.NOT_LEADER);
    assertThat(x.mayBeApplied()).isTrue();
  }

  @Test
  @DisplayName("a command that a snapshot may contain never moves to another session (U4)")
  void hiddenCommand() {
    PendingProposal<String, String> hidden = command("hidden");
    openSession(hidden, 1);
    give(hidden, 1);
    assertThat(open.onRestored(new EntryId(5, 2))).isEmpty();
    PendingProposal<String, String> rejected = command("rejected");
    give(rejected, 2);
    open.onRejected(rejected);

    assertThat(open.begin(hidden)).isFalse();
    assertThat(hidden.future()).isCompletedExceptionally();
    assertThatThrownBy(hidden.future()::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName("a client is not told to repeat a command that a snapshot may contain (U4)")
  void hiddenCommandOfAClient() {
    PendingProposal<String, String> hidden = ofClient("hidden");
    PendingProposal<String, String> rejected = ofClient("rejected");
    give(hidden, 1);
    open.onRestored(new EntryId(5, 2));
    give(hidden, 2);
    give(rejected, 2);
    open.onRejected(hidden);
    open.onRejected(rejected);

    assertThatThrownBy(hidden.future()::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(rejected.future()::join).hasCauseInstanceOf(SessionEndedException.class);
  }

  @Test
  @DisplayName("a former leader recognises its entries by index and term, and repeats the others")
  void formerLeader() {
    PendingProposal<String, String> x = command("x");
    PendingProposal<String, String> y = command("y");
    append(x, 5, 3);
    append(y, 6, 3);

    assertThat(commit(entry(5, 3))).containsExactly(x);
    assertThat(commit(entry(6, 4))).isEmpty();
    assertThat(refused.takeProposals()).containsExactly(y);
    assertThat(y.mayBeApplied()).isFalse();

    append(y, 7, 5);
    // The leader of term 4 has appended this entry, and the leader of term 6 has committed it.
    assertThat(commit(entry(7, 4))).isEmpty();
    assertThat(refused.takeProposals()).isEmpty();
    assertThat(commit(entry(8, 6))).isEmpty();
    assertThat(refused.takeProposals()).containsExactly(y);
  }

  @Test
  @DisplayName("a command that waits twice for a leader is appended once")
  void waitsTwice() {
    PendingProposal<String, String> x = command("x");
    assertThat(open.begin(x)).isTrue();
    assertThat(open.begin(x)).isFalse();
    assertThat(x.future()).isNotDone();
  }

  @Test
  @DisplayName("appended commands that have ended do not stay in memory")
  void endedCommands() {
    List<PendingProposal<String, String>> ended = new ArrayList<>();
    AppendedProposals<String, String> appended = new AppendedProposals<>();
    for (int i = 0; i < 10_000; i++) {
      PendingProposal<String, String> command = command("x");
      appended.add(command);
      command.fail(new OutcomeUnknownException("its time is over"));
      ended.add(command);
    }
    assertThat(appended.removeThrough(Long.MAX_VALUE)).hasSizeLessThan(ended.size() / 2);
  }

  @Test
  @DisplayName("a snapshot leaves those commands open that are after it in the same term")
  void snapshotOfALeader() {
    PendingProposal<String, String> lost = command("lost");
    PendingProposal<String, String> covered = command("covered");
    PendingProposal<String, String> later = command("later");
    append(lost, 9, 1);
    append(covered, 5, 3);
    append(later, 6, 3);

    assertThat(open.onRestored(new EntryId(5, 3))).containsExactly(covered);
    assertThat(refused.takeProposals()).containsExactly(lost);
    assertThat(commit(entry(6, 3))).containsExactly(later);
  }
}
