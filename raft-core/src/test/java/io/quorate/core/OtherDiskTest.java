// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Members that return on another disk, or on an older copy of their disk: F12, F14. */
class OtherDiskTest {
  private record Promote(NodeId node) implements ChangeRequest {
    @Override
    public MembershipChange change() {
      return MembershipChange.NONE.promote(node);
    }
  }

  /**
   * Returns a leader with the voters a and b and the learner c. The configuration names the disk of
   * one member.
   */
  private static Server leading(NodeId known, long diskId) {
    TreeMap<NodeId, Member> details = new TreeMap<>();
    details.put(known, Member.UNKNOWN.withDiskId(diskId));
    Server server = new Server(
        Server.options(),
        RecoveredLog.bootstrap(
            new ClusterConfiguration(List.of(A, B), List.of(), List.of(C), List.of())
                .withDetails(details)));
    server.step(new Input.ElectionTimeout());
    server.flush();
    server.completeWrites();
    server.receive(
        new RequestVoteResponse(LogId.FIRST, B, A, 1, true, known.equals(B) ? diskId : 0));
    server.flush();
    server.completeWrites();
    server.flush();
    answer(server, B, 1, 0, new Accepted(1), known.equals(B) ? diskId : 0);
    return server;
  }

  private static void answer(
      Server server, NodeId from, long session, long round, Result result, long diskId) {
    server.receive(new AppendEntriesResponse(
        LogId.FIRST, from, A, 1, session, round, result, diskId, FollowerReport.NONE));
    server.flush();
  }

  private static FollowerStatus follower(Server server, NodeId node) {
    return server.core.status().progress().stream()
        .filter(follower -> follower.id().equals(node))
        .findAny()
        .orElseThrow();
  }

  @Test
  @DisplayName("a learner on a new disk receives the log again, and does not count as lost")
  void learner() {
    Server server = leading(B, 40);
    answer(server, C, 2, 0, new Accepted(1), 50);
    assertThat(follower(server, C).matchIndex()).isEqualTo(1);

    answer(server, C, 2, 0, new Accepted(1), 51);
    assertThat(follower(server, C).matchIndex()).isZero();
    assertThat(follower(server, C).lostDisk()).isFalse();
  }

  @Test
  @DisplayName("a leader notices a voter's new disk even if the configuration names no disk")
  void voterWithoutKnownDisk() {
    Server server = leading(C, 50);
    answer(server, B, 1, 0, new Accepted(1), 40);
    assertThat(follower(server, B).lostDisk()).isFalse();

    answer(server, B, 1, 0, new Accepted(1), 42);
    assertThat(follower(server, B).matchIndex()).isZero();
    assertThat(follower(server, B).lostDisk()).isTrue();
  }

  @Test
  @DisplayName("a leader also notices a new disk in the answer to a snapshot")
  void snapshotAnswer() {
    Server server = leading(C, 50);
    server.receive(new InstallSnapshotResponse(LogId.FIRST, C, A, 1, 2, 1, 50));
    server.flush();
    assertThat(follower(server, C).matchIndex()).isEqualTo(1);

    server.receive(new InstallSnapshotResponse(LogId.FIRST, C, A, 1, 2, 1, 51));
    server.flush();
    assertThat(follower(server, C).matchIndex()).isZero();
    assertThat(follower(server, C).lostDisk()).isTrue();
  }

  @Test
  @DisplayName("a leader does not promote a learner that has changed its disk")
  void promoted() {
    Server server = leading(C, 50);
    server.step(new Input.Change(new Promote(C)));
    server.flush();
    answer(server, C, 2, 0, new Accepted(0), 51);
    server.flush();

    assertThat(server.core.status().configuration().voters()).containsExactly(A, B);
    server.completeWrites();
    assertThat(server.core.status().configuration().learners()).containsExactly(C);
  }

  @Test
  @DisplayName("a candidate knows which voters have lost their disks")
  void knownToCandidate() {
    TreeMap<NodeId, Member> details = new TreeMap<>();
    details.put(B, Member.UNKNOWN.withDiskId(40));
    ClusterConfiguration voters = ClusterConfiguration.ofVoters(List.of(A, B, C));
    Server server =
        new Server(Server.options(), RecoveredLog.bootstrap(voters.withDetails(details)));
    server.receive(new PreVoteResponse(LogId.FIRST, B, A, 1, true, 42, 0));
    assertThat(server.core.healthFacts().lostDisks()).containsExactly(B);

    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, 0, true, 40));
    assertThat(server.core.healthFacts().lostDisks()).isEmpty();
  }

  @Test
  @DisplayName("F14: a leader recognises an older copy of a disk only by the answer to a new probe")
  void olderDisk() {
    Server server = leading(B, 40);
    server.propose("x", "y");
    server.flush();
    server.completeWrites();
    server.flush();
    EntryId held = new EntryId(1, 1);
    answer(server, B, 1, 0, new Refused(new EntryId(3, 1), EntryId.NONE), 40);
    assertThat(follower(server, B).state()).isEqualToIgnoringCase("probe");

    // The first refusal raises a doubt. The second one may be an old message and proves nothing.
    answer(server, B, 1, 0, new Refused(held, EntryId.NONE), 40);
    answer(server, B, 1, 0, new Refused(held, EntryId.NONE), 40);
    assertThat(follower(server, B).lostDisk()).isFalse();
    assertThat(follower(server, B).matchIndex()).isEqualTo(1);

    // An acknowledgement from an earlier round does not end the doubt.
    answer(server, B, 1, 0, new Accepted(1), 40);
    answer(server, B, 1, 0, new Refused(new EntryId(3, 1), EntryId.NONE), 40);
    answer(server, B, 1, 1, new Refused(held, EntryId.NONE), 40);
    assertThat(follower(server, B).lostDisk()).isTrue();
    assertThat(follower(server, B).matchIndex()).isZero();

    // The disk still counts as lost, although the configuration names its id.
    answer(server, B, 3, 1, new Accepted(3), 40);
    assertThat(follower(server, B).lostDisk()).isTrue();
    assertThat(only(Effect.Apply.class, server.flush())).isEmpty();
    assertThat(server.core.status().commitIndex()).isEqualTo(1);
  }
}
