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

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Refusal;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.RecoveredLog;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers that get no entries or apply none: they are removed, full or hanging. */
class UnservedRequestsTest {
  /** Returns a follower of b without election timers, which has one committed entry. */
  private static Server follower() {
    CoreOptions options = Server.options().with(changed -> {
      changed.electionTimers = false;
      changed.maxApplyStall = T;
    });
    Server server = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
    server.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    server.settle();
    return server;
  }

  /** Returns the refusals of a read for which the leader names this index. */
  private static List<Refusal> refusals(Server follower, long index) {
    follower.read("r");
    ReadIndex question = (ReadIndex) sent(follower.flush()).get(0);
    follower.receive(new ReadIndexResponse(LogId.FIRST, B, A, 1, question.request(), index));
    return only(Effect.ReadsFailed.class, follower.flush()).stream()
        .map(Effect.ReadsFailed::reason)
        .toList();
  }

  @Test
  @DisplayName("a follower with a full disk refuses a read that needs entries which it lacks")
  void fullDisk() {
    Server follower = follower();
    follower.step(new Input.DiskFull(true));
    assertThat(refusals(follower, 1)).isEmpty();
    assertThat(refusals(follower, 2)).containsExactly(Refusal.DISK_FULL);
  }

  @Test
  @DisplayName("a follower refuses reads while its state machine hangs")
  void hangs() {
    Server follower = follower();
    follower.now += T;
    assertThat(refusals(follower, 1)).containsExactly(Refusal.STALLED);
    follower.step(new Input.Applied(1));
    assertThat(refusals(follower, 1)).isEmpty();
  }

  @Test
  @DisplayName("a leader refuses the read of a removed server, and tells it of the removal")
  void readOfRemovedServer() {
    Server leader = new Server().becomeLeader();
    leader.receiveAccepted(B, 1);
    leader.flush();
    leader.step(new Input.Change(() -> MembershipChange.NONE.remove(C)));
    leader.settle();
    leader.receiveAccepted(B, 2);
    leader.flush();

    leader.receive(new ReadIndex(LogId.FIRST, C, A, 1, 7, 0));
    assertThat(sent(leader.flush()))
        .containsExactly(
            new Removed(LogId.FIRST, A, C, 1, 0, 2),
            new ReadIndexResponse(LogId.FIRST, A, C, 1, 7, -1));
  }

  @Test
  @DisplayName(
      "a server believes one report of its removal only from its leader, once that is quiet")
  void reportOfLeader() {
    Server follower = follower();
    PreVoteResponse ofLeader = new PreVoteResponse(LogId.FIRST, B, A, 1, false, 0, 2);
    follower.receive(ofLeader);
    assertThat(follower.core.isRemoved()).isFalse();
    follower.now += T;
    follower.receive(ofLeader);
    assertThat(follower.core.isRemoved()).isTrue();

    Server other = follower();
    other.now += T;
    other.receive(new PreVoteResponse(LogId.FIRST, C, A, 1, false, 0, 2));
    assertThat(other.core.isRemoved()).isFalse();
  }

  @Test
  @DisplayName("a server without election timers notices that its log has removed it")
  void removedByLog() {
    Server follower = follower();
    LogEntry removal = new LogEntry(2, 1, EntryKind.CONFIGURATION, voters(B, C).toBytes());
    follower.receiveAppend(B, 1, new EntryId(1, 1), 2, removal);
    follower.settle();
    assertThat(follower.core.nextDeadline()).isEqualTo(2 * T);
    follower.pass(2 * T - 1);
    assertThat(follower.core.whyNoMember()).isEqualTo("a is not a member of the cluster");

    follower.pass(1);
    assertThat(only(Effect.Removed.class, follower.flush())).hasSize(1);
    assertThat(follower.core.status().leader()).isNull();
    assertThat(follower.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("it also notices that without a leader, whatever else happens meanwhile")
  void removedWithoutLeader() {
    Server follower = follower();
    LogEntry removal = new LogEntry(2, 1, EntryKind.CONFIGURATION, voters(B, C).toBytes());
    follower.receiveAppend(B, 1, new EntryId(1, 1), 2, removal);
    follower.settle();
    follower.step(new Input.ForgetLeader(B));
    assertThat(follower.core.status().leader()).isNull();
    for (int i = 0; i < 4; i++) {
      follower.pass(T / 2);
    }
    assertThat(only(Effect.Removed.class, follower.flush())).hasSize(1);
  }
}
