// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Input;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Elections after the process of the leader has ended. */
class EndedLeaderTest {
  private static final Input END = new Input.ForgetLeader(C);

  private static Server candidate(boolean preVote) {
    Server server = new Server(
        Server.options().with(options -> options.preVote = preVote),
        RecoveredLog.bootstrap(voters(A, B, C)));
    server.receiveAppend(C, 1, EntryId.NONE, 0);
    server.step(END);
    assertThat(server.core.nextDeadline()).isLessThanOrEqualTo(server.now + T / 4);
    server.now = server.core.nextDeadline();
    server.step(new Input.TimePassed());
    server.flush();
    server.completeWrites();
    return server;
  }

  private static void assertTriesAgainSoon(Server server) {
    server.now += T / 10;
    server.step(END);
    assertThat(server.core.role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(server.core.nextDeadline()).isLessThanOrEqualTo(server.now + T / 4);
  }

  @Test
  @DisplayName("a candidate that divided the votes with another one soon tries again")
  void dividedVotes() {
    Server server = candidate(false);
    server.step(END);
    assertThat(server.core.role()).isEqualTo(RaftRole.CANDIDATE);

    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, 2, false, 0));
    assertTriesAgainSoon(server);
  }

  @Test
  @DisplayName("after divided votes, a candidate with a slow disk keeps its long, random timeout")
  void dividedVotesOnSlowDisks() {
    Server server = follower();
    server.step(END);
    server.step(new Input.ElectionTimeout());
    server.receive(new PreVoteResponse(LogId.FIRST, B, A, 2, true, 0, 0));
    server.flush();
    server.pass(2 * T);
    server.settle();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, 2, false, 0));

    server.step(END);
    assertThat(server.core.role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(server.core.nextDeadline()).isGreaterThanOrEqualTo(server.now + 5 * T);
  }

  @Test
  @DisplayName("a voter with a slow disk sends no request for pre-votes behind its vote")
  void slowVote() {
    Server server = follower();
    server.step(END);
    server.receive(new RequestVote(LogId.FIRST, B, A, 2, EntryId.NONE, false));
    server.flush();
    server.pass(3 * T);

    assertThat(server.core.role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(Server.sentAfterWrite(server.settle())).isEmpty();
  }

  @Test
  @DisplayName("a server asks again soon if the others did not know yet that the leader has ended")
  void refusedPreVote() {
    Server server = candidate(true);
    server.step(END);
    assertThat(server.core.role()).isEqualTo(RaftRole.PRE_CANDIDATE);

    server.receive(new PreVoteResponse(LogId.FIRST, B, A, 1, false, 0, 0));
    server.step(END);
    server.flush();
    server.pass(T / 4);
    assertThat(Server.sent(server.flush()))
        .contains(new PreVote(LogId.FIRST, A, B, 2, EntryId.NONE));
  }

  @Test
  @DisplayName("the end of a candidate gets no further answer, which would report that end again")
  void endedCandidate() {
    Server server = new Server(
        Server.options().with(options -> {
          options.leaseShare = 0.9;
          options.checkQuorum = true;
          options.stickiness = true;
        }),
        RecoveredLog.bootstrap(voters(A, B, C)));
    server.settle();
    server.receiveAppend(C, 1, EntryId.NONE, 0);
    server.settle();
    server.receiveAppend(C, 1, EntryId.NONE, 0);
    server.receive(new RequestVoteResponse(LogId.FIRST, C, A, 2, false, 0));
    server.settle();
    server.receive(new PreVote(LogId.FIRST, B, A, 3, EntryId.NONE));
    assertThat(Server.sent(server.flush())).hasSize(1);

    server.step(new Input.ForgetLeader(B));
    assertThat(Server.sent(server.flush())).isEmpty();
  }

  @Test
  @DisplayName("repeated news of the end disturb no election that this server supports")
  void slowElection() {
    Server server = follower();
    server.step(END);
    server.receive(new PreVote(LogId.FIRST, B, A, 2, EntryId.NONE));
    server.step(END);
    assertThat(server.core.nextDeadline()).isGreaterThanOrEqualTo(server.now + T / 2);

    server.receive(new RequestVote(LogId.FIRST, B, A, 2, EntryId.NONE, false));
    server.settle();
    server.step(END);
    assertThat(server.core.nextDeadline()).isGreaterThanOrEqualTo(server.now + T);
  }

  @Test
  @DisplayName("a refused pre-vote is answered again once, when the leader of its time has ended")
  void answersAgain() {
    Server server = refusingFollower();
    server.step(new Input.ForgetLeader(B));
    assertThat(Server.sent(server.flush())).isEmpty();

    server.step(END);
    server.step(END);
    assertThat(Server.sent(server.flush()))
        .singleElement()
        .matches(answer -> ((PreVoteResponse) answer).granted());

    for (long term : List.of(2L, 5L)) { // the term of the request, and a later one
      Server late = refusingFollower();
      late.receive(new PreVoteResponse(LogId.FIRST, B, A, term, false, 0, 0));
      late.settle();
      late.step(END);
      assertThat(Server.sent(late.flush())).isEmpty();
    }
  }

  @Test
  @DisplayName("E27: the priority of an ended leader counts again once it has returned")
  void returnedLeader() {
    Server server = new Server(
        Server.options(),
        RecoveredLog.bootstrap(
            voters(A, B, C).withDetails(new TreeMap<>(Map.of(C, Member.UNKNOWN.withPriority(1))))));
    server.receiveAppend(C, 1, EntryId.NONE, 0);
    server.step(END);
    assertThat(server.core.electionDeadline()).isLessThan(server.now + T / 4);

    server.receiveAppend(C, 2, EntryId.NONE, 0);
    assertThat(server.core.electionDeadline()).isGreaterThanOrEqualTo(server.now + 2 * T);
  }

  private static Server follower() {
    Server server = new Server(
        Server.options().with(options -> {
          options.preVote = true;
          options.stickiness = true;
        }),
        RecoveredLog.bootstrap(voters(A, B, C)));
    server.receiveAppend(C, 1, EntryId.NONE, 0);
    server.settle();
    return server;
  }

  private static Server refusingFollower() {
    Server server = follower();
    server.receive(new PreVote(LogId.FIRST, B, A, 2, EntryId.NONE));
    server.flush();
    return server;
  }
}
