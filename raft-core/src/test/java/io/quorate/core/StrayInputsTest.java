// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Server.Change;
import io.quorate.core.Server.Command;
import io.quorate.core.Server.Read;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.ReadRequest;
import io.quorate.core.api.Refusal;
import io.quorate.core.api.TransferRequest;
import io.quorate.core.quorum.Quorum;
import io.quorate.core.quorum.VoteTally;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Late inputs, and inputs that the server cannot use in its present role. */
class StrayInputsTest {
  private static final NodeId UNKNOWN = NodeId.of("z");

  private record Transfer(@Nullable NodeId target) implements TransferRequest {}

  private static Server followerOfB() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 0);
    server.flush();
    server.completeWrites();
    server.flush();
    return server;
  }

  /** Checks that the input does not change the status, and that its only effect is a report. */
  private static void assertIgnored(Server server, Input input) {
    String before = server.core.status().toString();
    server.step(input);
    assertThat(server.flush())
        .as("%s", input)
        .allMatch(effect -> effect instanceof Effect.MessageIgnored);
    assertThat(server.core.status()).as("%s", input).hasToString(before);
  }

  @Test
  @DisplayName("a server ignores messages with a term that no number of elections can reach")
  void impossibleTerm() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    server.flush();
    server.completeWrites();
    server.flush();
    long tooHigh = server.core.status().term() + 1_000_001;
    assertIgnored(server, new Input.Received(new ReadIndex(LogId.FIRST, B, A, tooHigh, 1, 0)));
    assertIgnored(
        server, new Input.Received(new PreVoteResponse(LogId.FIRST, B, A, tooHigh, false, 0, 0)));

    server.receive(new ReadIndex(LogId.FIRST, B, A, tooHigh - 1, 1, 0));
    assertThat(server.core.status().term()).isEqualTo(tooHigh - 1);
  }

  @Test
  @DisplayName("a server with an empty log accepts any term, because it may be a new member")
  void anyTermWithoutLog() {
    Server server = new Server();
    server.receiveAppend(B, 5_000_000, EntryId.NONE, 0);
    assertThat(server.core.status().term()).isEqualTo(5_000_000);
  }

  @Test
  @DisplayName("a follower ignores inputs that only a leader can use")
  void follower() {
    Server server = followerOfB();
    assertIgnored(
        server, new Input.Received(new InstallSnapshotResponse(LogId.FIRST, B, A, 1, 1, 5, 0)));
    assertIgnored(
        server,
        new Input.Received(new AppendEntriesResponse(
            LogId.FIRST, C, A, 1, 1, 0, new Accepted(5), 0, FollowerReport.NONE)));
    assertIgnored(server, new Input.SnapshotFailed(B, 1));
    assertIgnored(server, new Input.SnapshotProgress(B, 1, 1, 2));
    assertIgnored(server, new Input.StepDown());
    assertIgnored(server, new Input.Compact(5));
    assertIgnored(server, new Input.EntriesMissing(1, "gone"));
  }

  @Test
  @DisplayName("a leader ignores answers from unknown servers and from earlier sessions")
  void leader() {
    Server server = new Server().becomeLeader();
    assertIgnored(
        server,
        new Input.Received(new InstallSnapshotResponse(LogId.FIRST, UNKNOWN, A, 1, 1, 1, 0)));
    assertIgnored(
        server, new Input.Received(new InstallSnapshotResponse(LogId.FIRST, B, A, 1, 7, 1, 0)));
    assertIgnored(
        server,
        new Input.Received(new AppendEntriesResponse(
            LogId.FIRST, B, A, 1, 7, 0, new Accepted(1), 0, FollowerReport.NONE)));
    assertIgnored(server, new Input.SnapshotFailed(UNKNOWN, 1));
    assertIgnored(server, new Input.SnapshotFailed(B, 7));
    assertIgnored(server, new Input.SnapshotFailed(B, 1));
    assertIgnored(server, new Input.SnapshotProgress(UNKNOWN, 1, 1, 2));
    assertIgnored(server, new Input.SnapshotProgress(B, 7, 1, 2));
    assertIgnored(server, new Input.Compact(5));
  }

  @Test
  @DisplayName("S1: a follower answers an outdated snapshot but does not install it")
  void oldSnapshot() {
    ClusterConfiguration voters = voters(A, B, C);
    SnapshotMetadata base = new SnapshotMetadata(new EntryId(10, 2), voters, 0);
    Server server = new Server(
        Server.options(),
        new RecoveredLog(new HardState(2, null, 10), base, 10, List.of(), List.of()));
    server.receiveAppend(B, 2, new EntryId(10, 2), 10);
    server.flush();
    String before = server.core.status().toString();

    server.receive(new InstallSnapshot(
        LogId.FIRST, B, A, 2, 1, new SnapshotMetadata(new EntryId(5, 1), voters, 0)));
    assertThat(sent(server.flush())).singleElement().isInstanceOf(InstallSnapshotResponse.class);
    assertThat(server.core.status()).hasToString(before);
  }

  @Test
  @DisplayName("a server ignores its own snapshot if it is beyond the log or already known")
  void ownSnapshots() {
    Server server = new Server().becomeLeader();
    server.receiveAccepted(B, 1);
    server.flush();
    server.step(new Input.Applied(1));
    assertIgnored(
        server,
        new Input.SnapshotCreated(new SnapshotMetadata(new EntryId(9, 1), voters(A, B, C), 0)));
    server.step(
        new Input.SnapshotCreated(new SnapshotMetadata(new EntryId(1, 1), voters(A, B, C), 0)));
    assertThat(server.core.status().snapshot()).isEqualTo(new EntryId(1, 1));
    assertIgnored(
        server,
        new Input.SnapshotCreated(new SnapshotMetadata(new EntryId(1, 1), voters(A, B, C), 0)));
  }

  @Nested
  @DisplayName("reads")
  class Reads {
    @Test
    @DisplayName("a follower uses a read index only if it has asked this server for it")
    void strayAnswers() {
      Server server = followerOfB();
      server.read("r");
      ReadIndex request = (ReadIndex) sent(server.flush()).get(0);

      assertIgnored(
          server,
          new Input.Received(
              new ReadIndexResponse(LogId.FIRST, B, A, 1, request.request() + 1, 3)));
      assertIgnored(
          server,
          new Input.Received(new ReadIndexResponse(LogId.FIRST, C, A, 1, request.request(), 3)));
      server.receive(new ReadIndexResponse(LogId.FIRST, B, A, 1, request.request(), 3));
      assertThat(only(Effect.ReadsReady.class, server.flush())).hasSize(1);
      assertIgnored(
          server,
          new Input.Received(new ReadIndexResponse(LogId.FIRST, B, A, 1, request.request(), 3)));
    }

    @Test
    @DisplayName("a follower refuses to give a read index to another server")
    void askedAFollower() {
      Server server = followerOfB();
      server.receive(new ReadIndex(LogId.FIRST, C, A, 1, 9, 0));
      assertThat(sent(server.flush()))
          .containsExactly(new ReadIndexResponse(LogId.FIRST, A, C, 1, 9, -1));
    }

    @Test
    @DisplayName("a leader limits the number of waiting reads and refuses further ones")
    void tooManyAtALeader() {
      // The leader has committed nothing in its term yet, so it cannot answer reads.
      Server server = new Server().becomeLeader();
      server.step(new Input.Reads(maximumOfReads()));
      assertThat(only(Effect.ReadsFailed.class, server.flush())).isEmpty();

      server.read("one more");
      assertThat(only(Effect.ReadsFailed.class, server.flush()))
          .extracting(Effect.ReadsFailed::reason)
          .containsExactly(Refusal.TOO_MANY);
      server.receive(new ReadIndex(LogId.FIRST, B, A, 1, 9, 0));
      assertThat(sent(server.flush()))
          .containsExactly(new ReadIndexResponse(LogId.FIRST, A, B, 1, 9, -1));

      server.receive(new Call(LogId.FIRST, B, A, 1));
      assertThat(sent(server.flush()))
          .containsExactly(new ReadIndexResponse(LogId.FIRST, A, B, 1, Call.REQUEST, -1));
    }

    @Test
    @DisplayName("a follower limits the number of waiting reads and refuses further ones")
    void tooManyAtAFollower() {
      Server server = followerOfB();
      server.step(new Input.Reads(maximumOfReads()));
      assertThat(only(Effect.ReadsFailed.class, server.flush())).isEmpty();

      server.read("one more");
      assertThat(only(Effect.ReadsFailed.class, server.flush()))
          .extracting(Effect.ReadsFailed::reason)
          .containsExactly(Refusal.TOO_MANY);
    }

    private static List<ReadRequest> maximumOfReads() {
      List<ReadRequest> reads = new ArrayList<>();
      for (int i = 0; i < 1 << 16; i++) {
        reads.add(new Read("r" + i));
      }
      return reads;
    }

    @Test
    @DisplayName("F12: a voter that has lost its disk confirms no reads")
    void voterWithoutItsDisk() {
      Server server = new Server().becomeLeader();
      server.receiveAccepted(B, 1);
      server.receiveAccepted(C, 1);
      server.flush();
      answerFromDisk(server, B, 1, 50);
      answerFromDisk(server, B, 1, 53);
      assertThat(follower(server, B).lostDisk()).isTrue();
      // The voter still uses the new disk, so it still counts as lost.
      long newSession = 3;
      answerFromDisk(server, B, newSession, 53);
      assertThat(follower(server, B).lostDisk()).isTrue();

      server.read("r");
      server.flush();
      server.receive(new AppendEntriesResponse(
          LogId.FIRST, B, A, 1, newSession, 9, new Accepted(1), 53, FollowerReport.NONE));
      assertThat(only(Effect.ReadsReady.class, server.flush())).isEmpty();
      server.receiveAccepted(C, 1, 9);
      assertThat(only(Effect.ReadsReady.class, server.flush())).hasSize(1);
    }

    private static void answerFromDisk(Server server, NodeId node, long session, long diskId) {
      server.receive(new AppendEntriesResponse(
          LogId.FIRST, node, A, 1, session, 0, new Accepted(1), diskId, FollowerReport.NONE));
      server.flush();
    }

    private static FollowerStatus follower(Server server, NodeId node) {
      return server.core.status().progress().stream()
          .filter(follower -> follower.id().equals(node))
          .findAny()
          .orElseThrow();
    }
  }

  @Nested
  @DisplayName("elections")
  class Elections {
    @Test
    @DisplayName("P4: a pre-candidate counts only pre-votes for the next term")
    void preVoteOfAnotherTerm() {
      CoreOptions options = CoreOptions.defaults(T, T / 10);
      Server server = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
      server.step(new Input.ElectionTimeout());
      server.flush();
      assertThat(server.core.status().role()).isEqualTo(RaftRole.PRE_CANDIDATE);

      server.receive(new PreVoteResponse(LogId.FIRST, B, A, 7, true, 0, 0));
      assertThat(server.core.status().role()).isEqualTo(RaftRole.PRE_CANDIDATE);
      server.receive(new PreVoteResponse(LogId.FIRST, B, A, 1, true, 0, 0));
      assertThat(server.core.status().role()).isEqualTo(RaftRole.CANDIDATE);
    }

    @Test
    @DisplayName("P9: a leader ignores a request to campaign in its own term")
    void timeoutNowForLeader() {
      assertIgnored(
          new Server().becomeLeader(), new Input.Received(new TimeoutNow(LogId.FIRST, B, A, 1)));
    }

    @Test
    @DisplayName("M20: a pre-candidate that learns of its removal asks for no more pre-votes")
    void removedWhileAsking() {
      CoreOptions options = CoreOptions.defaults(T, T / 10);
      Server server = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
      server.step(new Input.ElectionTimeout());
      server.flush();
      server.receive(new PreVoteResponse(LogId.FIRST, B, A, 0, false, 0, 5));
      assertThat(server.core.status().removed())
          .as("after an answer from one of the two others")
          .isFalse();
      server.receive(new PreVoteResponse(LogId.FIRST, C, A, 0, false, 0, 5));
      assertThat(server.core.status().removed()).isTrue();
      server.receive(new PreVoteResponse(LogId.FIRST, C, A, 1, true, 0, 0));
      assertThat(server.core.status().role())
          .as("after a late pre-vote")
          .isEqualTo(RaftRole.FOLLOWER);

      server.now += 10 * T;
      server.step(new Input.TimePassed());
      assertThat(sent(server.flush())).isEmpty();
    }

    @Test
    @DisplayName("E6: the election timer restarts only after the write that contains the vote")
    void earlierWrite() {
      Server server = followerOfB();
      server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
      long first = only(Effect.Persist.class, server.flush()).get(0).sequence();
      server.receiveVoteRequest(C, 2, new EntryId(9, 1));
      long second = only(Effect.Persist.class, server.flush()).get(0).sequence();
      long deadline = server.core.nextDeadline();

      server.now += T / 2;
      server.step(new Input.Persisted(first));
      assertThat(server.core.nextDeadline()).isEqualTo(deadline);
      server.step(new Input.Persisted(second));
      assertThat(server.core.nextDeadline()).isNotEqualTo(deadline);
    }

    @Test
    @DisplayName("only a voter's first answer counts")
    void firstAnswerCounts() {
      VoteTally tally = new VoteTally();
      tally.count(A, true);
      tally.count(B, false);
      tally.count(B, true);
      assertThat(tally.outcome(voters(A, B, C))).isEqualTo(Quorum.Vote.PENDING);
      tally.count(A, false);
      assertThat(tally.outcome(voters(A, B, C))).isEqualTo(Quorum.Vote.PENDING);
      tally.count(C, true);
      assertThat(tally.outcome(voters(A, B, C))).isEqualTo(Quorum.Vote.WON);
    }
  }

  @Nested
  @DisplayName("leadership transfer")
  class Transfers {
    private Server leading(long matchOfB, long matchOfC) {
      Server server = new Server().becomeLeader();
      server.receiveAccepted(B, 1);
      server.receiveAccepted(C, 1);
      server.flush();
      server.propose("x", "y");
      server.flush();
      server.completeWrites();
      server.receiveAccepted(B, matchOfB);
      server.receiveAccepted(C, matchOfC);
      server.flush();
      return server;
    }

    private static @Nullable String failure(List<Effect> effects) {
      List<Effect.TransferEnded> ended = only(Effect.TransferEnded.class, effects);
      assertThat(ended).hasSize(1);
      return ended.get(0).failure();
    }

    @Test
    @DisplayName("a leader chooses the voter with the longest log if a transfer names no target")
    void toTheLongestLog() {
      for (NodeId expected : List.of(B, C)) {
        Server server = expected.equals(B) ? leading(3, 2) : leading(2, 3);
        server.step(new Input.Transfer(new Transfer(null)));
        assertThat(sent(server.flush()))
            .filteredOn(TimeoutNow.class::isInstance)
            .extracting(message -> message.to())
            .containsExactly(expected);
      }
    }

    @Test
    @DisplayName("T4: a second transfer joins the first, or fails if it has another target")
    void secondTransfer() {
      Server server = leading(2, 1);
      server.step(new Input.Transfer(new Transfer(B)));
      server.step(new Input.Transfer(new Transfer(null)));
      server.step(new Input.Transfer(new Transfer(B)));
      assertThat(only(Effect.TransferEnded.class, server.flush())).isEmpty();

      server.step(new Input.Transfer(new Transfer(C)));
      assertThat(failure(server.flush())).contains("being transferred to b");

      server.step(new Input.Failed("the disk"));
      assertThat(only(Effect.TransferEnded.class, server.flush()))
          .hasSize(3)
          .allSatisfy(ended -> assertThat(ended.failure()).contains("has stopped"));
    }

    @Test
    @DisplayName("a leader chooses the voter with the higher priority if the logs are equal")
    void toTheHigherPriority() {
      for (NodeId preferred : List.of(B, C)) {
        TreeMap<NodeId, Member> details = new TreeMap<>();
        details.put(preferred, Member.UNKNOWN.withPriority(5));
        Server server = new Server(
                Server.options(),
                RecoveredLog.bootstrap(
                    new ClusterConfiguration(List.of(A, B, C), List.of(), List.of(), List.of())
                        .withDetails(details)))
            .becomeLeader();
        server.receiveAccepted(B, 1);
        server.receiveAccepted(C, 1);
        server.flush();
        server.step(new Input.Transfer(new Transfer(null)));
        assertThat(sent(server.flush()))
            .filteredOn(TimeoutNow.class::isInstance)
            .extracting(message -> message.to())
            .containsExactly(preferred);
      }
    }

    @Test
    @DisplayName("a transfer fails if there is no other voter")
    void alone() {
      Server server =
          new Server(Server.options(), RecoveredLog.bootstrap(voters(A))).becomeLeader();
      server.step(new Input.Transfer(new Transfer(null)));
      assertThat(failure(server.flush())).contains("no other voter");
    }

    @Test
    @DisplayName("F12: a leader does not hand over to a voter that has lost its disk")
    void notToAVoterWithoutItsDisk() {
      Server server = leading(3, 2);
      for (long diskId : new long[] {50, 53}) {
        server.receive(new AppendEntriesResponse(
            LogId.FIRST, B, A, 1, 1, 0, new Accepted(3), diskId, FollowerReport.NONE));
        server.flush();
      }
      server.step(new Input.Transfer(new Transfer(B)));
      assertThat(sent(server.flush())).noneMatch(TimeoutNow.class::isInstance);
      server.now += 2 * T;
      server.step(new Input.TimePassed());
      server.flush();

      server = leading(3, 2);
      for (long diskId : new long[] {50, 53}) {
        server.receive(new AppendEntriesResponse(
            LogId.FIRST, B, A, 1, 1, 0, new Accepted(3), diskId, FollowerReport.NONE));
        server.flush();
      }
      server.step(new Input.Transfer(new Transfer(null)));
      server.receiveAccepted(C, 3);
      assertThat(sent(server.flush()))
          .filteredOn(TimeoutNow.class::isInstance)
          .extracting(message -> message.to())
          .containsExactly(C);
    }
  }

  @Nested
  @DisplayName("membership")
  class Members {
    private static MembershipChange demote(NodeId node, ClusterConfiguration expected) {
      return MembershipChange.NONE.demote(node).withoutCatchingUp().ifConfigurationIs(expected);
    }

    @Test
    @DisplayName("a leader refuses a change that was made for another configuration")
    void changeForAnotherConfiguration() {
      Server server = new Server().becomeLeader();
      server.receiveAccepted(B, 1);
      server.flush();

      server.step(new Input.Change(new Change(demote(C, voters(A, C)))));
      assertThat(only(Effect.ChangeEnded.class, server.flush()))
          .singleElement()
          .satisfies(ended -> assertThat(ended.outcome().toString())
              .contains("made for the configuration [voters=a,c]"));
      // The leader adds the disk ids itself, so a difference in them does not matter.
      NavigableMap<NodeId, Member> withDiskIds =
          new TreeMap<>(Map.of(B, Member.at("").withDiskId(7)));
      server.step(
          new Input.Change(new Change(demote(C, voters(A, B, C).withDetails(withDiskIds)))));
      server.flush();
      assertThat(server.core.status().configuration().learners()).containsExactly(C);
    }
  }

  @Test
  @DisplayName("a leader without followers also checks the time during a membership change")
  void changeWithoutFollowers() {
    Server server = new Server(Server.options(), RecoveredLog.bootstrap(voters(A))).becomeLeader();
    assertThat(server.core.nextDeadline()).isGreaterThan(10 * T);

    server.step(new Input.Change(new Change(MembershipChange.NONE.address(A, "host:1"))));
    assertThat(server.core.nextDeadline()).isLessThan(T);
    server.flush();
    server.completeWrites();
    server.flush();
    assertThat(server.core.nextDeadline()).isGreaterThan(10 * T);
  }

  @Test
  @DisplayName("a leader stops if entries for a follower are missing, unless it compacted them")
  void missingEntries() {
    for (boolean shortened : new boolean[] {false, true}) {
      CoreOptions tiny = Server.options(1 << 20, 1);
      Server server = new Server(tiny, RecoveredLog.bootstrap(voters(A, B, C))).becomeLeader();
      server.propose("x", "y", "z");
      server.flush();
      server.completeWrites();
      server.receiveAccepted(B, 4);
      // The cache is so small that the leader must also load the entries that it applies.
      Effect.LoadEntries own = only(Effect.LoadEntries.class, server.flush()).get(0);
      server.step(new Input.EntriesLoaded(
          own.request(),
          List.of(
              new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY),
              entry(2, 1, "x"),
              entry(3, 1, "y"),
              entry(4, 1, "z"))));
      server.flush();
      server.step(new Input.Applied(4));
      server.receiveAccepted(C, 0);
      Effect.LoadEntries load = only(Effect.LoadEntries.class, server.flush()).get(0);
      if (shortened) {
        server.step(
            new Input.SnapshotCreated(new SnapshotMetadata(new EntryId(4, 1), voters(A, B, C), 0)));
        server.step(new Input.Compact(4));
      }
      server.step(new Input.EntriesMissing(load.request(), "gone"));
      assertThat(server.stopReason()).isEqualTo(shortened ? null : "gone");
    }
  }

  @Test
  @DisplayName("a stopped server refuses requests and ignores all other inputs")
  void stopped() {
    Server server = new Server().becomeLeader();
    server.step(new Input.Failed("the disk"));
    server.flush();

    server.propose("x");
    server.read("r");
    server.step(new Input.Change(new Change(MembershipChange.NONE.leaveJoint())));
    server.step(new Input.Transfer(new Transfer(B)));
    server.step(new Input.TimePassed());
    List<Effect> effects = server.flush();

    assertThat(only(Effect.ProposalsRefused.class, effects))
        .containsExactly(new Effect.ProposalsRefused(List.of(new Command("x")), Refusal.STOPPED));
    assertThat(only(Effect.ReadsFailed.class, effects)).hasSize(1);
    assertThat(only(Effect.ChangeEnded.class, effects)).hasSize(1);
    assertThat(only(Effect.TransferEnded.class, effects)).hasSize(1);
    assertThat(effects).hasSize(4);
  }
}
