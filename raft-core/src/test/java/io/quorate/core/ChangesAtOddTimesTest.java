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
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.Server.Change;
import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Membership changes that meet transfers, versions, joint configurations and slow drivers. */
class ChangesAtOddTimesTest {
  private static final MembershipChange PROMOTE_C = MembershipChange.NONE.promote(C);

  private record Transfer(NodeId target) implements TransferRequest {}

  /** Returns the voters a and b, and the learner c. */
  private static ClusterConfiguration withLearner(long disk, int version) {
    return new ClusterConfiguration(
        List.of(A, B),
        List.of(),
        List.of(C),
        List.of(),
        true,
        new TreeMap<>(Map.of(C, Member.UNKNOWN.withDiskId(disk))),
        ClusterNumber.UNKNOWN,
        version);
  }

  /** Returns a joint configuration in which a becomes a learner. */
  private static ClusterConfiguration joint(boolean autoLeave) {
    return new ClusterConfiguration(
        List.of(B, C),
        List.of(A, B, C),
        List.of(),
        List.of(A),
        autoLeave,
        new TreeMap<>(),
        ClusterNumber.UNKNOWN,
        1);
  }

  private static Server leader(ClusterConfiguration configuration) {
    Server server =
        new Server(Server.options(), RecoveredLog.bootstrap(configuration)).becomeLeader();
    server.receiveAccepted(B, 1);
    server.flush();
    return server;
  }

  private static Server jointLeader(CoreOptions options, boolean autoLeave, ClusterNumber number) {
    Server server = new Server(
            options,
            new InitialState(RecoveredLog.bootstrap(joint(autoLeave)), null, 0, false, number))
        .becomeLeader();
    server.receive(new RequestVoteResponse(LogId.FIRST, C, A, 1, true, 0));
    server.settle();
    acceptAll(server);
    return server;
  }

  private static List<Effect> acceptAll(Server server) {
    server.receiveAccepted(B, server.core.status().last().index());
    server.receiveAccepted(C, server.core.status().last().index());
    return server.settle();
  }

  private static void request(Server server, MembershipChange change) {
    server.step(new Input.Change(new Change(change)));
  }

  private static List<NodeId> votersAfterPromotion(long disk, int version) {
    Server server = leader(withLearner(disk, version));
    request(server, PROMOTE_C.withoutCatchingUp());
    return server.core.status().configuration().voters();
  }

  @Test
  @DisplayName("a learner gets its vote at once only if its disk and its version are known")
  void atOnce() {
    assertThat(votersAfterPromotion(40, 1)).contains(C);
    assertThat(votersAfterPromotion(40, 2)).doesNotContain(C);
    assertThat(votersAfterPromotion(Member.RETURNING, 1)).doesNotContain(C);
  }

  @Test
  @DisplayName("a learner that has the log but never announces its version is given up")
  void noVersion() {
    Server server = leader(withLearner(0, 2));
    request(server, PROMOTE_C);
    acceptAll(server);
    server.pass(10 * T);
    server.step(new Input.Announced(B, new Announcement("b:1", new TreeMap<>(), 2)));

    assertThat(only(Effect.ChangeEnded.class, server.flush()))
        .singleElement()
        .extracting(Effect.ChangeEnded::outcome)
        .isInstanceOf(ChangeOutcome.GivenUp.class);
    assertThat(server.core.status().last().index())
        .as("no entry while the change ends")
        .isOne();
  }

  @Test
  @DisplayName("a leader that has asked its successor to campaign does not give up a learner")
  void duringTransfer() {
    Server server = leader(withLearner(0, 1));
    request(server, PROMOTE_C);
    server.now += 10 * T;
    server.step(new Input.Transfer(new Transfer(B)));
    assertThat(sent(server.flush())).hasAtLeastOneElementOfType(TimeoutNow.class);
    server.pass(T / 2);

    assertThat(only(Effect.ChangeEnded.class, server.flush())).isEmpty();
  }

  @Test
  @DisplayName(
      "a leader neither numbers the cluster nor raises the version in a joint configuration")
  void staysJoint() {
    Server server = jointLeader(
        Server.options().with(options -> options.raiseVersion = true),
        false,
        new ClusterNumber(1, 1));

    assertThat(server.core.status().commitIndex()).isOne();
    assertThat(server.core.status().last().index()).isOne();
  }

  @Test
  @DisplayName("the version rises to what all members with a state machine support")
  void witnessVersion() {
    Member second = Member.UNKNOWN.withVersion(2);
    Server server = new Server(
            Server.options().with(options -> options.raiseVersion = true),
            RecoveredLog.bootstrap(voters(A, B, C)
                .withDetails(new TreeMap<>(Map.of(
                    A, second, B, second, C, Member.UNKNOWN.withVersion(Member.EVERY_VERSION))))))
        .becomeLeader();
    acceptAll(server);

    assertThat(server.core.status().configuration().version()).isEqualTo(2);
  }

  @Test
  @DisplayName("a leader that completes its own demotion steps down, although its promotion waits")
  void ownPromotion() {
    Server server = jointLeader(Server.options(), true, ClusterNumber.UNKNOWN);
    request(server, MembershipChange.NONE.promote(A));

    assertThat(only(Effect.ChangeEnded.class, acceptAll(server))).hasSize(1);
    assertThat(server.core.role()).isEqualTo(RaftRole.LEARNER);
  }

  @Test
  @DisplayName("a removed leader steps down without a successor if all answers are old")
  void noSuccessor() {
    Server server = leader(voters(A, B, C));
    request(server, MembershipChange.NONE.remove(A));
    server.settle();
    server.receiveAccepted(B, 2);
    server.receiveAccepted(C, 2);
    server.now += T / 2;

    assertThat(sent(server.flush())).noneMatch(TimeoutNow.class::isInstance);
    assertThat(server.core.role()).isEqualTo(RaftRole.LEARNER);
  }

  @Test
  @DisplayName("a change cannot exceed the largest number of members")
  void tooMany() {
    ClusterConfiguration full =
        ClusterConfiguration.ofVoters(IntStream.range(0, ClusterConfiguration.MAX_MEMBERS)
            .mapToObj(number -> NodeId.of("n" + number))
            .toList());

    assertThatThrownBy(() -> Reconfiguration.target(full, MembershipChange.NONE.addLearner(A)))
        .isInstanceOfSatisfying(
            Impossible.class, e -> assertThat(e.reason()).contains("the limit is 1000"));
  }

  @Test
  @DisplayName("a learner that need not catch up gets its vote with its first answer")
  void firstAnswer() {
    Server server = leader(withLearner(0, 1));
    request(server, PROMOTE_C.withoutCatchingUp());
    server.flush();
    assertThat(server.core.status().configuration().voters()).doesNotContain(C);

    server.receive(new AppendEntriesResponse(
        LogId.FIRST, C, A, 1, 2, 0, new Accepted(0), 40, FollowerReport.NONE));
    server.flush();
    assertThat(server.core.status().configuration().voters()).contains(C);
  }
}
