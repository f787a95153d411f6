// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.DiskOrigin;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A voter that returns on a new disk gets its place back. Server {@code a} leads. */
class WipedMemberRejoinTest {
  private static final long OLD = DiskOrigin.SEEDS.diskId(40);
  private static final long NEW = DiskOrigin.SEEDS.diskId(80);

  private static final long D_DISK = DiskOrigin.JOIN.diskId(120);
  private static final NodeId D = NodeId.of("d");

  private final Server server = new Server(
          Server.options(),
          RecoveredLog.bootstrap(Server.voters(A, B, C)
              .withDetails(new TreeMap<>(Map.of(C, new Member("c:1", OLD, 2))))))
      .becomeLeader();

  /** Receives an answer of c, which has the log up to this index. */
  private void answer(long session, long disk, long matchIndex) {
    answer(session, disk, 0, new Accepted(matchIndex));
  }

  private void answer(long session, long disk, long round, Result result) {
    server.receive(new AppendEntriesResponse(
        LogId.FIRST, C, A, 1, session, round, result, disk, FollowerReport.NONE));
    server.flush();
  }

  /** Commits everything with the help of b. */
  private void commit() {
    server.completeWrites();
    server.receiveAccepted(B, server.core.status().last().index());
    server.flush();
  }

  private ClusterConfiguration configuration() {
    return server.core.status().configuration();
  }

  @Test
  @DisplayName("F12: the voter becomes a learner first, and a voter again when it has the log")
  void twoSteps() {
    commit();
    answer(2, OLD, 1);
    assertThat(configuration().voters()).containsExactly(A, B, C);

    answer(2, NEW, 1);
    assertThat(configuration().voters()).containsExactly(A, B);
    assertThat(configuration().learners()).containsExactly(C);
    assertThat(configuration().member(C)).isEqualTo(new Member("c:1", Member.RETURNING, 2));

    answer(3, NEW, 2);
    assertThat(configuration().voters()).as("before the commit").containsExactly(A, B);
    server.propose("x");
    server.flush();
    commit();
    assertThat(configuration().voters()).as("without the last entry").containsExactly(A, B);
    server.now += Server.T - 1;
    server.step(new Input.TimePassed());
    assertThat(configuration().member(C).diskId()).isEqualTo(Member.RETURNING);

    answer(3, NEW, 3);
    assertThat(configuration().voters()).containsExactly(A, B, C);
    assertThat(configuration().member(C)).isEqualTo(new Member("c:1", NEW, 2));
  }

  /** Lets c return with an empty disk, and makes it a learner. */
  private void loseDisk() {
    commit();
    answer(2, OLD, 1);
    answer(2, NEW, 0);
    commit();
    assertThat(configuration().learners()).containsExactly(C);
  }

  /** Receives an answer of c, which has the whole log now, or all but the last entries. */
  private void catchUp(int missing) {
    answer(3, NEW, server.core.status().last().index() - missing);
    server.flush();
  }

  @Test
  @DisplayName("F12: the voter returns although it is always one command behind")
  void underLoad() {
    loseDisk();
    for (int i = 0; i < 3; i++) {
      server.propose("x");
      server.flush();
      commit();
      catchUp(1);
    }
    assertThat(configuration().voters()).containsExactly(A, B, C);
  }

  private void change(MembershipChange change) {
    server.step(new Input.Change(() -> change));
    server.flush();
    commit();
  }

  @Test
  @DisplayName("F12: the voter also returns if an operator adds another voter meanwhile")
  void duringAnotherChange() {
    loseDisk();
    answer(3, NEW, 0);
    change(MembershipChange.NONE.addVoter(D, "d:1"));
    long last = server.core.status().last().index();
    server.receive(new AppendEntriesResponse(
        LogId.FIRST, D, A, 1, 4, 0, new Accepted(last), D_DISK, FollowerReport.NONE));
    server.flush();
    commit();
    assertThat(configuration().voters()).containsExactly(A, B, D);
    assertThat(configuration().member(D).diskId()).isEqualTo(D_DISK);

    catchUp(0);
    assertThat(configuration().voters()).containsExactly(A, B, C, D);
    assertThat(configuration().member(C).diskId()).isEqualTo(NEW);
  }

  @Test
  @DisplayName("F12: an operator can promote the learner, and its new disk is known then")
  void promotedByOperator() {
    loseDisk();
    change(MembershipChange.NONE.promote(C));
    catchUp(0);
    assertThat(configuration().voters()).containsExactly(A, B, C);
    assertThat(configuration().member(C).diskId()).isEqualTo(NEW);
  }

  @Test
  @DisplayName("F14: a voter whose disk was an older copy returns on an empty disk")
  void afterOlderDisk() {
    commit();
    answer(2, OLD, 1);
    server.propose("x", "y");
    server.flush();
    commit();
    answer(2, OLD, 0, new Refused(new EntryId(3, 1), EntryId.NONE));
    Refused refusal = new Refused(new EntryId(1, 1), EntryId.NONE);
    answer(2, OLD, 0, refusal);
    answer(2, OLD, 1, refusal);
    assertThat(server.core.status().progress().get(1).lostDisk()).isTrue();

    answer(3, NEW, 0);
    commit();
    assertThat(configuration().learners()).containsExactly(C);
    // The older copy comes back once more.
    answer(4, OLD, 0);
    answer(5, OLD, server.core.status().last().index());
    assertThat(configuration().learners()).containsExactly(C);

    answer(5, NEW, 0);
    answer(6, NEW, server.core.status().last().index());
    assertThat(configuration().voters()).containsExactly(A, B, C);
    assertThat(configuration().member(C).diskId()).isEqualTo(NEW);
  }

  @Test
  @DisplayName("F12: the voter stays a learner if an operator demotes it meanwhile")
  void demotedByOperator() {
    loseDisk();
    change(MembershipChange.NONE.demote(C));
    catchUp(0);
    assertThat(configuration().learners()).containsExactly(C);

    server.step(new Input.TimePassed());
    assertThat(configuration().member(C).diskId()).isEqualTo(NEW);
  }

  private void announce(NodeId node, int version) {
    server.step(new Input.Announced(node, new Announcement("", new TreeMap<>(), version)));
    server.flush();
    commit();
  }

  @Test
  @DisplayName("F12: the voter returns only with a release that supports the present version")
  void olderRelease() {
    commit();
    List.of(A, B, C).forEach(node -> announce(node, 2));
    change(MembershipChange.NONE.version(2));
    loseDisk();
    assertThat(configuration().version()).isEqualTo(2);
    assertThat(configuration().member(C).version()).as("of the new disk").isZero();
    announce(C, 1);
    catchUp(0);
    assertThat(configuration().learners()).containsExactly(C);

    announce(C, 2);
    catchUp(0);
    assertThat(configuration().voters()).containsExactly(A, B, C);
  }

  @Test
  @DisplayName("F12: a server that was not started with seeds waits for an operator")
  void notByItself() {
    commit();
    answer(2, DiskOrigin.JOIN.diskId(80), 1);
    server.now += Server.T;
    server.step(new Input.TimePassed());
    server.flush();
    assertThat(configuration().voters()).containsExactly(A, B, C);
  }

  @Test
  @DisplayName("F12: a learner gets its place back on a new disk, and stays a learner")
  void learner() {
    commit();
    answer(2, OLD, 1);
    change(MembershipChange.NONE.demote(C));
    answer(2, NEW, 0);
    commit();
    catchUp(0);
    assertThat(configuration().learners()).containsExactly(C);
    assertThat(configuration().member(C).diskId()).isEqualTo(NEW);
    assertThat(server.core.status().progress().get(1).lostDisk()).isFalse();
  }

  @Test
  @DisplayName("F14: the leader notices an older copy of a disk although no command follows")
  void olderDiskWithoutTraffic() {
    commit();
    answer(2, OLD, 1);
    Refused refusal = new Refused(new EntryId(1, 1), EntryId.NONE);
    answer(2, OLD, 0, refusal);
    assertThat(server.core.status().progress().get(1).lostDisk())
        .as("after a refusal that may be old")
        .isFalse();
    answer(2, OLD, 1, refusal);
    assertThat(server.core.status().progress().get(1).lostDisk()).isTrue();
  }
}
