// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static io.quorate.runtime.SteppedNode.account;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.OutcomeUnknownException;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.core.api.InitialState;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.context.FailedBatch;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.trigger.SnapshotTrigger;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.session.SessionOpening;
import io.quorate.session.SessionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandApplierTest {
  /** Returns an object for an empty log. */
  private static <C, R> CommandApplier<C, R> applier(
      StateMachine<C, R> stateMachine,
      Codec<C> codec,
      @Nullable ClientAccess<R> clients,
      Workers.Worker<LoopTask> loop,
      SessionTable sessions) {
    RecoveredLog log = RecoveredLog.bootstrap(ClusterConfiguration.EMPTY);
    AppliedVersion version = new AppliedVersion(1, InitialState.of(log));
    return new CommandApplier<>(
        new Application<>(stateMachine, codec, clients, null),
        loop,
        new RestoredState(
            InitialState.of(log),
            sessions,
            version,
            new SnapshotTrigger.Backlog(0, 0, 0, 0),
            FailedBatch.NONE,
            batch -> {}),
        null,
        SteppedNode.A,
        new StateMachineGate());
  }

  @Test
  @DisplayName("a state machine that keeps a command does not keep the whole message")
  void keptCommand() throws Exception {
    Bytes command = Bytes.wrap(new byte[1 << 20], 100, 200);
    List<Bytes> kept = new ArrayList<>();
    CommandApplier<Bytes, Boolean> applier = applier(
        entry -> kept.add(entry.command()),
        Codec.bytes(),
        null,
        new SteppedWorkers().worker("loop"),
        new SessionTable());

    applier.apply(new LogEntry(1, 1, EntryKind.COMMAND, command), null);
    assertThat(kept).containsExactly(command);
    // Only bytes that are a small part of their array are copied.
    assertThat(command.compact()).isNotSameAs(command);
    assertThat(kept.get(0).compact()).isSameAs(kept.get(0));
  }

  @Test
  @DisplayName("a former leader learns from a snapshot whether its commands were applied (U2)")
  void commandsInASnapshot() {
    SessionTable sessions = new SessionTable();
    sessions.pass(new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY));
    sessions.pass(new LogEntry(5, 3, EntryKind.NO_OP, Bytes.EMPTY));
    SteppedWorkers workers = new SteppedWorkers();
    List<LoopTask> toLoop = new ArrayList<>();
    Workers.Worker<LoopTask> loop = workers.worker("loop");
    loop.start(
        tasks -> {
          toLoop.addAll(tasks);
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {
          throw new AssertionError(failure);
        });
    CommandApplier<String, String> applier =
        applier(entry -> "", Codec.utf8(), null, loop, SessionTable.fromBytes(sessions.toBytes()));

    PendingProposal<String, String> applied = appended(4, 1);
    PendingProposal<String, String> replaced = appended(5, 1);
    applier.settleCovered(applied);
    applier.settleCovered(replaced);
    workers.runAll();

    assertThat(applied.future()).isCompletedExceptionally();
    assertThatThrownBy(applied.future()::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(replaced.future()).isNotDone();
    assertThat(toLoop).containsExactly(new RejectedProposal(replaced));
  }

  @Test
  @DisplayName("a client whose command has the result null gets it, also after a repetition")
  @SuppressWarnings("NullAway") // A state machine may return null.
  void resultNull() throws Exception {
    Codec<Bytes> results = Codec.of(
        result -> {
          throw new AssertionError("the codec gets " + result);
        },
        Function.identity());
    CommandApplier<String, Bytes> applier = applier(
        entry -> null,
        Codec.utf8(),
        new ClientAccess<>(results, Map.of(), Map.of(), false, Map.of()),
        new SteppedWorkers().worker("loop"),
        new SessionTable());
    Bytes opening = new SessionOpening(7, SessionLimits.CLIENTS).toBytes();
    applier.apply(new LogEntry(1, 1, EntryKind.OPEN_SESSION, opening), null);

    Bytes command = SessionCommand.payload(new SessionId(1, 7), 1, 1, Bytes.utf8("x"));
    for (long index = 2; index <= 3; index++) {
      assertThat(answer(applier, index, 1, command)).isEqualTo(new Applied<>(null, 2, 1));
    }
  }

  @Test
  @DisplayName("C11: the answer to a repeated command counts as an acknowledgement")
  void repetitionIsAcknowledged() throws Exception {
    CommandApplier<String, Bytes> applier = applier(
        entry -> Bytes.utf8("done"),
        Codec.utf8(),
        new ClientAccess<>(Codec.bytes(), Map.of(), Map.of(), false, Map.of()),
        new SteppedWorkers().worker("loop"),
        new SessionTable());
    Bytes opening = new SessionOpening(7, SessionLimits.CLIENTS).toBytes();
    Bytes command = SessionCommand.payload(new SessionId(1, 7), 1, 1, Bytes.utf8("x"));
    applier.apply(new LogEntry(1, 1, EntryKind.OPEN_SESSION, opening), null);
    applier.apply(new LogEntry(2, 1, EntryKind.SESSION_COMMAND, command), null);

    applier.apply(
        new LogEntry(3, 1, EntryKind.SESSION_COMMAND, command),
        PendingProposal.ofClient(EntryKind.SESSION_COMMAND, command, "x", account(1000), 0, 1000));

    assertThatThrownBy(() -> applier.undone().beforeAwaitingSnapshot(2, true, StatePosition.NONE))
        .hasMessageContaining("has acknowledged");
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 100_000})
  @DisplayName("a retry reports the entry that was applied, also if its result exceeds the session")
  void retryReportsFirstEntry(int resultBytes) throws Exception {
    Bytes result = Bytes.wrap(new byte[resultBytes]);
    CommandApplier<String, Bytes> applier = returning(result, withSession());
    answer(applier, 2, 1, command(2, 1));
    answer(applier, 3, 2, command(1, 1));

    assertThat(answer(applier, 4, 3, command(1, 1))).isEqualTo(new Applied<>(result, 3, 2));
    assertThat(answer(applier, 5, 3, command(2, 1))).isEqualTo(new Applied<>(result, 2, 1));
    assertThat(answer(applier, 6, 4, command(1, 1))).isEqualTo(new Applied<>(result, 3, 2));
  }

  @ParameterizedTest
  @CsvSource({"2, 3, 1", "1, 9, 2"})
  @DisplayName("a snapshot tells the entry only if the client had no other command in flight")
  void retryAfterSnapshot(long lowest, long index, long term) throws Exception {
    CommandApplier<String, Bytes> before = returning(Bytes.EMPTY, withSession());
    answer(before, 2, 1, command(1, 1));
    answer(before, 3, 1, command(2, lowest));
    var restored =
        returning(Bytes.EMPTY, SessionTable.fromBytes(before.sessions().toBytes()));

    assertThat(answer(restored, 9, 2, command(2, lowest)))
        .isEqualTo(new Applied<>(Bytes.EMPTY, index, term));
  }

  @Test
  @DisplayName("a retry reports its own entry if the term of the first one is forgotten")
  void retryAfterManyTerms() throws Exception {
    CommandApplier<String, Bytes> applier = returning(Bytes.EMPTY, withSession());
    answer(applier, 2, 1, command(1, 1));
    for (long index = 3; index < 100; index++) {
      applier.apply(new LogEntry(index, index, EntryKind.NO_OP, Bytes.EMPTY), null);
    }
    assertThat(answer(applier, 100, 99, command(1, 1)))
        .isEqualTo(new Applied<>(Bytes.EMPTY, 100, 99));
  }

  private static SessionTable withSession() {
    SessionTable sessions = new SessionTable();
    sessions.keepSpareResponsesIn(new ResultCache(1 << 20)::newShare);
    Bytes opening = new SessionOpening(7, SessionLimits.CLIENTS).toBytes();
    sessions.open(new LogEntry(1, 1, EntryKind.OPEN_SESSION, opening));
    return sessions;
  }

  private static CommandApplier<String, Bytes> returning(Bytes result, SessionTable sessions) {
    return applier(
        entry -> result,
        Codec.utf8(),
        new ClientAccess<>(Codec.bytes(), Map.of(), Map.of(), false, Map.of()),
        new SteppedWorkers().worker("loop"),
        sessions);
  }

  private static Bytes command(long sequence, long lowestOutstanding) {
    return SessionCommand.payload(
        new SessionId(1, 7), sequence, lowestOutstanding, Bytes.utf8("x"));
  }

  /** Applies an attempt of a client's command, and returns what the client gets. */
  private static Applied<Bytes> answer(
      CommandApplier<String, Bytes> applier, long index, long term, Bytes command)
      throws Exception {
    LogEntry entry = new LogEntry(index, term, EntryKind.SESSION_COMMAND, command);
    PendingProposal<String, Bytes> proposal =
        PendingProposal.ofClient(EntryKind.SESSION_COMMAND, command, "x", account(1000), 0, 1000);
    proposal.committedIn(entry);
    applier.apply(entry, proposal);
    assertThat(proposal.future()).isDone();
    return proposal.future().join();
  }

  private static PendingProposal<String, String> appended(long index, long term) {
    PendingProposal<String, String> proposal =
        new PendingProposal<>(Bytes.utf8("x"), "x", account(1000), 0, 1000, 0);
    proposal.offer();
    proposal.appended(index, term);
    return proposal;
  }
}
