// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.StateDigest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The followers to which a leader sends new entries at once, while it tries thrift. */
class ThriftTest {
  private static final NodeId D = NodeId.of("d");
  private static final NodeId E = NodeId.of("e");
  private static final long DELAY = T / 50;
  private static final int WINDOW = 16;

  private record Transfer(NodeId target) implements TransferRequest {}

  private Server leader;
  private List<NodeId> hanging = List.of();

  ThriftTest() {
    start(voters(A, B, C), B, C);
  }

  /** Commits until the first trial begins. The followers answer in this order. */
  private void start(ClusterConfiguration configuration, NodeId... followers) {
    CoreOptions options = Server.options().with(draft -> {
      draft.thriftWindow = WINDOW;
      draft.commitDelay = DELAY;
      draft.heartbeatInterval = T / 2;
    });
    leader = new Server(options, RecoveredLog.bootstrap(configuration)).becomeLeader();
    leader.receive(new RequestVoteResponse(LogId.FIRST, C, A, 1, true, 0));
    leader.settle();
    accept(followers);
    for (int i = 0; i < WINDOW; i++) {
      assertThat(propose()).containsOnly(followers);
      accept(followers);
    }
  }

  private long last() {
    return leader.core.lastIndex();
  }

  private void accept(NodeId... followers) {
    for (NodeId follower : followers) {
      leader.pass(1);
      long session = List.of(A, B, C, D, E).indexOf(follower);
      long applied = hanging.contains(follower) ? 0 : last();
      answer(follower, session, 0, new FollowerReport(applied, 0, false, 0, 0));
    }
    leader.flush();
  }

  private void answer(NodeId follower, long session, long diskId, FollowerReport report) {
    leader.receive(new AppendEntriesResponse(
        LogId.FIRST, follower, A, 1, session, 0, new Accepted(last()), diskId, report));
  }

  private List<NodeId> propose() {
    leader.propose("x");
    return receivers(leader.settle());
  }

  private static List<NodeId> receivers(List<Effect> effects) {
    return sent(effects).stream()
        .filter(message ->
            message instanceof AppendEntries append && !append.entries().isEmpty())
        .map(message -> message.to())
        .toList();
  }

  private void commitWithoutC() {
    assertThat(propose()).containsExactly(B);
    accept(B);
    assertThat(leader.core.status().commitIndex()).isEqualTo(last());
  }

  private List<Effect> passDeadline() {
    long wait = leader.core.nextDeadline() - leader.now;
    assertThat(wait).isBetween(1L, DELAY);
    leader.pass(wait);
    return leader.flush();
  }

  @Test
  void theSlowerFollowerGetsSeveralBatchesAndTheirCommitInOneMessage() {
    commitWithoutC();
    commitWithoutC();
    commitWithoutC();

    assertThat(sent(passDeadline()))
        .singleElement()
        .isInstanceOfSatisfying(AppendEntries.class, append -> {
          assertThat(append.to()).isEqualTo(C);
          assertThat(append.entries()).hasSize(3);
          assertThat(append.leaderCommit()).isEqualTo(last());
        });
  }

  @Test
  void theFirstToAnswerAreChosen() {
    start(voters(A, B, C), C, B);
    assertThat(propose()).containsExactly(C);
    assertThat(propose()).containsExactly(C);

    start(voters(A, B, C, D, E), E, C, B, D);
    assertThat(propose()).containsExactly(C, E);
  }

  @Test
  void aCommandAfterAPauseGoesToAll() {
    leader.pass(DELAY);
    assertThat(sent(leader.flush())).as("commit notices").hasSize(2);

    assertThat(propose()).containsExactly(B, C);
  }

  @Test
  void heldEntriesHaveADeadlineAlsoIfNoCommitNoticeIsDue() {
    leader.read("its heartbeats tell the commit");
    leader.flush();

    assertThat(propose()).containsExactly(B);
    assertThat(receivers(passDeadline())).containsExactly(C);
  }

  @Test
  void aStalledFollowerDelaysOnlyOneCommit() {
    assertThat(propose()).containsExactly(B);
    assertThat(receivers(passDeadline())).containsExactly(C);
    accept(C);

    assertThat(leader.core.status().commitIndex()).isEqualTo(last());
    assertThat(propose()).contains(C);
  }

  @Test
  void aStalledDiskOfTheLeaderDelaysOnlyOneCommit() {
    leader.propose("x");
    assertThat(receivers(leader.flush())).containsExactly(B);
    accept(B);
    assertThat(receivers(passDeadline())).containsExactly(C);
    accept(C);

    assertThat(leader.core.status().commitIndex()).isEqualTo(last());
    leader.propose("x");
    assertThat(receivers(leader.flush())).containsExactly(B, C);
  }

  @Test
  void aFollowerWithCallersIsChosen() {
    leader.step(new Input.Proposals(List.of(new Server.Forwarded(Bytes.utf8("x"), C))));

    assertThat(receivers(leader.settle())).containsExactly(C);
  }

  @Test
  void aReadOnTheFollowerEndsTheWait() {
    commitWithoutC();
    leader.receive(new ReadIndex(LogId.FIRST, C, A, 1, 1, 0));

    assertThat(receivers(leader.flush())).containsExactly(C);
  }

  @Test
  void aReadWithoutARoundEndsTheWait() {
    start(Reconfiguration.withDiskIds(voters(A, B, C), new TreeMap<>(Map.of(C, 8L))), B, C);
    commitWithoutC();
    leader.receive(new ReadIndex(LogId.FIRST, C, A, 1, 1, 8));

    List<Effect> effects = leader.flush();
    assertThat(receivers(effects)).containsExactly(C);
    assertThat(sent(effects)).endsWith(new ReadIndexResponse(LogId.FIRST, A, C, 1, 1, last()));
  }

  @Test
  void aTransferEndsTheWait() {
    commitWithoutC();
    leader.step(new Input.Transfer(new Transfer(C)));

    assertThat(receivers(leader.flush())).containsExactly(C);
  }

  @Test
  void aMembershipChangeEndsTheWait() {
    commitWithoutC();
    leader.step(new Input.Change(new Server.Change(MembershipChange.NONE.remove(B))));

    assertThat(receivers(leader.flush())).contains(C);
  }

  @Test
  void aFullDiskOfTheLeaderEndsTheWait() {
    // A hand-over would end the wait too. After this failed one, the leader does not try again.
    leader.step(new Input.DiskFull(true));
    leader.flush();
    leader.step(new Input.DiskFull(false));
    for (int i = 0; i < 2; i++) {
      leader.pass(T / 2);
      accept(B, C);
    }
    leader.pass(DELAY);
    propose();
    accept(B, C);
    commitWithoutC();
    leader.step(new Input.DiskFull(true));

    assertThat(receivers(leader.flush())).containsExactly(C);
  }

  @Test
  void aFullFollowerReplacesNobody() {
    reportFull(B);

    assertThat(propose()).containsExactly(C);
  }

  private void reportFull(NodeId follower) {
    leader.receiveReport(follower, last(), new ReportBuilder().diskFull(true).build());
  }

  @Test
  void aFollowerThatHasLostEntriesReplacesNobody() {
    commitWithoutC();
    propose();
    leader.receiveAnswer(B, 1, new Refused(new EntryId(last(), 1), new EntryId(last() - 1, 1)));

    assertThat(receivers(leader.flush())).containsExactly(B, C);
  }

  @Test
  void aWitnessReplacesNobody() {
    Member witness = Member.UNKNOWN.withVersion(Member.EVERY_VERSION);
    start(voters(A, B, C).withDetails(new TreeMap<>(Map.of(B, witness))), B, C);

    assertThat(propose()).containsExactly(B, C);
  }

  @Test
  void aPreferredVoterKeepsItsChanceInTheNextElection() {
    Member preferred = Member.UNKNOWN.withPriority(1);
    start(voters(A, B, C).withDetails(new TreeMap<>(Map.of(C, preferred))), B, C);

    assertThat(propose()).contains(C);
  }

  @Test
  void aFollowerThatWaitsForARepairReplacesNobody() {
    leader.receiveReport(B, last(), new FollowerReport(last(), 0, true, 0, 0));

    assertThat(propose()).containsExactly(B, C);
  }

  @Test
  void aDivergedFollowerReplacesNobody() {
    leader.step(new Input.Digested(new StateDigest(last(), 7)));
    reportDigest(B, 8);
    reportDigest(C, 7);

    assertThat(propose()).containsExactly(B, C);
  }

  private void reportDigest(NodeId follower, long value) {
    StateDigest digest = new StateDigest(last(), value);
    leader.receiveReport(
        follower, last(), new ReportBuilder().lastApplied(last()).digest(digest).build());
  }

  @Test
  void aFollowerWhoseStateMachineStandsStillReplacesNobody() {
    hanging = List.of(B);
    leader.pass(T / 2);
    propose();
    accept(B, C);

    assertThat(propose()).containsExactly(B, C);
  }

  @Test
  void aFollowerOnAnotherDiskReplacesNobody() {
    answer(B, 1, 40, FollowerReport.NONE);
    answer(B, 1, 41, FollowerReport.NONE);

    assertThat(leader.core.status().progress().get(0).lostDisk()).isTrue();
    assertThat(propose()).contains(C);
  }

  @Test
  void aLearnerNeverWaits() {
    start(new ClusterConfiguration(List.of(A, B), List.of(), List.of(C), List.of()), B, C);

    assertThat(propose()).containsExactly(B, C);
  }

  @Test
  void theOutcomeOfAFailedCommandEndsTheWait() {
    commitWithoutC();
    leader.receiveReport(B, last(), new FollowerReport(last() - 1, last(), false, 0, 0));
    leader.step(new Input.Applied(last()));

    assertThat(receivers(leader.settle())).containsExactly(B, C);
  }

  @Test
  void aSilentFollowerWithAFullWindowDoesNotDelayCompaction() {
    for (int i = 0; i < Server.options().maxInflightAppends(); i++) {
      leader.pass(DELAY);
      propose();
      accept(B);
    }
    commitWithoutC();
    leader.step(new Input.Applied(last()));
    leader.compact(last());

    assertThat(leader.core.status().base().index()).isEqualTo(last());
  }

  @Test
  void entriesFromTheDiskDoNotWait() {
    commitWithoutC();
    leader.step(new Input.MemoryLimit(0));

    assertThat(only(Effect.LoadEntries.class, leader.flush())).hasSize(1);
  }

  @Test
  void entriesDoNotWaitUntilTheyLeaveTheCache() {
    leader.propose("x".repeat(600 << 10));

    assertThat(receivers(leader.flush())).containsExactly(B, C);
  }

  @Test
  void compactionWaitsForHeldEntries() {
    commitWithoutC();
    leader.step(new Input.Applied(last()));
    leader.compact(last());
    leader.settle();

    List<Effect> effects = passDeadline();
    assertThat(only(Effect.SendSnapshot.class, effects)).isEmpty();
    assertThat(receivers(effects)).containsExactly(C);
    assertThat(leader.core.status().base().index()).isEqualTo(last());
  }
}
