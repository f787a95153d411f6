// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import static io.quorate.runtime.SteppedNode.account;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.NodeStoppedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.context.StateRefCount;
import io.quorate.runtime.proposal.CommandAccount;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.worker.Workers;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Every request ends at its deadline, or when the node stops (A5). */
class RequestTrackerTest {
  private static final long SWEEP = TimeUnit.MILLISECONDS.toNanos(20);

  private final SteppedWorkers workers = new SteppedWorkers();
  private final RequestTracker requests =
      new RequestTracker(callbacks(), workers, new TimeoutCounter(_ -> true, new RecentShare()));

  private CallbackExecutor callbacks() {
    Workers.Worker<Runnable> worker = workers.worker("events");
    CallbackExecutor calls = new CallbackExecutor(List.of(), worker);
    worker.start(calls, (failure, tasks) -> {});
    return calls;
  }

  private PendingRead<String> read(long deadline) {
    PendingRead<String> read = new PendingRead<>(
        () -> "read", ReadConsistency.LINEARIZABLE, new ByteBudget(1 << 20), 0, deadline);
    requests.add(read);
    return read;
  }

  private long sweep(long now) {
    long next = requests.tick(now);
    workers.runAll();
    return next;
  }

  @Test
  @DisplayName("the next sweep is scheduled only while there are open requests")
  void idle() {
    assertThat(sweep(0)).isEqualTo(Long.MAX_VALUE);
    PendingRead<String> read = read(1_000 * SWEEP);
    assertThat(sweep(5)).isEqualTo(1_000 * SWEEP);
    read.run(workers, new StateRefCount(), () -> {});
    assertThat(sweep(6)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("each request ends at its deadline or one sweep later, in any order of deadlines")
  void deadlines() {
    PendingRead<String> late = read(10 * SWEEP);
    PendingRead<String> soon = read(2 * SWEEP);
    long now = 0;
    while (!soon.isEnded()) {
      now = sweep(now);
    }
    assertThat(now).isBetween(2 * SWEEP, 4 * SWEEP);
    assertThat(late.isEnded()).isFalse();
    while (!late.isEnded()) {
      now = sweep(now);
    }
    assertThat(now).isBetween(10 * SWEEP, 12 * SWEEP);
    assertThat(late.future()).isCompletedExceptionally();
    assertThat(soon.future().handle((result, failure) -> failure).join())
        .isInstanceOf(ReadTimeoutException.class);
  }

  @Test
  @DisplayName("a request ends only once, and frees its bytes only once")
  void endsOnce() {
    CommandAccount account = account(200);
    ByteBudget budget = account.budget();
    Bytes command = Bytes.utf8("x");
    budget.take(PendingProposal.weight(command));
    PendingProposal<String, String> proposal =
        new PendingProposal<>(command, "x", account, 0, 1, 0);
    requests.add(proposal);
    proposal.committedIn(new LogEntry(7, 3, EntryKind.SESSION_COMMAND, command));
    proposal.applied("done");
    sweep(1_000 * SWEEP);
    requests.endAll("closed");
    workers.runAll();
    proposal.fail(new OutcomeUnknownException("late"));

    assertThat(proposal.future().join().result()).isEqualTo("done");
    // If the bytes had been freed twice, 329 bytes could wait now.
    assertThat(budget.take(200)).isTrue();
    assertThat(budget.take(1)).isFalse();
  }

  @Test
  @DisplayName("when the node stops, all requests end and say whether they may still be applied")
  void endAll() {
    CommandAccount account = account(1_000);
    PendingProposal<String, String> waiting =
        new PendingProposal<>(Bytes.utf8("x"), "x", account, 0, 100, 0);
    PendingProposal<String, String> appended =
        new PendingProposal<>(Bytes.utf8("y"), "y", account, 0, 100, 0);
    appended.offer();
    requests.add(waiting);
    requests.add(appended);
    PendingRead<String> read = read(100);
    requests.endAll("closed");
    workers.runAll();

    assertThat(waiting.future().handle((result, failure) -> failure).join())
        .isInstanceOf(NodeStoppedException.class);
    assertThat(appended.future().handle((result, failure) -> failure).join())
        .isInstanceOf(OutcomeUnknownException.class);
    assertThat(read.future().handle((result, failure) -> failure).join())
        .isInstanceOf(NodeStoppedException.class);
  }
}
