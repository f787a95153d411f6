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
import static io.quorate.core.Server.storedLog;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.Server.Forwarded;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Answers and commits that a server holds back or refuses. */
class HeldBackTest {
  @Test
  @DisplayName("a leader that hangs hands over to the follower that only waits for this leader")
  void successor() {
    Server server = new Server(
            Server.options().with(options -> options.maxApplyStall = T),
            RecoveredLog.bootstrap(voters(A, B, C)))
        .becomeLeader();
    server.receiveAccepted(B, 1);
    server.flush();
    server.step(new Input.Applied(1));
    server.step(new Input.Proposals(List.of(new Forwarded(Bytes.utf8("x"), B))));
    server.settle();
    FollowerReport waiting = new FollowerReport(1, 0, false, 0, T);
    server.receiveReport(B, 2, waiting);
    server.flush();
    server.now += T;
    server.receiveReport(B, 2, waiting);

    assertThat(only(Effect.ApplyStalled.class, server.flush()))
        .containsExactly(new Effect.ApplyStalled(2, B));
  }

  @Test
  @DisplayName("a sender that fails on an earlier command learns its outcome from a failed leader")
  void senderFailsEarlier() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    server.settle();
    server.step(new Input.ApplyFailed(2, "the database is down"));
    server.becomeLeader();
    server.step(new Input.Proposals(List.of(new Forwarded(Bytes.utf8("x"), B))));
    server.settle();
    FollowerReport failsOnFirst = new FollowerReport(0, 1, false, 0, T);
    server.receiveReport(B, 4, failsOnFirst);
    server.settle();
    long outcome = 5;
    server.receiveReport(B, outcome, failsOnFirst);
    server.settle();
    server.pass(T / 10);

    // Without the outcome of entry 1, b never tries entry 2, and the leader waits for its opinion.
    assertThat(sent(server.flush()))
        .filteredOn(message -> message.to().equals(B))
        .extracting(message -> ((AppendEntries) message).leaderCommit())
        .contains(outcome);
  }

  @Test
  @DisplayName("C11: a leader waits for a learner that it has allowed to acknowledge a command")
  void learnerAsSender() throws Impossible {
    ClusterConfiguration withLearner =
        Reconfiguration.target(voters(A, B, C), MembershipChange.NONE.demote(C));
    Server server =
        new Server(Server.options(), RecoveredLog.bootstrap(withLearner)).becomeLeader();
    server.propose("refused");
    server.propose("refused");
    server.step(new Input.Proposals(List.of(new Forwarded(Bytes.utf8("x"), C))));
    server.settle();
    server.receiveReport(B, 4, new FollowerReport(1, 0, false, 0, T));
    server.settle();

    // The outcome of entry 2 is entry 5. The learner needs it to try entry 3, and so reaches its
    // own.
    for (long command = 2; command <= 3; command++) {
      server.step(new Input.ApplyFailed(command, "refused"));
      server.settle();
      FollowerReport fails = new FollowerReport(command - 1, command, false, 0, T);
      server.receiveReport(B, command + 2, fails);
      server.settle();
      server.receiveReport(B, command + 3, fails);
      server.settle();
    }
    server.step(new Input.ApplyFailed(4, "too new"));
    server.settle();
    server.receiveReport(B, 6, new FollowerReport(3, 4, false, 0, T));
    server.settle();
    assertThat(server.core.status().last().index())
        .as("last index without an outcome")
        .isEqualTo(6);

    server.receiveReport(C, 6, new FollowerReport(4, 0, false, 0, T));
    assertThat(only(Effect.Persist.class, server.settle()))
        .flatExtracting(Effect.Persist::entries)
        .extracting(entry -> CommandOutcome.fromBytes(entry.payload()))
        .containsExactly(new CommandOutcome(4, false, ""));
  }

  @Test
  @DisplayName("C11: a leader does not ask a sender that needs a snapshot to try its command")
  void senderWithWrongState() {
    Server server =
        new Server(Server.options(), RecoveredLog.bootstrap(voters(A, B))).becomeLeader();
    server.step(new Input.Proposals(List.of(new Forwarded(Bytes.utf8("x"), B))));
    server.settle();
    server.receiveReport(B, 2, new FollowerReport(1, 0, true, 0, T));
    server.settle();

    server.step(new Input.ApplyFailed(2, "refused"));
    assertThat(only(Effect.Persist.class, server.settle()))
        .flatExtracting(Effect.Persist::entries)
        .extracting(entry -> CommandOutcome.fromBytes(entry.payload()))
        .containsExactly(new CommandOutcome(2, true, "refused"));
  }

  @Test
  @DisplayName("a refusal that waits for a new term survives a truncation and a snapshot")
  void refusal() {
    Server server = new Server(Server.options(), storedLog(new HardState(1, null, 0), 1, 1));
    server.receiveAppend(B, 2, new EntryId(2, 2), 0);
    server.receiveAppend(B, 2, new EntryId(1, 1), 0, entry(2, 2));
    server.receive(new InstallSnapshot(
        LogId.FIRST,
        B,
        A,
        2,
        1,
        new SnapshotMetadata(new EntryId(5, 2), voters(A, B, C), 0, List.of(), 0)));

    assertThat(sentAfterWrite(server.flush()))
        .first()
        .isInstanceOfSatisfying(
            AppendEntriesResponse.class,
            answer -> assertThat(answer.result()).isInstanceOf(Refused.class));
  }

  @Test
  @DisplayName("a message that the driver must handle itself is a loud error")
  void notForTheCore() {
    SnapshotChunkResponse chunk =
        new SnapshotChunkResponse(LogId.FIRST, B, A, 1, 1, new EntryId(1, 1), 0, 0);

    assertThatThrownBy(() -> new Server().receive(chunk))
        .hasMessageContaining("no part of the core handles");
  }

  @Test
  @DisplayName("a read of an earlier term is refused")
  void staleRead() {
    Server server = new Server().becomeLeader();
    server.receive(new ReadIndex(LogId.FIRST, B, A, 0, 7, 0));

    assertThat(sent(server.flush()))
        .singleElement()
        .isInstanceOfSatisfying(
            ReadIndexResponse.class, answer -> assertThat(answer.isGranted()).isFalse());
  }
}
