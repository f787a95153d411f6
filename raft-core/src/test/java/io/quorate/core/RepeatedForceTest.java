// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.storedLog;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.ForceRequest;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.ForkPoint;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Forced configurations that meet other forks, empty servers and servers without timers. */
class RepeatedForceTest {
  private record Force(EntryId last, List<NodeId> voters, List<NodeId> running)
      implements ForceRequest {}

  private static final EntryId LAST = new EntryId(3, 1);
  private static final Fork FORK = after(Fork.NONE, new EntryId(4, 3));

  private static Fork after(Fork earlier, EntryId first) {
    return earlier.next(first, new SplittableRandom(1));
  }

  private static LogId log(Fork fork) {
    return new LogId(GroupId.FIRST, fork);
  }

  /** Returns a server of this term that has three committed entries and finds no leader. */
  private static Server alone(long term) {
    Server server = new Server(
        Server.options().with(options -> options.preVote = true),
        storedLog(new HardState(term, null, 3), 1, 1, 1));
    waitInVain(server);
    return server;
  }

  private static void waitInVain(Server server) {
    for (int i = 0; i < 2; i++) {
      server.pass(3 * T);
      server.settle();
    }
  }

  private static List<Effect> force(Server server, NodeId... voters) {
    server.step(new Input.Force(new Force(LAST, List.of(voters), List.of())));
    return server.flush();
  }

  private static List<Effect> askForVote(Server server, Fork fork) {
    server.receive(new RequestVote(log(fork), B, A, fork.entry().term() + 1, fork.entry(), false));
    return server.flush();
  }

  private static void assertIgnored(List<Effect> effects, String reason) {
    assertThat(only(Effect.MessageIgnored.class, effects))
        .singleElement()
        .satisfies(ignored -> assertThat(ignored.reason()).contains(reason));
  }

  @Test
  @DisplayName("a second force replaces a first one that no other server has seen")
  void corrects() {
    Server server = alone(1);
    force(server, A, NodeId.of("d"));
    waitInVain(server);
    List<Effect> effects = force(server, A);

    assertThat(only(Effect.ForceEnded.class, effects))
        .singleElement()
        .satisfies(ended -> assertThat(ended.failure()).contains("forced another configuration"));
    assertThat(server.core.status().last().index()).isEqualTo(4);
    assertThat(server.core.status().configuration().voters()).containsExactly(A);
  }

  @Test
  @DisplayName("a second force replaces the first one also in a term that an operator has raised")
  void correctsInRaisedTerm() {
    Fork fork = after(Fork.NONE, new EntryId(4, 2));
    long raised = 1L << 50;
    HardState stored = new HardState(
        raised, ForkPoint.RAISED_TERM, 3, 0, 0, 0, List.of(), ClusterNumber.UNKNOWN, fork, 0);
    Server server = new Server(
        Server.options().with(options -> options.preVote = true), storedLog(stored, 1, 1, 1, 2));
    waitInVain(server);
    assertThat(only(Effect.ForkFollowed.class, force(server, A, B)))
        .as("a majority")
        .isEmpty();

    force(server, A, NodeId.of("d"));
    assertThat(server.core.status().configuration().voters()).containsExactly(A, NodeId.of("d"));
    assertThat(server.core.status().log().fork()).isEqualTo(fork);
    assertThat(server.core.status().term()).isEqualTo(raised);
  }

  @Test
  @DisplayName("a force fails if the server follows a later one")
  void overtaken() {
    Server server = alone(1);
    force(server, A, NodeId.of("d"));
    waitInVain(server);
    List<Effect> effects =
        askForVote(server, after(server.core.status().log().fork(), new EntryId(5, 4)));

    assertThat(only(Effect.ForceEnded.class, effects))
        .singleElement()
        .satisfies(ended -> assertThat(ended.failure()).contains("followed another"));
  }

  @Test
  @DisplayName("a majority may be forced if its terms are too far ahead for an election")
  void extremeTerm() {
    assertThat(only(Effect.ForkFollowed.class, force(alone(1), A, B))).isEmpty();
    assertThat(only(Effect.ForkFollowed.class, force(alone(1 + Message.MAX_TERM_STEP), A, B)))
        .hasSize(1);
  }

  @Test
  @DisplayName("a voter that has answered prevents a force only for some election timeouts")
  void oldAnswer() {
    Server server = alone(1);
    server.receive(new PreVoteResponse(LogId.FIRST, B, A, 1, false, 0, 0));
    assertThat(only(Effect.ForkFollowed.class, force(server, A))).isEmpty();

    waitInVain(server);
    assertThat(only(Effect.ForkFollowed.class, force(server, A))).hasSize(1);
  }

  @Test
  @DisplayName(
      "a server without timers may leave its log an election timeout after it heard a leader")
  void withoutTimers() {
    Server server = new Server(
        Server.options().with(options -> options.electionTimers = false),
        storedLog(new HardState(1, null, 3), 1, 1, 1));
    server.receiveAppend(B, 1, LAST, 3);
    server.receiveVoteRequest(C, 2, LAST);
    assertThat(server.core.whyNotLeave()).contains("still looks for a leader");

    server.pass(T);
    assertThat(server.core.whyNotLeave()).isNull();
  }

  @Test
  @DisplayName("a server does not follow a fork that drops a committed entry, whatever its term is")
  void committed() {
    assertIgnored(askForVote(alone(1), after(Fork.NONE, new EntryId(3, 5))), "lacks entries");
  }

  @Test
  @DisplayName("an empty server follows the snapshot of a fork, unless it belongs to another fork")
  void empty() {
    InstallSnapshot snapshot = new InstallSnapshot(
        log(FORK), B, A, 4, 1, new SnapshotMetadata(FORK.entry(), voters(A, B), 4, List.of(), 0));
    Server fresh = new Server(Server.options(), RecoveredLog.bootstrap(ClusterConfiguration.EMPTY));
    assertThat(fresh.core.whyNotLeave()).isEqualTo("a has no data");
    fresh.receive(snapshot);
    assertThat(only(Effect.ForkFollowed.class, fresh.flush())).hasSize(1);

    Fork other = Fork.NONE.next(FORK.entry(), new SplittableRandom(2));
    Server taken = new Server(Server.options(), storedLog(HardState.INITIAL.following(other)));
    taken.receive(snapshot);
    assertIgnored(taken.flush(), "another fork");
  }

  @Test
  @DisplayName(
      "an answer in a new fork waits for the disk, although the term and the vote are the same")
  void sameTerm() {
    Server server = alone(3);
    server.receive(new AppendEntries(log(FORK), B, A, 3, 1, LAST, List.of(), 3, 0));
    List<Effect> effects = server.flush();

    assertThat(sent(effects)).isEmpty();
    assertThat(sentAfterWrite(effects)).hasSize(1);
  }

  @Test
  @DisplayName("a leader does not lead the same term of another fork")
  void leaderOfOneFork() {
    CoreStatus leader = new Server().becomeLeader().core.status();

    assertThat(leader.isLeaderFor(new TimeoutNow(LogId.FIRST, B, A, 1))).isTrue();
    assertThat(leader.isLeaderFor(new TimeoutNow(log(FORK), B, A, 1))).isFalse();
  }

  @Test
  @DisplayName("a leader follows no fork, although it has heard no other leader")
  void leaderStays() {
    Server server = new Server(
            Server.options().with(options -> options.electionTimers = false),
            storedLog(new HardState(1, null, 3), 1, 1, 1))
        .becomeLeader();
    server.now += 2 * T;

    assertIgnored(askForVote(server, FORK), "may still have a leader");
  }
}
