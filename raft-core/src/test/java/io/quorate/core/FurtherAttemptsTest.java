// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.voters;
import static io.quorate.core.api.Attempt.LAST;
import static io.quorate.core.api.Attempt.LENIENT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Attempt;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.model.internal.CommandOutcome.FailedTimer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The vote on failures that another server may not have had, and on failed timers. */
class FurtherAttemptsTest {
  private static final CommandOutcome APPLIED = new CommandOutcome(2, false, "");
  private static final CommandOutcome FAILED = new CommandOutcome(2, true, "too deep");
  private static final FollowerReport FAILS = new FollowerReport(1, 2, false, 0, T);

  private static CommandOutcome timer(int calls, boolean failsCommand) {
    return new CommandOutcome(2, true, "bad command", new FailedTimer(calls, "bad", failsCommand));
  }

  private static LogEntry logged(long index, long term, CommandOutcome outcome) {
    return new LogEntry(index, term, outcome.kind(), outcome.toBytes());
  }

  /** Returns a follower of term 1 that has failed on the second of three committed entries. */
  private static Server follower(CommandOutcome failure, @Nullable Attempt next) {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), entry(2, 1), entry(3, 1));
    server.settle();
    server.step(new Input.ApplyFailed(failure, next));
    return server;
  }

  private static List<Effect> commit(Server follower, CommandOutcome outcome) {
    follower.receiveAppend(B, 1, new EntryId(3, 1), 4, logged(4, 1, outcome));
    return follower.settle();
  }

  /** Returns a leader that has failed on entry 2 of its own term. */
  private static Server leader(CommandOutcome failure, @Nullable Attempt next) {
    Server server = new Server().becomeLeader();
    server.propose("x");
    server.settle();
    server.receiveReport(B, 2, new FollowerReport(1, 0, false, 0, T));
    server.settle();
    server.step(new Input.ApplyFailed(failure, next));
    return server;
  }

  private static List<Effect.TryAgain> attempts(List<Effect> effects) {
    return only(Effect.TryAgain.class, effects);
  }

  private static List<Long> votes(List<Effect> effects) {
    return Stream.concat(sent(effects).stream(), sentAfterWrite(effects).stream())
        .filter(AppendEntriesResponse.class::isInstance)
        .map(message -> ((AppendEntriesResponse) message).report().failedIndex())
        .toList();
  }

  private static List<LogEntry> appended(List<Effect> effects) {
    return only(Effect.Persist.class, effects).stream()
        .flatMap(persist -> persist.entries().stream())
        .toList();
  }

  @Test
  @DisplayName("a doubtful failure and that of a timer are votes, but never reach the disk")
  void notStored() {
    for (Server server : List.of(follower(FAILED, LENIENT), follower(timer(0, false), null))) {
      List<Effect> effects = server.settle();

      assertThat(votes(effects)).containsExactly(2L);
      assertThat(attempts(effects)).isEmpty();
      assertThat(only(Effect.Persist.class, effects))
          .noneMatch(write -> write.hardState() != null && write.hardState().failedIndex() > 0);
    }
  }

  @Test
  @DisplayName("a command that counts as applied gets the last attempt, and only then stops")
  void countsAsApplied() {
    for (Attempt next : List.of(LENIENT, LAST)) {
      Server server = follower(FAILED, next);
      assertThat(attempts(commit(server, APPLIED)))
          .containsExactly(new Effect.TryAgain(2, LAST, APPLIED));
      assertThat(server.stopReason()).isNull();

      server.step(new Input.ApplyFailed(FAILED, null));
      server.settle();
      assertThat(server.stopReason()).contains("that command was applied before");
    }
  }

  @Test
  @DisplayName("an overruled server passes the doubtful failures of its backlog without a vote")
  void backlog() {
    Server server = follower(FAILED, LENIENT);
    commit(server, APPLIED);
    server.step(new Input.ApplyFailed(new CommandOutcome(3, true, "too deep"), LENIENT));
    List<Effect> effects = server.settle();

    assertThat(votes(effects)).doesNotContain(3L);
    assertThat(attempts(effects)).containsExactly(new Effect.TryAgain(3, LENIENT, null));
  }

  @Test
  @DisplayName("a later term withdraws a doubtful vote, and its first commit brings an attempt")
  void laterTerm() {
    Server server = follower(FAILED, LENIENT);
    server.settle();

    server.receiveAppend(C, 2, new EntryId(3, 1), 3);
    assertThat(attempts(server.settle())).as("the log may lack an outcome").isEmpty();
    server.receiveAppend(C, 2, new EntryId(3, 1), 0, entry(4, 2));
    List<Effect> effects = server.settle();
    assertThat(votes(effects)).containsOnly(0L);
    assertThat(attempts(effects)).as("the earlier leader may return").isEmpty();

    // The leader holds the commit index of a follower with callers back.
    server.receiveAppend(C, 2, new EntryId(4, 2), 3);
    assertThat(attempts(server.settle())).containsExactly(new Effect.TryAgain(2, LENIENT, null));

    server.step(new Input.ApplyFailed(FAILED, LAST));
    assertThat(votes(server.settle())).containsExactly(2L);
  }

  @Test
  @DisplayName("an uncommitted outcome delays the attempt only if it counts the command as failed")
  void pendingOutcome() {
    for (CommandOutcome outcome : List.of(APPLIED, FAILED)) {
      Server server = follower(FAILED, LENIENT);
      server.receiveAppend(C, 2, new EntryId(3, 1), 3, logged(4, 1, outcome), entry(5, 2));

      assertThat(attempts(server.settle())).hasSize(outcome.failed() ? 0 : 1);
    }
  }

  @Test
  @DisplayName("a new leader tries again instead of counting its doubtful failure")
  void newLeader() {
    Server server = follower(FAILED, LENIENT).becomeLeader();
    server.receiveReport(B, 4, FAILS);
    List<Effect> effects = server.settle();

    assertThat(appended(effects)).isEmpty();
    assertThat(attempts(effects)).containsExactly(new Effect.TryAgain(2, LENIENT, null));
  }

  @Test
  @DisplayName("a replay needs no leader for the last attempt at what it had applied")
  void replay() {
    Server before = new Server();
    before.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    before.settle();
    before.step(new Input.Applied(2));
    before.pass(T / 5);
    Effect.Persist write = only(Effect.Persist.class, before.flush()).getLast();

    Server server =
        new Server(Server.options(), Server.storedLog(requireNonNull(write.hardState()), 1, 1));
    Effect.LoadEntries load = only(Effect.LoadEntries.class, server.flush()).getFirst();
    server.step(new Input.EntriesLoaded(load.request(), List.of(entry(1, 1), entry(2, 1))));
    server.flush();
    server.step(new Input.ApplyFailed(FAILED, LENIENT));

    assertThat(attempts(server.flush())).containsExactly(new Effect.TryAgain(2, LAST, null));
  }

  @Test
  @DisplayName("doubtful failures of a majority fail a command that nobody has acknowledged")
  void ownTerm() {
    Server server = leader(FAILED, LENIENT);
    server.receiveReport(B, 2, FAILS);

    assertThat(appended(server.settle())).map(CommandOutcome::of).containsExactly(FAILED);
  }

  @Test
  @DisplayName("doubtful failures do not fail a command whose silent sender may have applied it")
  void silentSender() {
    Server server = new Server(Server.options(), RecoveredLog.bootstrap(voters(A, B, C)));
    server.becomeLeader();
    server.step(new Input.Proposals(List.of(new Server.Forwarded(Bytes.utf8("x"), C))));
    server.settle();
    server.now += 2 * T;
    server.receiveReport(C, 2, new FollowerReport(1, 0, false, 0, T));
    server.settle();
    server.step(new Input.ApplyFailed(FAILED, LENIENT));
    assertThat(appended(server.settle())).as("the sender tries the command").isEmpty();

    server.now += 2 * T;
    server.receiveReport(B, 2, FAILS);
    List<Effect> effects = server.settle();

    assertThat(appended(effects)).isEmpty();
    assertThat(attempts(effects)).containsExactly(new Effect.TryAgain(2, LENIENT, null));
  }

  @Test
  @DisplayName("a doubtful failure yields to a follower that may have acknowledged a later command")
  void laterCommandAcknowledged() {
    for (boolean hasApplied : List.of(true, false)) {
      Server server = leader(FAILED, null);
      server.propose("y");
      server.step(new Input.Proposals(List.of(new Server.Forwarded(Bytes.utf8("z"), C))));
      server.settle();
      server.receiveReport(B, 4, FAILS);
      server.settle();
      server.receiveReport(B, 5, FAILS);
      server.receiveReport(C, 5, FAILS);
      server.settle();

      // To pass entry 2, server c gets its outcome in entry 5, and so its own command in entry 4.
      CommandOutcome third = new CommandOutcome(3, true, "too deep");
      FollowerReport failsThird = new FollowerReport(2, 3, false, 0, T);
      server.step(new Input.ApplyFailed(third, LENIENT));
      server.receiveReport(B, 5, failsThird);
      assertThat(appended(server.settle())).as("although a majority has failed").isEmpty();

      server.receiveReport(C, 5, hasApplied ? new FollowerReport(5, 0, false, 0, T) : failsThird);
      assertThat(appended(server.settle()))
          .map(CommandOutcome::of)
          .containsExactly(hasApplied ? new CommandOutcome(3, false, "") : third);
    }
  }

  @Test
  @DisplayName("a doubtful failure of a timer yields to any follower with callers")
  void timerAndCallers() {
    Server server = leader(timer(0, false), LENIENT);
    server.step(new Input.Proposals(List.of(new Server.Forwarded(Bytes.utf8("z"), C))));
    server.settle();
    server.receiveReport(C, 3, new FollowerReport(1, 0, false, 0, T));
    server.receiveReport(B, 3, FAILS);
    assertThat(appended(server.settle())).isEmpty();

    server.receiveReport(C, 3, new FollowerReport(2, 0, false, 0, T));
    assertThat(appended(server.settle())).map(CommandOutcome::of).containsExactly(APPLIED);
  }

  @Test
  @DisplayName("a server that fails because it contains a failed entry waits for a snapshot")
  void failsInWrongState() {
    Server server = follower(FAILED, null);
    CommandOutcome first = new CommandOutcome(1, true, "");
    server.receiveAppend(B, 1, new EntryId(3, 1), 5, logged(4, 1, first), logged(5, 1, APPLIED));

    assertThat(only(Effect.SnapshotAwaited.class, server.settle())).hasSize(1);
    assertThat(server.stopReason()).isNull();
  }

  @Test
  @DisplayName("the leader records a failed timer in an extension, never in an OUTCOME")
  void timerOutcome() {
    for (CommandOutcome failure : List.of(timer(0, false), timer(3, true))) {
      Server server = leader(failure, null);
      server.receiveReport(B, 2, FAILS);

      assertThat(appended(server.settle())).singleElement().satisfies(entry -> {
        assertThat(entry.kind()).isEqualTo(EntryKind.EXTENSION);
        assertThat(entry.isControl()).isTrue();
        assertThat(CommandOutcome.of(entry)).isEqualTo(failure);
      });
    }
  }

  @Test
  @DisplayName("a server whose timer has failed no later than in the outcome follows that")
  void followsTimerOutcome() {
    for (CommandOutcome outcome : List.of(timer(1, false), timer(2, true), FAILED)) {
      Server server = follower(timer(1, false), null);
      assertThat(attempts(commit(server, outcome)))
          .containsExactly(new Effect.TryAgain(2, LAST, outcome));

      server.step(new Input.ApplyFailed(timer(1, false), null));
      server.settle();
      assertThat(server.stopReason()).contains("that command was applied before");
    }
  }

  @Test
  @DisplayName("a server that has got past the failed call of a timer waits for a snapshot")
  void beyondTimerOutcome() {
    for (CommandOutcome own : List.of(timer(2, false), FAILED)) {
      Server server = follower(own, null);
      List<Effect> effects = commit(server, timer(1, false));

      assertThat(attempts(effects)).isEmpty();
      assertThat(only(Effect.CommandFailed.class, effects)).isEmpty();
      assertThat(only(Effect.SnapshotAwaited.class, effects)).hasSize(1);
      assertThat(server.core.status().lastApplied()).as("what it must reach").isEqualTo(3);
    }
  }

  @Test
  @DisplayName("a replay gets the outcome of a timer, and the command unless that has failed too")
  void handsOutTimerOutcome() {
    for (boolean failsCommand : List.of(false, true)) {
      CommandOutcome outcome = timer(1, failsCommand);
      Server server = new Server();
      server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), entry(2, 1), logged(3, 1, outcome));
      Effect.Apply apply = only(Effect.Apply.class, server.settle()).getFirst();

      assertThat(apply.failedTimers()).isEqualTo(Map.of(2L, outcome));
      assertThat(apply.entries().get(1).kind().isCommand()).isNotEqualTo(failsCommand);

      server.step(new Input.ApplyFailed(FAILED, LENIENT));
      assertThat(attempts(server.settle())).containsExactly(new Effect.TryAgain(2, LAST, outcome));
    }
  }
}
