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

import io.quorate.core.api.DecisionRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.FailedCommandAdvice;
import io.quorate.core.api.FailedCommandOpen;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.core.log.FailedCommandOutcomes;
import io.quorate.core.progress.ForwardedCommands;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader has failed on a command of an earlier term, which may have been acknowledged. */
class OpenCommandsTest {
  private static final long STALL = 5 * T;
  private static final FollowerReport FAILS = new FollowerReport(4, 5, false, 0, T);
  private static final LogEntry FIRST_HAS_FAILED =
      new LogEntry(3, 1, EntryKind.OUTCOME, new CommandOutcome(1, true, "").toBytes());

  private record Decision(long index, boolean asFailed) implements DecisionRequest {}

  private record Transfer(NodeId target) implements TransferRequest {}

  /** Returns the leader of term 2, which has failed on entry 5. Its own first entry is 6. */
  private static Server leader(ClusterConfiguration configuration) {
    Server server = new Server(
        Server.options().with(options -> options.maxApplyStall = STALL),
        RecoveredLog.bootstrap(configuration));
    server.receiveAppend(
        B, 1, EntryId.NONE, 5, entry(1, 1), entry(2, 1), entry(3, 1), entry(4, 1), entry(5, 1));
    server.settle();
    server.step(new Input.ApplyFailed(5, "too hard"));
    server.settle();
    server.becomeLeader().settle();
    return server;
  }

  private static Server leader() {
    return leader(voters(A, B, C));
  }

  private static FollowerReport applied(long index) {
    return new FollowerReport(index, 0, false, 0, T);
  }

  private static List<CommandOutcome> outcomes(Server leader) {
    return only(Effect.Persist.class, leader.settle()).stream()
        .flatMap(persist -> persist.entries().stream())
        .filter(entry -> entry.kind() == EntryKind.OUTCOME)
        .map(entry -> CommandOutcome.fromBytes(entry.payload()))
        .toList();
  }

  private static @Nullable String failureOf(List<Effect> effects) {
    List<Effect.DecisionEnded> ended = only(Effect.DecisionEnded.class, effects);
    assertThat(ended).hasSize(1);
    return ended.get(0).failure();
  }

  private static @Nullable String refusalOf(Server server, long index) {
    server.step(new Input.Decide(new Decision(index, true)));
    return failureOf(server.flush());
  }

  @Test
  @DisplayName("C11: the leader waits for a majority, and names the servers that it misses")
  void waits() {
    Server server = leader();
    server.now += 10 * STALL;

    assertThat(outcomes(server)).isEmpty();
    assertThat(server.core.healthFacts().openCommand())
        .isEqualTo(new FailedCommandOpen(5, "too hard", List.of(B, C)));

    server.receiveReport(B, 6, FAILS);
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(5, true, "too hard"));
    assertThat(server.core.healthFacts().openCommand()).isNull();
  }

  @Test
  @DisplayName("C11: a majority that has failed waits as long as a replay makes progress")
  void slowReplay() {
    Server server = leader();
    for (long index = 1; index <= 4; index++) {
      server.now += STALL - 1;
      server.receiveReport(B, 6, FAILS);
      server.receiveReport(C, 6, applied(index));
      assertThat(outcomes(server)).isEmpty();
    }
    server.receiveReport(C, 6, applied(5));

    assertThat(outcomes(server)).containsExactly(new CommandOutcome(5, false, ""));
  }

  @Test
  @DisplayName("C11: a report of having applied the command outlives a restart of its sender")
  void earlierReport() {
    Server server = leader();
    server.receiveReport(B, 6, applied(5));
    server.receiveReport(B, 6, FAILS);
    server.receiveReport(C, 6, FAILS);

    assertThat(outcomes(server)).containsExactly(new CommandOutcome(5, false, ""));
  }

  @Test
  @DisplayName("C11: a voter that fails only after a restart does not vote against the command")
  void failsAfterRestart() {
    Server server = new Server().becomeLeader();
    server.propose("x");
    server.settle();
    server.receiveReport(B, 2, applied(2));
    server.settle();
    server.step(new Input.ApplyFailed(2, "too hard"));
    server.receiveReport(B, 2, new FollowerReport(1, 2, false, 0, T));
    assertThat(outcomes(server)).isEmpty();

    server.receiveReport(C, 2, applied(2));
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(2, false, ""));
  }

  @Test
  @DisplayName("C11: in a joint configuration, the command must fail on both majorities")
  void joint() {
    Server server =
        leader(new ClusterConfiguration(List.of(A, B, C), List.of(A, B), List.of(), List.of()));
    server.now += STALL;
    server.receiveReport(C, 5, FAILS);
    assertThat(outcomes(server)).isEmpty();

    server.receiveReport(B, 5, FAILS);
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(5, true, "too hard"));
  }

  @Test
  @DisplayName("an operator's decision is appended, and the request ends with its commit")
  void operatorDecides() {
    for (boolean asFailed : List.of(true, false)) {
      Server server = leader();
      server.step(new Input.Decide(new Decision(5, asFailed)));
      assertThat(outcomes(server))
          .containsExactly(new CommandOutcome(5, asFailed, asFailed ? "too hard" : ""));
      assertThat(refusalOf(server, 5)).contains("no decision");

      server.receiveReport(B, 7, applied(0));
      assertThat(failureOf(server.flush())).isNull();
    }
  }

  @Test
  @DisplayName("an operator can decide only the open command, and only on a leader that stays")
  void refusals() {
    assertThat(refusalOf(new Server(), 5)).contains("does not lead");
    assertThat(refusalOf(leader(), 4)).contains("waits for entry 5, not 4");

    Server leaving = leader();
    leaving.receiveReport(B, 6, applied(0));
    leaving.step(new Input.Transfer(new Transfer(B)));
    leaving.flush();
    assertThat(refusalOf(leaving, 5)).contains("being transferred");

    Server deposed = leader();
    deposed.step(new Input.Decide(new Decision(5, true)));
    deposed.step(new Input.StepDown());
    assertThat(failureOf(deposed.flush())).contains("may be lost");
    assertThat(deposed.core.healthFacts().openCommand()).isNull();
  }

  @Test
  @DisplayName("C11: a follower learns no commit of an earlier failed command before its outcome")
  void commitBeforeOutcome() {
    Server server = new Server();
    LogEntry outcome =
        new LogEntry(3, 1, EntryKind.OUTCOME, new CommandOutcome(2, true, "").toBytes());
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1), outcome);
    server.becomeLeader().settle();
    server.receiveAccepted(B, 4);
    server.receiveAccepted(C, 2);
    server.flush();
    server.now += T / 10;
    server.step(new Input.TimePassed());

    assertThat(sent(server.flush()))
        .filteredOn(message -> message.to().equals(C))
        .extracting(message -> ((AppendEntries) message).leaderCommit())
        .contains(1L)
        .doesNotContain(2L, 3L);
  }

  @Test
  @DisplayName("C11: a new leader tells no commit while an earlier leader's outcome can still win")
  void commitBeforeOwnTerm() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    server.becomeLeader().settle();
    server.receiveAccepted(C, 2);
    server.pass(T / 10);

    assertThat(sent(server.flush()))
        .extracting(message -> ((AppendEntries) message).leaderCommit())
        .containsOnly(0L);
  }

  @Test
  @DisplayName("a follower that is past a command needs no later commit index to reach it")
  void followerIsAhead() {
    assertThat(new FailedCommandOutcomes().commitToReach(10, 12)).isEqualTo(10);
  }

  @Test
  @DisplayName("a leader remembers the sender of a command, in a bounded number of runs")
  void forwardedCommands() {
    ForwardedCommands commands = new ForwardedCommands();
    for (long index = 2; index <= 10_000; index += 2) {
      commands.add(index, 0);
    }
    assertThat(commands.contains(2)).isTrue();
    assertThat(commands.contains(3)).isFalse();
    assertThat(commands.contains(9_999)).as("in doubt, it may have sent it").isTrue();

    commands.add(10_002, 10_000);
    commands.add(10_003, 10_000);
    assertThat(commands.contains(2)).isFalse();
    assertThat(commands.contains(10_002)).isTrue();
    assertThat(commands.contains(10_004)).isFalse();
  }

  @Test
  @DisplayName("a follower may have acknowledged only its own commands among the released entries")
  void mayBeAcknowledged() {
    ForwardedCommands commands = new ForwardedCommands();
    commands.add(3, 0);
    commands.add(9, 0);
    commands.release(6);

    assertThat(commands.mayBeAcknowledgedFrom(3)).isTrue();
    assertThat(commands.mayBeAcknowledgedFrom(4)).isFalse();
    assertThat(commands.mayBeAcknowledgedFrom(9)).isFalse();
  }

  @Test
  @DisplayName("a server on disk needs more than a restart to lose a failed command")
  void adviceForWrongState() {
    assertThat(FailedCommandAdvice.after("", true).text())
        .startsWith("delete the data of its state machine");
    assertThat(FailedCommandAdvice.after("", false).text()).startsWith("start this server again");
  }

  /** Returns a leader that has left out entry 1 by the outcome in entry 3, and fails on entry 2. */
  private static Server leaderAfterFailedCommand() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), entry(2, 1), FIRST_HAS_FAILED);
    server.settle();
    server.step(new Input.ApplyFailed(2, "no account"));
    server.settle();
    server.becomeLeader().settle();
    return server;
  }

  @Test
  @DisplayName("C11: a success on a state that contains a failed command is no opinion")
  void opinionOfWrongState() {
    Server server = leaderAfterFailedCommand();
    server.receiveReport(C, 4, new FollowerReport(1, 2, false, 0, T));
    server.receiveReport(B, 4, applied(0));
    server.receiveReport(B, 2, applied(2));
    assertThat(outcomes(server))
        .as("after a report from before b had the outcome")
        .isEmpty();
    server.receiveReport(B, 4, applied(1));
    assertThat(outcomes(server)).as("before b knows of its commit").isEmpty();

    server.receiveReport(B, 4, new FollowerReport(2, 0, true, 0, T));
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(2, true, "no account"));
  }

  @Test
  @DisplayName("C11: a success counts once its server has the outcomes of the earlier commands")
  void opinionOfRightState() {
    Server server = leaderAfterFailedCommand();
    server.receiveReport(C, 4, new FollowerReport(1, 2, false, 0, T));
    server.receiveReport(B, 2, applied(2));
    assertThat(outcomes(server)).isEmpty();

    server.receiveReport(B, 3, applied(2));
    server.receiveReport(B, 2, applied(2));
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(2, false, ""));
  }

  @Test
  @DisplayName("C11: a success from before a restart is no failure while it is not proved")
  void unprovedSuccess() {
    Server server = leaderAfterFailedCommand();
    FollowerReport appliedBefore = new ReportBuilder()
        .lastApplied(1)
        .failedIndex(2)
        .appliedBefore(true)
        .electionTimeoutNanos(T)
        .build();
    server.receiveReport(B, 2, appliedBefore);
    assertThat(outcomes(server)).isEmpty();
    server.receiveReport(C, 4, new FollowerReport(1, 2, false, 0, T));
    assertThat(outcomes(server)).isEmpty();

    server.receiveReport(B, 4, appliedBefore);
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(2, false, ""));
  }

  @Test
  @DisplayName("C11: a majority that has failed does not wait for a server that needs a snapshot")
  void wrongStateIsNotAwaited() {
    Server server = leaderAfterFailedCommand();
    server.receiveReport(B, 4, new FollowerReport(1, 0, true, 0, T));
    server.receiveReport(C, 4, new FollowerReport(1, 2, false, 0, T));

    assertThat(outcomes(server)).containsExactly(new CommandOutcome(2, true, "no account"));
  }

  @Test
  @DisplayName("C11: a leader with a wrong state does not count its own success")
  void leaderWithWrongState() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    server.settle();
    server.step(new Input.Applied(2));
    server.receiveAppend(B, 1, new EntryId(2, 1), 3, FIRST_HAS_FAILED);
    server.becomeLeader().settle();

    server.receiveReport(C, 4, new FollowerReport(1, 2, false, 0, T));
    assertThat(outcomes(server)).isEmpty();
  }

  @Test
  @DisplayName("C11: a success before a restart counts also if an earlier outcome came after it")
  void successBeforeRestart() {
    Server server = new Server(
        Server.options(),
        new RecoveredLog(
            new HardState(1, null, 2),
            SnapshotMetadata.bootstrap(voters(A, B, C)),
            3,
            List.of(new EntryId(1, 1)),
            List.of(FIRST_HAS_FAILED)));
    server.receiveAppend(B, 1, new EntryId(3, 1), 3);
    Effect.LoadEntries load = only(Effect.LoadEntries.class, server.settle()).get(0);
    server.step(new Input.EntriesLoaded(
        load.request(), List.of(entry(1, 1), entry(2, 1), FIRST_HAS_FAILED)));
    server.settle();
    server.step(new Input.ApplyFailed(2, "too hard"));
    server.settle();

    server.receiveAppend(B, 1, new EntryId(3, 1), 3);
    assertThat(sent(server.flush()))
        .extracting(answer -> ((AppendEntriesResponse) answer).report().appliedBefore())
        .containsExactly(true);
  }

  @Test
  @DisplayName("C11: a server that has rebuilt its wrong state votes again")
  void votesAfterRebuild() {
    Server server = leaderAfterFailedCommand();
    server.receiveReport(B, 4, new FollowerReport(2, 0, true, 0, T));
    assertThat(outcomes(server)).isEmpty();

    server.now += T;
    server.receiveReport(B, 4, new FollowerReport(1, 2, false, 0, T));
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(2, true, "no account"));
  }

  @Test
  @DisplayName("C11: a majority that has failed waits for a server that a snapshot is repairing")
  void repairIsAwaited() {
    Server server = leader();
    server.compact(4);
    server.receiveReport(B, 6, new FollowerReport(1, 0, true, 0, T));
    assertThat(only(Effect.SendSnapshot.class, server.settle())).hasSize(1);

    server.receiveReport(C, 6, FAILS);
    assertThat(outcomes(server)).isEmpty();
  }

  @Test
  @DisplayName("C11: a server that asks for a snapshot takes its successes back")
  void wrongStateOfOldServer() {
    Server server = new Server().becomeLeader();
    server.propose("create");
    server.propose("update");
    server.settle();
    server.receiveReport(B, 3, applied(3));
    server.settle();
    server.step(new Input.ApplyFailed(2, "too new"));
    server.receiveReport(C, 3, new FollowerReport(1, 2, false, 0, T));
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(2, true, "too new"));
    server.receiveReport(B, 4, applied(3));
    server.settle();

    server.step(new Input.ApplyFailed(3, "no account"));
    server.now += T;
    server.receiveReport(B, 4, new FollowerReport(3, 0, true, 0, T));
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(3, true, "no account"));
  }

  @Test
  @DisplayName("a follower that stops at a failed command needs the commit of its outcome")
  void commitOfOwnOutcome() {
    FailedCommandOutcomes history = new FailedCommandOutcomes();
    history.append(FIRST_HAS_FAILED);
    assertThat(history.commitToReach(2, 1)).isEqualTo(3);
  }

  @Test
  @DisplayName("so does one whose state has left that command out before a restart")
  void commitOfEarlierOutcome() {
    FailedCommandOutcomes history = new FailedCommandOutcomes();
    history.append(
        new LogEntry(9, 1, EntryKind.OUTCOME, new CommandOutcome(1, true, "no").toBytes()));
    assertThat(history.commitToReach(5, 3)).isEqualTo(9);
  }

  @Test
  @DisplayName("C11: a leader that has joined later counts the voters of the first entry with any")
  void firstConfigurationUnknown() {
    Server server =
        new Server(Server.options(), RecoveredLog.bootstrap(ClusterConfiguration.EMPTY));
    LogEntry first = new LogEntry(2, 1, EntryKind.CONFIGURATION, voters(B, C).toBytes());
    LogEntry added = new LogEntry(3, 1, EntryKind.CONFIGURATION, voters(A, B, C).toBytes());
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), first, added);
    server.settle();
    server.step(new Input.ApplyFailed(1, "too hard"));
    server.settle();
    server.becomeLeader().settle();
    FollowerReport fails = new FollowerReport(0, 1, false, 0, T);

    server.receiveReport(B, 4, fails);
    assertThat(outcomes(server)).isEmpty();
    server.receiveReport(C, 4, fails);
    assertThat(outcomes(server)).containsExactly(new CommandOutcome(1, true, "too hard"));
  }
}
