// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.multigroup.ElectionLimiter.MAX_ELECTIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Elections of many groups on one server. */
class ElectionLimiterTest {
  private static final long TIMEOUT = 1000;

  private final ElectionLimiter electionLimiter = new ElectionLimiter();
  private final SteppedWorkers workers = new SteppedWorkers();
  private final List<Group> groups = new ArrayList<>();
  private long now;

  ElectionLimiterTest() {
    for (int i = 0; i < MAX_ELECTIONS + 3; i++) {
      groups.add(new Group(i));
    }
  }

  /** A follower, and the turn of its group. */
  private final class Group {
    final RaftCore core = new RaftCore(
        GroupId.FIRST,
        A,
        CoreOptions.defaults(TIMEOUT, TIMEOUT / 10),
        InitialState.of(RecoveredLog.bootstrap(ClusterConfiguration.ofVoters(List.of(A, B)))),
        new SplittableRandom(1),
        0);
    final Workers.Worker<LoopTask> loop;
    final ElectionPermit permit;

    Group(int number) {
      loop = workers.worker("loop " + number);
      loop.start(tasks -> run(), (failure, tasks) -> {});
      permit = new ElectionPermit(electionLimiter, loop, workers, TIMEOUT);
    }

    /** Does what the loop does when it is called. */
    long run() {
      if (now >= core.nextDeadline() && permit.acquireIfNeeded(core)) {
        core.step(now, new Input.TimePassed());
      }
      core.flush(now);
      return permit.nextDeadline(core, now);
    }

    RaftRole getPreVote() {
      PreVoteResponse answer = new PreVoteResponse(LogId.FIRST, B, A, 1, true, 0, 0);
      if (permit.mayCount(answer, core, now)) {
        core.step(now, new Input.Received(answer));
      }
      run();
      return core.role();
    }

    void hearLeader() {
      AppendEntries heartbeat =
          new AppendEntries(LogId.FIRST, B, A, 1, 1, EntryId.NONE, List.of(), 0, 0);
      core.step(now, new Input.Received(heartbeat));
      run();
    }
  }

  private List<Integer> candidates() {
    List<Integer> candidates = new ArrayList<>();
    for (int i = 0; i < groups.size(); i++) {
      if (groups.get(i).core.role() == RaftRole.PRE_CANDIDATE) {
        candidates.add(i);
      }
    }
    return candidates;
  }

  private void pass(long nanos) {
    now += nanos;
    workers.stall(nanos);
  }

  @Test
  @DisplayName("a group without a turn ignores a late pre-vote, but only once")
  void latePreVote() {
    Group first = groups.get(0);
    for (RaftRole expected : List.of(RaftRole.PRE_CANDIDATE, RaftRole.CANDIDATE)) {
      groups.forEach(group -> group.permit.end());
      pass(2 * TIMEOUT);
      groups.forEach(Group::run);
      pass(TIMEOUT / 2);
      assertThat(first.run()).isEqualTo(Long.MAX_VALUE);
      assertThat(first.getPreVote()).isEqualTo(expected);
    }
    assertThat(electionLimiter.backoff.limit(now)).isEqualTo(MAX_ELECTIONS / 4);
  }

  @Test
  @DisplayName("during a backoff, a candidate does not keep its turn for a slow write")
  void slowVote() {
    for (int i = 0; i < 6; i++) {
      pass(TIMEOUT);
      electionLimiter.backoff.onPreVote(TIMEOUT, TIMEOUT, now);
    }
    groups.forEach(Group::run);
    pass(TIMEOUT / 4);
    assertThat(groups.get(0).getPreVote()).isEqualTo(RaftRole.CANDIDATE);
    assertThat(groups.get(0).run()).isEqualTo(now + TIMEOUT / 4);
    workers.runAll();
    assertThat(candidates()).isEmpty();
    pass(TIMEOUT / 4);
    groups.get(0).run();
    workers.runAll();
    assertThat(candidates()).containsExactly(1);
  }

  @Test
  @DisplayName("a follower needs no turn for its other deadlines, such as that of a lost read")
  void follower() {
    pass(2 * TIMEOUT);
    groups.forEach(Group::run);
    Group last = groups.get(MAX_ELECTIONS);
    last.hearLeader();
    assertThat(last.permit.acquireIfNeeded(last.core)).isTrue();
    pass(2 * TIMEOUT);
    assertThat(last.permit.acquireIfNeeded(last.core)).isFalse();
  }

  @Test
  @DisplayName("only some groups hold an election at the same time, and the others follow")
  void limit() {
    now = 2 * TIMEOUT;
    groups.forEach(Group::run);
    assertThat(candidates()).hasSize(MAX_ELECTIONS).doesNotContain(MAX_ELECTIONS);
    assertThat(groups.get(MAX_ELECTIONS).run()).isEqualTo(Long.MAX_VALUE);

    groups.get(5).hearLeader();
    workers.runAll();
    assertThat(candidates()).hasSize(MAX_ELECTIONS).doesNotContain(5).contains(MAX_ELECTIONS);
  }

  @Test
  @DisplayName("a group without an answer lets the others go first")
  void takesTurns() {
    now = 2 * TIMEOUT;
    groups.forEach(Group::run);
    now += TIMEOUT / 5;
    assertThat(groups.get(0).run()).isEqualTo(Long.MAX_VALUE);
    workers.runAll();
    assertThat(candidates()).contains(0, MAX_ELECTIONS).doesNotContain(MAX_ELECTIONS + 1);
  }

  @Test
  @DisplayName("a group that hears a leader or is closed loses its place")
  void leavesQueue() {
    now = 2 * TIMEOUT;
    groups.forEach(Group::run);
    groups.get(MAX_ELECTIONS).hearLeader();
    groups.get(MAX_ELECTIONS + 1).loop.close(Duration.ZERO);

    groups.get(0).permit.end();
    workers.runAll();
    assertThat(candidates())
        .contains(MAX_ELECTIONS + 2)
        .doesNotContain(MAX_ELECTIONS, MAX_ELECTIONS + 1);
  }

  @Test
  @DisplayName("a group keeps its place if memory is exhausted when its turn comes")
  void exhaustedMemory() {
    now = 2 * TIMEOUT;
    groups.forEach(Group::run);
    workers.exhaustMemoryAfter(0);
    assertThatThrownBy(() -> groups.get(5).hearLeader()).isInstanceOf(OutOfMemoryError.class);
    // The loop of the group fails, and ends the turn once more.
    groups.get(5).permit.end();
    workers.runAll();
    assertThat(candidates()).contains(MAX_ELECTIONS).doesNotContain(MAX_ELECTIONS + 1);
  }
}
