// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.InitialState;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import org.junit.jupiter.api.Test;

/** When a driver may put off its work, because the leader will soon send a commit index. */
class KeepingPaceTest {
  private static final RecoveredLog EMPTY = RecoveredLog.bootstrap(voters(A, B, C));

  private static boolean expectsCommitAfter(Server follower, long commit, LogEntry last) {
    follower.receiveAppend(B, 1, EntryId.NONE, commit, entry(1, 1), entry(2, 1), last);
    follower.flush();
    follower.completeWrites();
    follower.flush();
    return follower.core.expectsCommit();
  }

  @Test
  void aFollowerExpectsACommitOnlyWhileItHasOpenEntries() {
    assertThat(expectsCommitAfter(new Server(), 2, entry(3, 1))).isTrue();
    assertThat(expectsCommitAfter(new Server(), 3, entry(3, 1))).isFalse();
  }

  @Test
  void aLeaderPutsNothingOff() {
    Server leader = new Server().becomeLeader();
    leader.propose("open");
    leader.flush();

    assertThat(leader.core.expectsCommit()).isFalse();
  }

  @Test
  void aStateMachineThatIsBehindGoesOnAtOnce() {
    Server slow = new Server(Server.options(1, 1 << 20), EMPTY);

    assertThat(expectsCommitAfter(slow, 2, entry(3, 1))).isFalse();
  }

  @Test
  void aStateOnDiskWaitsForEachWriteOfTheLog() {
    Server durable =
        new Server(Server.options(), new InitialState(EMPTY, null, 0, true, ClusterNumber.UNKNOWN));

    assertThat(expectsCommitAfter(durable, 2, entry(3, 1))).isFalse();
  }

  @Test
  void nothingIsPutOffInAGroupWhoseCommandsFail() {
    LogEntry outcome =
        new LogEntry(3, 1, EntryKind.OUTCOME, new CommandOutcome(2, true, "").toBytes());

    assertThat(expectsCommitAfter(new Server(), 1, outcome)).isFalse();
  }
}
