// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static io.quorate.model.RaftRole.CANDIDATE;
import static io.quorate.model.RaftRole.FOLLOWER;
import static io.quorate.model.RaftRole.LEADER;
import static io.quorate.model.RaftRole.PRE_CANDIDATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.AwaitedVoters;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that restarts with two entries of term 1, and waits for 6 T at most: E32. */
class RestartWaitTest {
  private static final NodeId D = NodeId.of("d");
  private static final NodeId E = NodeId.of("e");
  private static final long WAIT = 6 * T;
  private static final EntryId LAST = new EntryId(2, 1);

  private Server server = restart(voters(A, B, C), _ -> {});

  private static CoreOptions options() {
    return Server.options().with(options -> {
      options.preVote = true;
      options.restartWait = WAIT;
    });
  }

  private static Server restart(ClusterConfiguration members, Consumer<CoreOptions.Draft> changes) {
    return new Server(
        options().with(changes),
        new RecoveredLog(
            new HardState(1, null, 0),
            SnapshotMetadata.bootstrap(members),
            2,
            List.of(new EntryId(1, 1)),
            List.of()));
  }

  private void campaign() {
    server.step(new Input.ElectionTimeout());
    server.settle();
  }

  private void grant(NodeId voter, long unconfirmedNanos) {
    long term = server.core.term() + 1;
    server.receive(new PreVoteResponse(LogId.FIRST, voter, A, term, true, 0, 0, unconfirmedNanos));
  }

  private void refuse(NodeId voter) {
    server.receive(new PreVoteResponse(LogId.FIRST, voter, A, server.core.term(), false, 0, 0));
  }

  /** Returns what the server says about its wait in a pre-vote. */
  private long announcedWait() {
    server.settle();
    server.receive(new PreVote(LogId.FIRST, C, A, 9, new EntryId(9, 8)));
    return ((PreVoteResponse) sent(server.flush()).getLast()).unconfirmedNanos();
  }

  @Test
  @DisplayName("E32: two restarted voters elect a leader only when both have waited")
  void endOfWait() {
    long startOfB = 2 * T;
    server.now = startOfB;
    while (server.core.role() != CANDIDATE) {
      server.pass(T / 10);
      if (sent(server.flush()).stream().anyMatch(message -> message.to().equals(B))) {
        grant(B, Math.max(0, startOfB + WAIT - server.now));
      }
    }
    assertThat(server.now).isBetween(startOfB + WAIT, startOfB + WAIT + T / 5);
  }

  @Test
  @DisplayName("one restarted voter in the quorum is enough to wait, be it the candidate or not")
  void oneUnconfirmed() {
    campaign();
    grant(B, 0);
    assertThat(server.core.role()).isEqualTo(PRE_CANDIDATE);

    server.now = WAIT;
    campaign();
    grant(B, 1);
    assertThat(server.core.role()).isEqualTo(PRE_CANDIDATE);

    campaign();
    grant(B, 0);
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @Test
  @DisplayName("a refusal does not end the wait, and only the voter that refused is asked again")
  void allVoters() {
    campaign();
    grant(B, WAIT);
    refuse(C);
    server.pass(T / 5);
    assertThat(server.core.role()).isEqualTo(PRE_CANDIDATE);
    assertThat(sent(server.flush())).extracting(Message::to).containsExactly(C);

    grant(C, WAIT);
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @Test
  @DisplayName("the pre-votes of an earlier attempt do not count")
  void earlierAttempt() {
    campaign();
    grant(C, WAIT);
    campaign();
    grant(B, WAIT);
    assertThat(server.core.role()).isEqualTo(PRE_CANDIDATE);
  }

  @Test
  @DisplayName("a voter that remembers a vote in the new term keeps the others from using it again")
  void forgottenVote() {
    campaign();
    grant(B, WAIT);
    server.receive(new PreVoteResponse(LogId.FIRST, C, A, 2, false, 0, 0, WAIT));
    assertThat(server.core.role()).isEqualTo(FOLLOWER);
    assertThat(server.core.term()).isEqualTo(2);
    assertThat(server.core.status().votedFor()).isNull();
    assertThat(server.core.electionDeadline()).as("the next attempt").isLessThan(T / 4);
  }

  @Test
  @DisplayName("a candidate that has forgotten its own election cannot use that term again")
  void forgottenElection() {
    server.receiveVoteRequest(C, 2, LAST);
    server.settle();
    server.receive(new PreVote(LogId.FIRST, C, A, 2, LAST));
    PreVoteResponse response = (PreVoteResponse) sent(server.flush()).getLast();
    assertThat(response.granted()).isFalse();
    assertThat(response.term()).isEqualTo(2);
  }

  /** Lets b grant each pre-vote, and c refuse it in a period. Returns the time of the election. */
  private long electionWithRefusals(long from, long until) {
    campaign();
    while (server.core.role() != CANDIDATE) {
      grant(B, Math.max(0, WAIT - server.now));
      if (server.now >= from && server.now < until) {
        refuse(C);
      }
      server.pass(T / 10);
    }
    return server.now;
  }

  @Test
  @DisplayName("a voter that refuses at the end of the wait gets two timeouts to win, and no more")
  void lateRefusal() {
    assertThat(electionWithRefusals(WAIT - T / 10, Long.MAX_VALUE))
        .isBetween(WAIT + 2 * T - T / 5, WAIT + 2 * T + T / 5);
  }

  @Test
  @DisplayName("a voter that has refused and fallen silent does not prolong the wait")
  void earlyRefusal() {
    assertThat(electionWithRefusals(0, T)).isBetween(WAIT, WAIT + T / 5);
  }

  @Test
  @DisplayName("without election timers, nobody yields to a voter that will not campaign")
  void refusalWithoutTimers() {
    server = restart(voters(A, B, C), options -> options.electionTimers = false);
    assertThat(electionWithRefusals(0, Long.MAX_VALUE)).isBetween(WAIT, WAIT + T / 5);
  }

  @Test
  @DisplayName("a refusal from before the last leader does not delay the failover")
  void refusalBeforeLeader() {
    campaign();
    grant(B, WAIT);
    refuse(C);
    server.receiveAppend(C, 2, LAST, 2, entry(3, 2));
    server.settle();
    campaign();
    grant(B, 0);
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @Test
  @DisplayName("a confirmed quorum does not wait for the other voters")
  void confirmedQuorum() {
    server = restart(voters(A, B, C, D, E), _ -> {});
    server.now = WAIT;
    campaign();
    grant(B, WAIT);
    grant(C, 0);
    assertThat(server.core.role()).isEqualTo(PRE_CANDIDATE);
    grant(D, 0);
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @Test
  @DisplayName("a joint configuration needs confirmed quorums of both halves, or all their voters")
  void joint() {
    ClusterConfiguration joint =
        new ClusterConfiguration(List.of(A, B, C), List.of(A, D, E), List.of(), List.of());
    server = restart(joint, _ -> {});
    server.now = WAIT;
    campaign();
    grant(B, 0);
    grant(C, 0);
    grant(D, T);
    assertThat(server.core.healthFacts().awaited()).isEqualTo(new AwaitedVoters(List.of(E), T));
    grant(E, T);
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("nobody waits for a voter that answers from another disk")
  void otherDisk(boolean grants) {
    server = restart(
        voters(A, B, C).withDetails(new TreeMap<>(Map.of(C, Member.UNKNOWN.withDiskId(40)))),
        _ -> {});
    campaign();
    grant(B, WAIT);
    server.receive(new PreVoteResponse(LogId.FIRST, C, A, grants ? 2 : 1, grants, 41, 0));
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @Test
  @DisplayName("a single voter, two voters and a new cluster do not wait")
  void nobodyToWaitFor() {
    server = restart(voters(A), _ -> {});
    campaign();
    assertThat(server.core.role()).isEqualTo(LEADER);

    for (Server started : List.of(
        restart(voters(A, B), _ -> {}),
        new Server(options(), RecoveredLog.bootstrap(voters(A, B, C))))) {
      server = started;
      campaign();
      grant(B, WAIT);
      assertThat(server.core.role()).isEqualTo(CANDIDATE);
    }
  }

  private void leadAndStepDown() {
    campaign();
    grant(B, WAIT);
    grant(C, WAIT);
    server.settle();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, 2, true, 0));
    assertThat(server.core.role()).isEqualTo(LEADER);
    server.step(new Input.StepDown());
    assertThat(announcedWait()).isZero();
  }

  @Test
  @DisplayName("the last leader does not wait for a restarted voter")
  void lastLeader() {
    leadAndStepDown();
    campaign();
    grant(B, WAIT);
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @Test
  @DisplayName("a former leader waits once it has heard of a later term")
  void deposedLeader() {
    leadAndStepDown();
    server.receive(new PreVoteResponse(LogId.FIRST, C, A, 3, false, 0, 0));
    campaign();
    grant(B, WAIT);
    assertThat(server.core.role()).isEqualTo(PRE_CANDIDATE);
  }

  @Test
  @DisplayName("without election timers, one order to campaign lasts until the wait ends")
  void orderedElection() {
    server = restart(voters(A, B, C), options -> options.electionTimers = false);
    campaign();
    grant(B, WAIT);
    while (server.core.role() == PRE_CANDIDATE) {
      server.pass(server.core.nextDeadline() - server.now);
    }
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
    assertThat(server.now).isEqualTo(WAIT);
  }

  @Test
  @DisplayName("a wait without an end fits into a message")
  void forever() {
    server = restart(voters(A, B, C), options -> options.restartWait = Long.MAX_VALUE);
    assertThat(announcedWait()).isEqualTo(Message.MAX_COUNT);
    server.now = 1_000_000 * T;
    campaign();
    grant(B, Message.MAX_COUNT);
    assertThat(server.core.role()).isEqualTo(PRE_CANDIDATE);
  }

  @Test
  @DisplayName("a leader confirms a log that has regained all that the leader took for stored")
  void confirmedByLeader() {
    server.now = T;
    server.receiveAppend(B, 1, new EntryId(4, 1), 2);
    server.receiveAppend(B, 1, LAST, 2, entry(3, 1));
    assertThat(announcedWait()).isEqualTo(WAIT - T);

    server.receiveAppend(B, 1, new EntryId(3, 1), 50, entry(4, 1));
    assertThat(announcedWait()).as("although the leader has gone on").isZero();
    server.receiveAppend(B, 1, new EntryId(4, 1), 50);
    assertThat(announcedWait()).isZero();
  }

  @Test
  @DisplayName(
      "a log that lacks committed entries, or an entry of the leader's term, is unconfirmed")
  void notYetConfirmed() {
    server.receiveAppend(B, 1, LAST, 9);
    assertThat(announcedWait()).isEqualTo(WAIT);

    server.receiveAppend(C, 2, LAST, 0);
    assertThat(announcedWait()).isEqualTo(WAIT);
    server.receiveAppend(C, 2, LAST, 0, entry(3, 2));
    assertThat(announcedWait()).isZero();
  }

  @Test
  @DisplayName("a server takes over the leadership only when its log is confirmed")
  void transfer() {
    server.receiveAppend(B, 1, new EntryId(3, 1), 3);
    server.receive(new TimeoutNow(LogId.FIRST, B, A, 1));
    assertThat(server.core.role()).isEqualTo(FOLLOWER);

    server.receiveAppend(B, 1, LAST, 3, entry(3, 1));
    server.receive(new TimeoutNow(LogId.FIRST, B, A, 1));
    assertThat(server.core.role()).isEqualTo(CANDIDATE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("a server that has just started campaigns soon if it has to refuse a candidate")
  void betterLogGoesFirst(boolean isWitness) {
    server = restart(voters(A, B, C), options -> options.witness = isWitness);
    server.receive(new PreVote(LogId.FIRST, B, A, 2, LAST));
    assertThat(server.core.electionDeadline()).isGreaterThanOrEqualTo(T);
    server.receive(new PreVote(LogId.FIRST, B, A, 2, new EntryId(1, 1)));
    assertThat(server.core.electionDeadline()).isLessThan(isWitness ? T : T / 4);
  }

  @Test
  @DisplayName("a server does not hurry if it knows of a leader or an election, or is confirmed")
  void noHurry() {
    List<Runnable> events = List.of(
        () -> server.receiveAppend(C, 1, new EntryId(3, 1), 0),
        () -> server.receiveVoteRequest(C, 2, LAST),
        () -> server.pass(2 * T),
        () -> server = restart(voters(A, B, C), options -> options.restartWait = 0));
    for (Runnable event : events) {
      server = restart(voters(A, B, C, D, E), _ -> {});
      event.run();
      long deadline = server.core.electionDeadline();
      server.receive(new PreVote(LogId.FIRST, B, A, 2, new EntryId(1, 1)));
      assertThat(server.core.electionDeadline()).isEqualTo(deadline);
    }
  }

  @Test
  @DisplayName("the health says for whom and how long an election waits, as long as it does")
  void health() {
    server.now = T;
    campaign();
    assertThat(server.core.healthFacts().awaited()).as("without a quorum").isNull();
    grant(B, T);
    AwaitedVoters awaited = new AwaitedVoters(List.of(C), WAIT - T);
    assertThat(server.core.healthFacts().awaited()).isEqualTo(awaited);

    campaign();
    assertThat(server.core.healthFacts().awaited()).isEqualTo(awaited);
    server.pass(T);
    assertThat(server.core.healthFacts().awaited())
        .as("after b has fallen silent")
        .isNull();

    grant(B, T);
    server.receiveAppend(C, 1, LAST, 0);
    assertThat(server.core.healthFacts().awaited()).isNull();
  }
}
