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
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.voters;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.Server.Change;
import io.quorate.core.api.Effect;
import io.quorate.core.api.FailedCommandAdvice;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import io.quorate.model.internal.CommandOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A server has applied a command that the cluster then counts as failed. */
class WrongStateTest {
  private static final long STALL = 5 * T;
  private static final ClusterConfiguration THREE = voters(A, B, C);

  private static LogEntry outcome(long index, long command, boolean failed) {
    return new LogEntry(
        index, 1, EntryKind.OUTCOME, new CommandOutcome(command, failed, "").toBytes());
  }

  /** Returns a follower of b whose state and snapshot contain entry 1, which entry 2 undoes. */
  private static Server follower(ClusterConfiguration configuration, boolean durableState) {
    Server server = new Server(
        Server.options().with(options -> options.maxApplyStall = STALL),
        new InitialState(
            RecoveredLog.bootstrap(configuration), null, 0, durableState, ClusterNumber.UNKNOWN));
    server.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    server.settle();
    server.step(new Input.Applied(1));
    server.compact(1);
    server.receiveAppend(B, 1, new EntryId(1, 1), 2, outcome(2, 1, true));
    assertThat(only(Effect.SnapshotAwaited.class, server.settle())).hasSize(1);
    return server;
  }

  /** Returns such a server as the leader, at the end of the time that it has for a repair. */
  private static Server overdueLeader(ClusterConfiguration configuration) {
    Server server = follower(configuration, false).becomeLeader();
    server.receiveReport(B, 3, applied(0));
    server.flush();
    server.now += STALL;
    return server;
  }

  /** Makes a server lead whose snapshot is light, and whose state contains a failed command. */
  private static void leadWithoutCopy(Server server) {
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    server.settle();
    server.step(new Input.Applied(2));
    server.step(new Input.SnapshotCreated(requireNonNull(server.core.snapshotAt(1)), true));
    server.receiveAppend(B, 1, new EntryId(2, 1), 2, outcome(3, 2, true));
    server.settle();
    server.becomeLeader();
  }

  private static FollowerReport applied(long index) {
    return new FollowerReport(index, 0, false, 0, T);
  }

  private static void install(Server server, long index, Long... leftOut) {
    server.receive(new InstallSnapshot(
        LogId.FIRST,
        B,
        A,
        1,
        1,
        new SnapshotMetadata(new EntryId(index, 1), THREE, 0, List.of(leftOut), 0)));
  }

  @Test
  @DisplayName("a snapshot repairs the state only if it is newer, also from beyond the log")
  void repairs() {
    Server server = follower(THREE, false);
    assertThat(server.core.healthFacts().failedSince()).isZero();
    install(server, 1);
    assertThat(only(Effect.Restore.class, server.settle())).isEmpty();

    install(server, 5);
    assertThat(only(Effect.Restore.class, server.settle())).hasSize(1);
    server.receiveAppend(B, 1, new EntryId(5, 1), 5);
    assertThat(sent(server.flush()))
        .singleElement()
        .isInstanceOfSatisfying(
            AppendEntriesResponse.class,
            answer -> assertThat(answer.report().needsSnapshot()).isFalse());
  }

  @Test
  @DisplayName("a state on disk is restored only when the commands that it will lack are on disk")
  void leftOutFirst() {
    Server server = follower(THREE, true);
    server.receiveAppend(B, 1, new EntryId(2, 1), 2, entry(3, 1));
    server.settle();
    install(server, 3, 3L);
    assertThat(only(Effect.Restore.class, server.flush())).isEmpty();

    server.completeWrites();
    assertThat(only(Effect.Restore.class, server.flush())).hasSize(1);
    server.step(new Input.Restored(3));
    assertThat(requireNonNull(server.core.snapshotAt(3)).leftOut()).containsExactly(3L);
  }

  @Test
  @DisplayName("only the first outcome of a command counts, also after a snapshot has replaced it")
  void firstOutcome() {
    for (boolean compacts : List.of(false, true)) {
      Server server = new Server();
      server.receiveAppend(
          B,
          1,
          EntryId.NONE,
          2,
          entry(1, 1),
          entry(2, 1),
          outcome(3, 1, false),
          outcome(4, 1, true),
          outcome(5, 2, false));
      server.settle();
      server.step(new Input.Applied(2));
      server.receiveAppend(B, 1, new EntryId(5, 1), 3);
      server.settle();
      server.step(new Input.Applied(3));
      if (compacts) {
        server.compact(3);
      }
      server.receiveAppend(B, 1, new EntryId(5, 1), 5);

      assertThat(entriesToApply(server.flush()))
          .extracting(LogEntry::index)
          .containsExactly(4L, 5L);
    }
  }

  @Test
  @DisplayName("a leader with a wrong state stops if no voter can take over")
  void stops() {
    for (FollowerReport report : List.of(applied(0), new FollowerReport(1, 0, true, 0, T))) {
      Server server = overdueLeader(THREE);
      server.receiveReport(B, 3, report);
      server.flush();

      assertThat(server.stopReason()).contains("contains a command that counts as failed");
    }
  }

  @Test
  @DisplayName("it does not advise to delete a state that its log cannot rebuild")
  void stopsAfterLightSnapshot() {
    Server server = overdueLeader(THREE);
    server.step(new Input.SnapshotCreated(new SnapshotMetadata(new EntryId(2, 1), THREE, 0), true));
    server.flush();

    assertThat(server.stopReason()).endsWith(FailedCommandAdvice.NO_COPY);
  }

  @Test
  @DisplayName("neither does it while it keeps a capture, which a restart would lose")
  void stopsWithKeptCapture() {
    Server server = overdueLeader(THREE);
    server.step(new Input.SnapshotKept(new SnapshotMetadata(new EntryId(2, 1), THREE, 0)));
    server.flush();

    assertThat(server.stopReason()).endsWith(FailedCommandAdvice.NO_COPY);
  }

  @Test
  @DisplayName("a sound leader with a light snapshot stays, even if it cannot commit")
  void canCopy() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    server.settle();
    server.step(new Input.Applied(1));
    server.step(new Input.SnapshotCreated(requireNonNull(server.core.snapshotAt(1)), true));
    server.becomeLeader();
    for (int i = 0; i < 15; i++) {
      server.receiveReport(B, 1, applied(1));
      server.now += T / 10;
      server.step(new Input.TimePassed());
      assertThat(sent(server.settle())).noneMatch(TimeoutNow.class::isInstance);
    }
  }

  @Test
  @DisplayName("a leader that can neither commit an outcome nor copy its state hands over")
  void cannotCopy() {
    NodeId d = NodeId.of("d");
    Server server =
        new Server(Server.options(), RecoveredLog.bootstrap(voters(A, B, C, d, NodeId.of("e"))));
    leadWithoutCopy(server);
    server.receive(new RequestVoteResponse(LogId.FIRST, C, A, 2, true, 0));
    server.settle();

    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < 15; i++) {
      server.receiveReport(B, 4, new FollowerReport(1, 2, false, 0, T));
      server.receiveReport(C, 0, applied(0));
      server.now += T / 10;
      server.step(new Input.TimePassed());
      messages.addAll(sent(server.settle()));
    }
    assertThat(messages).contains(new TimeoutNow(LogId.FIRST, A, B, 2));
  }

  @Test
  @DisplayName("it also hands over if the commits end after the first one of its term")
  void cannotCopyLater() {
    Server server = new Server();
    leadWithoutCopy(server);
    server.receiveReport(B, 4, applied(1));
    server.settle();
    assertThat(server.core.status().commitIndex()).isEqualTo(4);
    server.propose("stays uncommitted");

    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < 15; i++) {
      server.receiveReport(B, 4, applied(1));
      server.now += T / 10;
      server.step(new Input.TimePassed());
      messages.addAll(sent(server.settle()));
    }
    assertThat(messages).contains(new TimeoutNow(LogId.FIRST, A, B, 2));
  }

  @Test
  @DisplayName("it waits for a voter that catches up, and hands over when that one is ahead")
  void waits() {
    Server server = overdueLeader(THREE);
    server.receiveReport(B, 3, applied(1));
    server.flush();
    assertThat(server.core.role()).isEqualTo(RaftRole.LEADER);
    assertThat(server.core.nextDeadline()).isLessThan(Long.MAX_VALUE);

    server.receiveReport(B, 3, applied(3));
    assertThat(sent(server.flush())).contains(new TimeoutNow(LogId.FIRST, A, B, 2));
    assertThat(server.stopReason()).isNull();
  }

  @Test
  @DisplayName("it does not stop in the moment in which a learner that is ahead gets its vote")
  void promoted() throws Impossible {
    Server server = overdueLeader(Reconfiguration.target(THREE, MembershipChange.NONE.demote(C)));
    server.step(new Input.Change(new Change(MembershipChange.NONE.promote(C))));
    server.receiveReport(C, 3, applied(3));
    server.flush();

    assertThat(server.core.status().configuration().voters()).contains(C);
    assertThat(server.stopReason()).isNull();
  }

  @Test
  @DisplayName("it sends its wrong snapshot neither to a follower that lags nor to a witness")
  void keepsSnapshot() {
    Server server = follower(
            THREE.withDetails(
                new TreeMap<>(Map.of(C, Member.UNKNOWN.withVersion(Member.EVERY_VERSION)))),
            false)
        .becomeLeader();
    server.receiveAnswer(B, 1, new Refused(new EntryId(2, 1), EntryId.NONE));
    server.receiveReport(C, 3, applied(0));

    assertThat(only(Effect.SendSnapshot.class, server.flush())).isEmpty();
    assertThat(server.core.status().progress().get(0).nextIndex()).isOne();
  }

  @Test
  @DisplayName("a wrong state gets no further entry, and vouches for none after the failed command")
  void appliesNoMore() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    server.settle();
    server.step(new Input.Applied(2));

    server.receiveAppend(B, 1, new EntryId(2, 1), 3, entry(3, 1), outcome(4, 1, true));
    List<Effect> beforeCommit = server.flush();
    assertThat(entriesToApply(beforeCommit)).isEmpty();
    assertThat(only(Effect.SnapshotAwaited.class, beforeCommit)).isEmpty();
    assertThat(sentAfterWrite(beforeCommit))
        .extracting(answer -> ((AppendEntriesResponse) answer).report().lastApplied())
        .containsExactly(1L);

    server.receiveAppend(B, 1, new EntryId(4, 1), 4);
    List<Effect> afterCommit = server.settle();
    assertThat(entriesToApply(afterCommit)).isEmpty();
    assertThat(only(Effect.SnapshotAwaited.class, afterCommit)).hasSize(1);
    assertThat(server.core.snapshotAt(2)).as("a snapshot of the wrong state").isNull();
  }

  @Test
  @DisplayName("the disk forgets what a wrong state has applied after the failed command")
  void forgetsLaterSuccesses() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    server.settle();
    server.step(new Input.Applied(2));
    server.receiveAppend(B, 1, new EntryId(2, 1), 2, outcome(3, 1, true));
    server.settle();

    server.receiveAppend(B, 1, new EntryId(3, 1), 3);
    assertThat(only(Effect.Persist.class, server.settle()))
        .extracting(persist -> requireNonNull(persist.hardState()).appliedIndex())
        .containsExactly(1L);
  }

  @Test
  @DisplayName("a server finds its state wrong only when it has applied all that it has received")
  void appliesFirst() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    server.settle();
    server.step(new Input.Applied(1));
    server.receiveAppend(B, 1, new EntryId(2, 1), 3, outcome(3, 1, true));
    assertThat(only(Effect.SnapshotAwaited.class, server.settle())).isEmpty();

    server.step(new Input.Applied(2));
    assertThat(only(Effect.SnapshotAwaited.class, server.flush())).hasSize(1);
  }

  @Test
  @DisplayName("a leader compares no digest of a state that is disputed or older than its log")
  void digests() {
    Server server = follower(THREE, false).becomeLeader();
    for (long index : List.of(0L, 1L)) {
      server.step(new Input.Digested(new StateDigest(index, 7)));
      server.receiveReport(
          B,
          3,
          new ReportBuilder()
              .lastApplied(1)
              .electionTimeoutNanos(T)
              .digest(new StateDigest(index, 8))
              .build());
    }

    assertThat(only(Effect.StateDiffers.class, server.flush())).isEmpty();
  }
}
