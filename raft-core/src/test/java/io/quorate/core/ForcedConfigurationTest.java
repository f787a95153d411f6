// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.ForceRequest;
import io.quorate.core.api.Input;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Configurations that an operator forces on a running server. */
class ForcedConfigurationTest {
  private record Request(EntryId last, List<NodeId> voters, List<NodeId> running)
      implements ForceRequest {}

  private static final EntryId LAST = new EntryId(3, 1);

  /** A server with three entries of term 1, of which two are committed. */
  private final Server server =
      new Server(Server.options(), Server.storedLog(new HardState(4, null, 2), 1, 1, 1));

  private void askForVotesInVain() {
    for (int i = 0; i < 2; i++) {
      server.now += 3 * T;
      server.step(new Input.TimePassed());
      server.flush();
      server.completeWrites();
      server.flush();
    }
    assertThat(server.core.status().role()).isEqualTo(RaftRole.CANDIDATE);
  }

  private List<Effect> force(EntryId last, List<NodeId> voters, List<NodeId> running) {
    server.step(new Input.Force(new Request(last, voters, running)));
    return server.flush();
  }

  private void assertRefused(List<Effect> effects, String reason) {
    assertThat(only(Effect.ForceEnded.class, effects))
        .singleElement()
        .satisfies(ended -> assertThat(ended.failure()).contains(reason));
    assertThat(only(Effect.Persist.class, effects)).isEmpty();
    assertThat(server.core.status().configuration().voters()).containsExactly(A, B, C);
  }

  @Test
  @DisplayName(
      "one write contains the fork and its first entry, and a leader completes the request")
  void forces() {
    askForVotesInVain();
    List<Effect> effects = force(LAST, List.of(A), List.of());
    Effect.Persist persist = only(Effect.Persist.class, effects).get(0);
    assertThat(persist.entries()).singleElement().satisfies(entry -> {
      assertThat(entry.id()).isEqualTo(new EntryId(4, 2));
      assertThat(ClusterConfiguration.fromBytes(entry.payload()).voters()).containsExactly(A);
    });
    assertThat(persist.hardState()).satisfies(state -> {
      assertThat(state.term()).isEqualTo(2);
      assertThat(state.votedFor()).isNull();
      assertThat(state.fork().entry()).isEqualTo(new EntryId(4, 2));
    });
    assertThat(only(Effect.ForkFollowed.class, effects)).hasSize(1);
    assertThat(only(Effect.ForceEnded.class, effects)).isEmpty();

    server.completeWrites();
    server.now += T;
    server.step(new Input.TimePassed());
    server.flush();
    server.completeWrites();
    server.flush();
    server.completeWrites();
    assertThat(only(Effect.ForceEnded.class, server.flush()))
        .singleElement()
        .satisfies(ended -> assertThat(ended.failure()).isNull());
    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("a server refuses if another voter has answered, so that there is a majority")
  void majorityAnswers() {
    askForVotesInVain();
    long term = server.core.status().term();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, term, false, 0));
    assertRefused(force(LAST, List.of(A), List.of()), "need no force");
  }

  @Test
  @DisplayName("a refusal says which servers to stop if they answer, but were not named")
  void unnamedVoterAnswers() {
    askForVotesInVain();
    long term = server.core.status().term();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, term, false, 0));
    assertRefused(force(LAST, List.of(A), List.of()), "If [b] have lost their data, stop them");
  }

  @Test
  @DisplayName("a leader whose process has ended does not count as running")
  void lostLeader() {
    server.receiveAppend(B, 5, LAST, 2);
    server.flush();
    server.completeWrites();
    for (int i = 0; i < 10; i++) {
      server.step(new Input.ForgetLeader(B));
      server.now += T / 2;
      server.step(new Input.TimePassed());
      server.flush();
      server.completeWrites();
      server.flush();
    }
    assertThat(only(Effect.ForceEnded.class, force(LAST, List.of(A), List.of())))
        .isEmpty();
    assertThat(server.core.status().configuration().voters()).containsExactly(A);
  }

  @Test
  @DisplayName("a server refuses if the operator knows that another voter runs")
  void majorityRuns() {
    askForVotesInVain();
    assertRefused(force(LAST, List.of(A), List.of(C)), "[a, c] are a majority");
  }

  @Test
  @DisplayName("a server refuses if its log has changed since the operator chose it")
  void otherLog() {
    askForVotesInVain();
    assertRefused(force(new EntryId(2, 1), List.of(A), List.of()), "has changed meanwhile");
  }

  @Test
  @DisplayName("a server refuses until it has waited for a leader and asked for votes")
  void stillWaits() {
    assertRefused(force(LAST, List.of(A), List.of()), "still looks for a leader");
  }

  @Test
  @DisplayName("a server that has stopped refuses")
  void stopped() {
    server.step(new Input.Failed("the disk is broken"));
    server.flush();
    assertRefused(force(LAST, List.of(A), List.of()), "the disk is broken");
  }
}
