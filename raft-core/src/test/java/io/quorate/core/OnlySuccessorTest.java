// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Input;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The election timer of a follower of b, after another server has asked for its pre-vote. */
class OnlySuccessorTest {
  private static final EntryId LAST = new EntryId(1, 1);
  private static final CoreOptions OPTIONS = Server.options().with(options -> {
    options.preVote = true;
    options.stickiness = true;
  });

  private Server server = follower(OPTIONS, voters(A, B, C));

  /** Returns a follower that has not heard its leader for one timeout. */
  private static Server follower(CoreOptions options, ClusterConfiguration configuration) {
    Server server = new Server(options, RecoveredLog.bootstrap(configuration));
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    server.settle();
    server.pass(T);
    return server;
  }

  private void ask(NodeId candidate, EntryId last) {
    server.receive(new PreVote(LogId.FIRST, candidate, A, 2, last));
    server.flush();
  }

  private void assertTimerStays(NodeId candidate, EntryId last) {
    long deadline = server.core.nextDeadline();
    ask(candidate, last);
    assertThat(server.core.nextDeadline()).isEqualTo(deadline).isGreaterThan(server.now + 1);
  }

  @Test
  void itCampaignsAtOnceIfTheOtherFollowerCannotWin() {
    assertThat(sent(server.flush())).isEmpty();

    ask(C, EntryId.NONE);
    server.pass(0);
    assertThat(sent(server.flush())).hasAtLeastOneElementOfType(PreVote.class);
  }

  @Test
  void aFollowerThatIsCutOffDoesNotShortenTheTimeOfALiveLeader() {
    server.receiveAppend(B, 1, LAST, 0);
    server.pass(T - 1);

    assertTimerStays(C, EntryId.NONE);
  }

  @Test
  void aPreferredLeaderKeepsItsFurtherTimeout() {
    Map<NodeId, Member> preferred = Map.of(B, Member.UNKNOWN.withPriority(1));
    server = follower(OPTIONS, voters(A, B, C).withDetails(new TreeMap<>(preferred)));
    ask(C, EntryId.NONE);

    assertThat(server.core.nextDeadline()).isEqualTo(2 * T);
  }

  @Test
  void aCandidateThatCanWinGetsTimeOnlyOnce() {
    ask(C, LAST);
    assertThat(server.core.nextDeadline()).isBetween(server.now + T / 2, server.now + T + 1);

    server.pass(T / 4);
    assertTimerStays(C, LAST);
  }

  @Test
  void theTimeoutStaysRandomWhileAnotherVoterMayCampaign() {
    assertTimerStays(B, EntryId.NONE);

    server = follower(OPTIONS, voters(A, B, C, NodeId.of("d")));
    assertTimerStays(C, EntryId.NONE);
  }

  @Test
  void anOutgoingVoterMayCampaignToo() {
    List<NodeId> outgoing = List.of(A, B, C, NodeId.of("d"));
    server = follower(
        OPTIONS, new ClusterConfiguration(List.of(A, B, C), outgoing, List.of(), List.of()));

    assertTimerStays(C, EntryId.NONE);
  }

  @Test
  void anElectionThatIsUnderWayKeepsItsTime() {
    // Two voters leave no rival, so only the lack of a leader keeps the timer there.
    for (ClusterConfiguration configuration : List.of(voters(A, B, C), voters(A, B))) {
      server = follower(OPTIONS, configuration);
      server.receiveVoteRequest(B, 2, LAST);
      server.settle();
      server.pass(T);

      assertTimerStays(B, EntryId.NONE);
      assertTimerStays(C, EntryId.NONE);
    }
  }

  @Test
  void aTimerThatDoesNotRunIsNotStarted() {
    server = follower(OPTIONS.with(options -> options.electionTimers = false), voters(A, B, C));

    assertTimerStays(C, EntryId.NONE);
  }

  @Test
  void aVoterWithoutTimersAnswersAgainWhenTheLeaderHasEnded() {
    server = follower(OPTIONS.with(options -> options.electionTimers = false), voters(A, B, C));
    server.receiveAppend(B, 1, LAST, 1);
    ask(C, LAST);

    server.step(new Input.ForgetLeader(B));

    assertThat(sent(server.flush()))
        .singleElement()
        .matches(answer -> answer.to().equals(C) && ((PreVoteResponse) answer).granted());
  }
}
