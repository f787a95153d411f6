// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entriesToApply;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.storedLog;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Failed commands whose outcome depends on what a disk contains. */
class FailuresOnDiskTest {
  private static final EntryId FIRST = new EntryId(1, 1);

  private static LogEntry outcome(long index, long command, boolean failed) {
    return new LogEntry(
        index, 1, EntryKind.OUTCOME, new CommandOutcome(command, failed, "").toBytes());
  }

  private static Server withStateOnDisk() {
    return new Server(
        Server.options(),
        new InitialState(
            RecoveredLog.bootstrap(voters(A, B, C)), null, 0, true, ClusterNumber.UNKNOWN));
  }

  /** Returns a restarted server whose state machine has received entry 1, as it had before. */
  private static Server replaying() {
    Server server = new Server(Server.options(), storedLog(new HardState(1, null, 1), 1));
    Effect.LoadEntries load = only(Effect.LoadEntries.class, server.flush()).get(0);
    server.step(new Input.EntriesLoaded(load.request(), List.of(entry(1, 1))));
    assertThat(entriesToApply(server.flush())).hasSize(1);
    return server;
  }

  private static void failOnFirstEntry(Server server) {
    server.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    server.settle();
    server.step(new Input.ApplyFailed(1, "too hard"));
    server.settle();
  }

  private static List<CommandOutcome> decisions(Server leader) {
    return only(Effect.Persist.class, leader.settle()).stream()
        .flatMap(persist -> persist.entries().stream())
        .map(entry -> CommandOutcome.fromBytes(entry.payload()))
        .toList();
  }

  @Test
  @DisplayName("a restarted server applies loaded entries only up to the command that had failed")
  void loadsBeyondTheFailure() {
    HardState stored =
        new HardState(1, null, 1, 0, 0, 2, List.of(), ClusterNumber.UNKNOWN, Fork.NONE, 0);
    Server server = new Server(Server.options(), storedLog(stored, 1, 1, 1));
    server.receiveAppend(B, 1, new EntryId(3, 1), 3);
    Effect.LoadEntries load = only(Effect.LoadEntries.class, server.flush()).get(0);

    server.step(
        new Input.EntriesLoaded(load.request(), List.of(entry(1, 1), entry(2, 1), entry(3, 1))));

    assertThat(entriesToApply(server.flush())).containsExactly(entry(1, 1));
  }

  @Test
  @DisplayName(
      "a state on disk goes on after a failure only when the disk knows what the state lacks")
  void goesOn() {
    Server server = withStateOnDisk();
    failOnFirstEntry(server);
    server.receiveAppend(B, 1, FIRST, 1, outcome(2, 1, true));
    server.settle();
    server.receiveAppend(B, 1, new EntryId(2, 1), 2);
    assertThat(only(Effect.CommandFailed.class, server.flush())).isEmpty();

    server.completeWrites();
    assertThat(only(Effect.CommandFailed.class, server.flush())).hasSize(1);
  }

  @Test
  @DisplayName(
      "the same holds for a command that is known to have failed before the state receives it")
  void skips() {
    Server server = withStateOnDisk();
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), outcome(2, 1, true));
    assertThat(entriesToApply(server.settle())).isEmpty();

    server.completeWrites();
    assertThat(entriesToApply(server.flush()))
        .first()
        .extracting(LogEntry::kind)
        .isEqualTo(EntryKind.NO_OP);
  }

  @Test
  @DisplayName(
      "a server that cannot apply an applied command stops only when the outcome is on its disk")
  void stopsLate() {
    Server server = new Server();
    failOnFirstEntry(server);
    assertThat(server.core.status().toString()).contains(" stalled at 1");
    server.receiveAppend(B, 1, FIRST, 2, outcome(2, 1, false));
    server.flush();
    assertThat(server.stopReason()).isNull();

    server.settle();
    server.flush();
    assertThat(server.core.status().toString())
        .contains(" stopped: the state machine failed at index 1");
  }

  @Test
  @DisplayName("a follower reports at once that it fails on a command that it had applied before")
  void reportsAtOnce() {
    Server server = replaying();
    server.receiveAppend(B, 1, FIRST, 1);
    server.flush();
    server.step(new Input.ApplyFailed(1, "too hard"));

    assertThat(sent(server.flush()))
        .singleElement()
        .isInstanceOfSatisfying(
            AppendEntriesResponse.class,
            answer -> assertThat(answer.report().appliedBefore()).isTrue());
  }

  @Test
  @DisplayName("that report neither acknowledges entries early nor goes to a forgotten leader")
  void reportsNot() {
    Server writing = replaying();
    writing.receiveAppend(B, 1, FIRST, 1, entry(2, 1));
    writing.step(new Input.ApplyFailed(1, "too hard"));
    assertThat(sent(writing.flush())).isEmpty();

    Server leaderless = replaying();
    leaderless.receiveAppend(B, 1, FIRST, 1);
    leaderless.flush();
    leaderless.step(new Input.ForgetLeader(B));
    leaderless.step(new Input.ApplyFailed(1, "too hard"));
    assertThat(sent(leaderless.flush())).isEmpty();
  }

  @Test
  @DisplayName(
      "a command counts as applied if the leader or a follower had applied it before its start")
  void appliedBefore() {
    Server restarted = replaying().becomeLeader();
    restarted.step(new Input.ApplyFailed(1, "too hard"));
    assertThat(decisions(restarted)).containsExactly(new CommandOutcome(1, false, ""));

    Server other = new Server();
    failOnFirstEntry(other);
    other
        .becomeLeader()
        .receiveReport(
            B,
            2,
            new ReportBuilder()
                .failedIndex(1)
                .appliedBefore(true)
                .electionTimeoutNanos(T)
                .build());
    assertThat(decisions(other)).containsExactly(new CommandOutcome(1, false, ""));
  }

  @Test
  @DisplayName("a voter that has lost its disk has not applied a command")
  void lostDisk() {
    Server server = new Server();
    failOnFirstEntry(server);
    server.becomeLeader();
    for (long disk : List.of(40L, 80L)) {
      server.receive(new AppendEntriesResponse(
          LogId.FIRST,
          C,
          A,
          2,
          2,
          0,
          new Accepted(2),
          disk,
          new FollowerReport(0, 0, false, 0, T)));
    }
    server.receiveReport(B, 2, new FollowerReport(0, 1, false, 0, T));

    assertThat(decisions(server)).containsExactly(new CommandOutcome(1, true, "too hard"));
  }

  @Test
  @DisplayName(
      "a server that has become a witness does not wait at the command on which it once failed")
  void witness() {
    Server server = new Server(
        Server.options().with(options -> options.witness = true),
        storedLog(new HardState(1, null, 0).failingOn(1), 1));
    server.receiveAppend(B, 1, FIRST, 1);
    server.step(new Input.Applied(0));

    assertThat(server.core.status().stalledIndex()).isZero();
  }

  @Test
  @DisplayName("an outcome that is cut from the log does not count, but an earlier one still does")
  void truncated() {
    Server server = new Server();
    server.receiveAppend(
        B, 1, EntryId.NONE, 0, entry(1, 1), entry(2, 1), outcome(3, 1, true), outcome(4, 2, true));
    server.receiveAppend(C, 2, new EntryId(3, 1), 3, entry(4, 2));

    assertThat(entriesToApply(server.flush()))
        .extracting(LogEntry::kind)
        .startsWith(EntryKind.NO_OP, EntryKind.COMMAND);
  }
}
