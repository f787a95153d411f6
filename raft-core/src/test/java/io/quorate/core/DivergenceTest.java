// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.message.types.Ruling.Blame.NONE;
import static io.quorate.message.types.Ruling.Blame.OUTVOTED;
import static io.quorate.message.types.Ruling.Blame.RESTARTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.DigestVerdicts;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.core.progress.DigestMajority;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.CheckMessage.DigestVerdict;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.Ruling;
import io.quorate.message.types.Ruling.Blame;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The decision whose state is wrong, and its consequences in the core of server a. */
class DivergenceTest {
  private static final long RIGHT = 7;
  private static final long WRONG = 8;
  private static final ClusterConfiguration THREE = Server.voters(A, B, C);

  private record Transfer(@Nullable NodeId target, boolean isNamed, boolean isPlanned)
      implements TransferRequest {}

  private Server server = start(RecoveredLog.bootstrap(THREE));

  private static Server start(RecoveredLog log) {
    return new Server(
        Server.options().with(options -> {
          options.quiescence = true;
        }),
        log);
  }

  private void restart() {
    server = start(Server.storedLog(new HardState(1, null, 0), 1));
  }

  private static Ruling ruling(long index, long value, Blame reason) {
    return new Ruling(new StateDigest(index, value), reason);
  }

  private void take(long index, long value) {
    server.step(new Input.Digested(new StateDigest(index, value)));
  }

  private void answer(NodeId from, long index, long value) {
    answer(from, index, value, false);
  }

  private void answer(NodeId from, long index, long value, boolean isQuiescent) {
    long last = server.core.status().last().index();
    server.receiveReport(
        from,
        last,
        new ReportBuilder()
            .lastApplied(last)
            .quiescent(isQuiescent)
            .digest(new StateDigest(index, value))
            .build());
  }

  private DigestVerdict verdictOfB(Ruling ruling, boolean asks, boolean named) {
    return verdictOfB(server.core.term(), ruling, asks, named);
  }

  private static DigestVerdict verdictOfB(long term, Ruling ruling, boolean asks, boolean named) {
    return new DigestVerdict(LogId.FIRST, B, A, term, ruling, 10, asks, named);
  }

  private static DigestVerdict outvoted(NodeId to, boolean named) {
    return new DigestVerdict(LogId.FIRST, A, to, 1, ruling(10, WRONG, OUTVOTED), 1, true, named);
  }

  private void report(NodeId from, long index, long value, boolean hasRestarted) {
    server.receive(new DigestReport(
        LogId.FIRST,
        from,
        A,
        server.core.term(),
        Ruling.NONE,
        new StateDigest(index, value),
        hasRestarted));
  }

  private void verdict(long index, long value, Blame reason) {
    server.receive(verdictOfB(ruling(index, value, reason), false, false));
  }

  private List<Message> sentChecks() {
    return only(Effect.SendCheck.class, server.settle()).stream()
        .map(send -> (Message) send.message())
        .toList();
  }

  private List<Blame> marks() {
    DigestVerdicts verdicts = server.core.verdicts();
    return List.of(
        verdicts.own(),
        verdicts.followers().getOrDefault(B, NONE),
        verdicts.followers().getOrDefault(C, NONE));
  }

  private void leadWith(long a, long b, long c) {
    server.becomeLeader();
    take(10, a);
    answer(B, 10, b);
    answer(C, 10, c);
  }

  private void heartbeatOfB() {
    server.now += T / 10;
    server.receiveAppend(B, 1, EntryId.NONE, 0);
  }

  private List<String> transfer(Transfer request) {
    server.step(new Input.Transfer(request));
    return failures();
  }

  private List<String> failures() {
    return only(Effect.TransferEnded.class, server.settle()).stream()
        .map(ended -> String.valueOf(ended.failure()))
        .toList();
  }

  private List<NodeId> askedToCampaign() {
    return Server.sent(server.settle()).stream()
        .filter(TimeoutNow.class::isInstance)
        .map(Message::to)
        .toList();
  }

  @Test
  @DisplayName("servers that agree exchange no further message")
  void agreement() {
    leadWith(RIGHT, RIGHT, RIGHT);
    assertThat(sentChecks()).isEmpty();
    assertThat(server.core.verdicts().mayShare()).isTrue();
    assertThat(server.core.verdicts().isMarkedDiverged()).isFalse();
  }

  @Test
  @DisplayName("the leader repeats the mark of a follower until a majority agrees with it again")
  void outvotedFollower() {
    leadWith(RIGHT, RIGHT, WRONG);
    DigestVerdict diverged = outvoted(C, false);
    assertThat(sentChecks()).containsExactly(diverged);
    answer(C, 10, WRONG);
    assertThat(sentChecks()).isEmpty();
    server.now += T / 10;
    answer(C, 10, WRONG);
    assertThat(sentChecks()).containsExactly(diverged);

    // The follower replays its log. An equal state before the difference proves nothing.
    take(5, 1);
    answer(C, 5, 1);
    assertThat(marks()).containsExactly(NONE, NONE, OUTVOTED);
    answer(C, 10, RIGHT);
    assertThat(marks()).containsExactly(NONE, NONE, NONE);
  }

  @Test
  @DisplayName("two followers outvote the leader, also if one of them is far behind the other")
  void outvotedLeader() {
    server.becomeLeader();
    for (long index = 1; index <= 100; index++) {
      take(index, WRONG);
      answer(B, index, RIGHT);
    }
    assertThat(marks()).containsOnly(NONE);
    answer(C, 50, RIGHT);
    assertThat(marks()).containsExactly(OUTVOTED, NONE, NONE);
    assertThat(server.core.verdicts().mayShare()).isFalse();
  }

  @Test
  @DisplayName("three different states mark nobody, unless a server has restarted")
  void restartedFollower() {
    leadWith(1, 2, 3);
    report(B, 10, 2, false);
    report(C, 9, 3, true);
    assertThat(marks()).containsOnly(NONE);
    report(C, 10, 3, true);
    assertThat(marks()).containsExactly(NONE, NONE, RESTARTED);

    // The ruling follows the digests, because a process accepts only one about a digest that it
    // has.
    take(20, 1);
    answer(C, 20, 3);
    server.flush();
    report(C, 20, 3, true);
    assertThat(sentChecks())
        .extracting(sent -> ((DigestVerdict) sent).ruling())
        .contains(ruling(20, 3, RESTARTED));
  }

  @Test
  @DisplayName("a restarted leader marks itself only if a voter says that it has not restarted")
  void restartedLeader() {
    restart();
    leadWith(1, 2, 3);
    report(B, 10, 2, true);
    assertThat(marks()).containsOnly(NONE);
    report(C, 10, 3, false);
    assertThat(marks()).containsExactly(RESTARTED, RESTARTED, NONE);
  }

  @Test
  @DisplayName("a learner has no say, and a witness does not count for the size of the majority")
  void kindsOfMembers() {
    ClusterConfiguration learners =
        new ClusterConfiguration(List.of(A), List.of(), List.of(B, C), List.of());
    server = start(RecoveredLog.bootstrap(learners));
    leadWith(RIGHT, WRONG, WRONG);
    assertThat(marks()).containsExactly(NONE, OUTVOTED, OUTVOTED);

    ClusterConfiguration witness = new ClusterConfiguration(
            List.of(A, B), List.of(), List.of(C), List.of())
        .withDetails(new TreeMap<>(Map.of(B, Member.UNKNOWN.withVersion(Member.EVERY_VERSION))));
    server = start(RecoveredLog.bootstrap(witness));
    server.becomeLeader();
    take(10, RIGHT);
    answer(C, 10, WRONG);
    assertThat(marks()).containsExactly(NONE, NONE, OUTVOTED);
  }

  @Test
  @DisplayName("neither a learner, nor a diverged voter, nor an equal one counts against a restart")
  void references() {
    StateDigest own = new StateDigest(10, RIGHT);
    StateDigest other = new StateDigest(10, WRONG);
    DigestMajority.Case restarted =
        new DigestMajority.Case(own, true, DigestMajority.History.RESTARTED, NONE);
    List<DigestMajority.Case> cases = List.of(
        restarted,
        new DigestMajority.Case(other, false, DigestMajority.History.STEADY, NONE),
        new DigestMajority.Case(other, true, DigestMajority.History.STEADY, OUTVOTED),
        new DigestMajority.Case(own, true, DigestMajority.History.STEADY, NONE));
    assertThat(new DigestMajority(cases, 5).judge(restarted)).isNull();
  }

  @Test
  @DisplayName("a new leader takes over the mark that a follower reports, but no outdated one")
  void earlierLeader() {
    server.becomeLeader();
    DigestReport report = new DigestReport(
        LogId.FIRST, C, A, 1, ruling(10, WRONG, OUTVOTED), new StateDigest(10, WRONG), false);
    server.receive(report);
    assertThat(marks()).containsExactly(NONE, NONE, OUTVOTED);

    take(20, RIGHT);
    answer(C, 20, RIGHT);
    server.receive(report);
    assertThat(marks()).containsOnly(NONE);
  }

  @Test
  @DisplayName("the report of a quiescent follower brings its digest, and waits for the majority")
  void quiescentReport() {
    server.becomeLeader();
    answer(B, 0, 0, true);
    report(B, 10, RIGHT, true);
    assertThat(sentChecks())
        .extracting(sent -> ((DigestVerdict) sent).ruling())
        .containsExactly(Ruling.NONE);
    take(10, RIGHT);
    assertThat(sentChecks())
        .extracting(sent -> ((DigestVerdict) sent).ruling())
        .containsExactly(ruling(10, RIGHT, NONE));
  }

  @Test
  @DisplayName(
      "a follower reports a new digest at once if it is quiescent, which a diverged one is not")
  void quiescentFollower() {
    AppendEntries marked =
        new AppendEntries(LogId.FIRST, B, A, 1, 1, EntryId.NONE, List.of(), 0, 0, true);
    server.receive(marked);
    take(10, WRONG);
    assertThat(sentChecks()).hasSize(1);

    verdict(10, WRONG, OUTVOTED);
    server.receive(marked);
    assertThat(Server.sent(server.settle()))
        .singleElement()
        .matches(answer -> !((AppendEntriesResponse) answer).report().silent());
    take(20, WRONG);
    assertThat(sentChecks()).isEmpty();
  }

  @Test
  @DisplayName("a group does not become quiescent while a running server is in dispute")
  void staysAwake() {
    for (long own : List.of(RIGHT, WRONG)) {
      server = start(RecoveredLog.bootstrap(THREE));
      leadWith(own, RIGHT, RIGHT + WRONG - own);
      assertThat(becomesQuiescent()).isFalse();
    }
    server = start(RecoveredLog.bootstrap(THREE));
    leadWith(RIGHT, RIGHT, WRONG);
    server.step(new Input.MembersLost(List.of(C)));
    assertThat(becomesQuiescent()).isTrue();
    report(B, 10, RIGHT, false);
    assertThat(server.core.status().progress().get(0).heardAt()).isEqualTo(Long.MAX_VALUE);
  }

  private boolean becomesQuiescent() {
    for (int i = 0; i < 15; i++) {
      server.settle();
      server.step(new Input.Applied(1));
      server.pass(T / 10);
      server.settle();
      server.now++;
      answer(B, 10, RIGHT, true);
    }
    return server.core.status().progress().get(0).heardAt() == Long.MAX_VALUE;
  }

  @Test
  @DisplayName("a restarted follower reports until a majority agrees with it after its replay")
  void confirmation() {
    restart();
    heartbeatOfB();
    assertThat(sentChecks()).isEmpty();
    assertThat(server.core.verdicts().mayShare()).isTrue();
    take(5, 1);
    take(10, RIGHT);
    heartbeatOfB();
    server.receiveAppend(B, 1, EntryId.NONE, 0);
    assertThat(sentChecks())
        .containsExactly(
            new DigestReport(LogId.FIRST, A, B, 1, Ruling.NONE, new StateDigest(10, RIGHT), true));

    verdict(5, 1, NONE);
    assertThat(server.core.verdicts().mayShare()).isFalse();
    verdict(10, RIGHT, NONE);
    assertThat(server.core.verdicts().unconfirmed()).isFalse();
    heartbeatOfB();
    assertThat(sentChecks()).isEmpty();

    server.receive(verdictOfB(Ruling.NONE, true, false));
    heartbeatOfB();
    assertThat(sentChecks()).hasSize(1);
  }

  @Test
  @DisplayName("a server that joins, or that has lost its disk, counts as restarted")
  void newcomer() {
    ClusterConfiguration otherDisk =
        THREE.withDetails(new TreeMap<>(Map.of(A, Member.UNKNOWN.withDiskId(99))));
    for (ClusterConfiguration configuration : List.of(Server.voters(B, C), otherDisk)) {
      server = start(new RecoveredLog(
          new HardState(0, null, 0, 5),
          SnapshotMetadata.bootstrap(configuration),
          0,
          List.of(),
          List.of()));
      server.flush();
      assertThat(server.core.verdicts().unconfirmed()).isTrue();
    }
  }

  @Test
  @DisplayName("a follower takes only current verdicts of its leader about its own digests")
  void foreignVerdicts() {
    heartbeatOfB();
    take(5, 1);
    take(10, RIGHT);
    DigestVerdict diverged = verdictOfB(ruling(10, RIGHT, OUTVOTED), true, true);
    verdict(10, WRONG, OUTVOTED);
    server.receive(new DigestVerdict(LogId.FIRST, C, A, 1, diverged.ruling(), 10, true, true));
    server.receive(verdictOfB(2, diverged.ruling(), true, true));
    server.receive(new DigestVerdict(
        new LogId(GroupId.FIRST, new Fork(5, new EntryId(2, 1))),
        B,
        A,
        1,
        diverged.ruling(),
        10,
        true,
        true));
    report(B, 10, WRONG, false);
    assertThat(marks()).containsOnly(NONE);

    server.receive(diverged);
    verdict(5, 1, NONE);
    assertThat(only(Effect.DivergenceChanged.class, server.settle()))
        .containsExactly(new Effect.DivergenceChanged(OUTVOTED));
  }

  @Test
  @DisplayName("a leader ignores the report of a stranger")
  void badReports() {
    server.becomeLeader();
    report(NodeId.of("x"), 10, WRONG, true);
    assertThat(server.flush()).isEmpty();
  }

  @Test
  @DisplayName("a transfer goes to a diverged server only if an operator names it, and tells it so")
  void transfers() {
    leadWith(RIGHT, WRONG, RIGHT);
    assertThat(transfer(new Transfer(B, false, true))).containsExactly("the state of b differs");
    server.now += T / 2;
    answer(B, 10, WRONG);
    assertThat(transfer(new Transfer(null, false, false)))
        .containsExactly("no other voter answers, except those whose state differs");

    assertThat(transfer(new Transfer(B, true, true))).isEmpty();
    answer(B, 10, WRONG);
    assertThat(sentChecks()).containsExactly(outvoted(B, true));
  }

  @Test
  @DisplayName("the leader repeats its excuse when the named server campaigns, in case it was lost")
  void lostExcuse() {
    leadWith(RIGHT, WRONG, RIGHT);
    assertThat(transfer(new Transfer(B, true, true))).isEmpty();
    answer(B, 10, WRONG);
    List<Message> lost = sentChecks();

    server.receiveVoteRequest(B, 2, new EntryId(1, 1));

    assertThat(sentChecks()).hasSize(1).isEqualTo(lost);
  }

  @Test
  @DisplayName("the leader no longer excuses a named server after the transfer has failed")
  void failedTransferExcusesNobody() {
    leadWith(RIGHT, WRONG, RIGHT);
    assertThat(transfer(new Transfer(B, true, false))).isEmpty();
    List<String> failed = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      server.now += T / 2;
      answer(C, 10, RIGHT);
      server.step(new Input.TimePassed());
      failed.addAll(failures());
    }
    assertThat(failed).hasSize(1).doesNotContain("null");

    answer(B, 10, WRONG);
    assertThat(sentChecks()).containsExactly(outvoted(B, false));
  }

  @Test
  @DisplayName("a follower whose naming was withdrawn withholds its state as the next leader")
  void namingWithdrawn() {
    heartbeatOfB();
    take(10, WRONG);
    server.receive(verdictOfB(ruling(10, WRONG, OUTVOTED), true, true));
    verdict(10, WRONG, OUTVOTED);
    server.settle();
    server.becomeLeader();
    assertThat(server.core.verdicts().withheld()).isTrue();
  }

  @Test
  @DisplayName("a transfer that waits ends when its target is marked as diverged")
  void divergedWhilePlanned() {
    server.becomeLeader();
    assertThat(transfer(new Transfer(B, false, true))).isEmpty();
    take(10, RIGHT);
    answer(C, 10, RIGHT);
    answer(B, 10, WRONG);
    assertThat(failures()).containsExactly("the state of b differs");
  }

  @Test
  @DisplayName("a diverged leader hands over after an election timeout, to a voter that answers")
  void handsOver() {
    leadWith(WRONG, RIGHT, RIGHT);
    assertThat(askedToCampaign()).isEmpty();
    server.now += T;
    assertThat(askedToCampaign()).isEmpty();
    answer(C, 10, RIGHT);
    assertThat(askedToCampaign()).containsExactly(C);
    server.now += 10 * T;
    assertThat(askedToCampaign()).isEmpty();
  }

  @Test
  @DisplayName("a diverged leader stays and sends its snapshot only if an operator has named it")
  void namedLeader() {
    server.becomeLeader();
    assertThat(transfer(new Transfer(A, true, true))).containsExactly("null");
    take(10, WRONG);
    answer(B, 10, RIGHT);
    answer(C, 10, RIGHT);
    server.settle();
    server.step(new Input.Applied(1));
    server.compact(1);
    FollowerReport needy = new FollowerReport(0, 0, true, 0, 0);
    server.receiveReport(C, 1, needy);
    assertThat(only(Effect.SendSnapshot.class, server.settle())).isEmpty();

    server.step(new Input.Transfer(new Transfer(A, true, true)));
    assertThat(only(Effect.SendSnapshot.class, server.settle())).hasSize(1);
    server.now += 2 * T;
    answer(B, 10, RIGHT);
    assertThat(askedToCampaign()).isEmpty();
  }

  @Test
  @DisplayName(
      "a diverged follower campaigns last, and is excused for the term for which it is named")
  void namedFollower() {
    heartbeatOfB();
    take(10, WRONG);
    server.receive(verdictOfB(ruling(10, WRONG, OUTVOTED), true, true));
    heartbeatOfB();
    server.settle();
    assertThat(server.core.nextDeadline()).isGreaterThan(server.now + 3 * T);
    assertThat(server.core.verdicts().withheld()).isTrue();

    server.becomeLeader();
    assertThat(server.core.verdicts().withheld()).isFalse();
    assertThat(server.core.verdicts().isMarkedDiverged()).isTrue();
  }

  @Test
  @DisplayName("a named follower is excused also if its election overtakes the verdict")
  void lateVerdict() {
    heartbeatOfB();
    take(10, WRONG);
    verdict(10, WRONG, OUTVOTED);
    long before = server.core.status().term();
    server.becomeLeader();
    Ruling ruling = ruling(10, WRONG, OUTVOTED);

    server.receive(new DigestReport(LogId.FIRST, B, A, before, ruling, StateDigest.NONE, false));
    server.receive(verdictOfB(before, ruling, true, false));
    server.receive(verdictOfB(before - 1, ruling, true, true));
    assertThat(server.core.verdicts().withheld()).isTrue();

    server.receive(verdictOfB(before, ruling, true, true));
    assertThat(server.core.verdicts().withheld()).isFalse();
  }
}
