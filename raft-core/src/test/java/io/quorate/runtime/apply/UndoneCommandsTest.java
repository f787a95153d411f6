// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.session.SessionTable;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A server has applied a command that counts as failed. */
class UndoneCommandsTest {
  private static final class OnDisk implements StateMachine<String, String> {
    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public long lastApplied() {
      return 5;
    }
  }

  /** Returns server a after a restart. It had applied five entries, of which the second failed. */
  private static UndoneCommands afterVoteFor(NodeId leader) {
    LogEntry outcome =
        new LogEntry(3, 1, EntryKind.OUTCOME, new CommandOutcome(2, true, "").toBytes());
    RecoveredLog log = new RecoveredLog(
        new HardState(1, leader, 5),
        SnapshotMetadata.bootstrap(ClusterConfiguration.ofVoters(List.of(A, B))),
        6,
        List.of(new EntryId(1, 1)),
        List.of(outcome));
    return new UndoneCommands(new OnDisk(), log, A);
  }

  /** Returns the sessions after six entries, of which these have failed. */
  private static SessionTable without(Long... failed) {
    SessionTable sessions = new SessionTable();
    for (long index = 1; index <= 6; index++) {
      LogEntry command = new LogEntry(index, 1, EntryKind.COMMAND, Bytes.EMPTY);
      sessions.pass(command);
      if (List.of(failed).contains(index)) {
        sessions.onFailed(command);
      }
    }
    return sessions;
  }

  @Test
  @DisplayName("C11: the replay of a former leader leaves out no command that it has answered")
  void replay() {
    assertThatThrownBy(() -> afterVoteFor(A).beforeLeavingOut(4)).hasMessageContaining("index 4");
    assertThatCode(() -> {
          afterVoteFor(A).beforeLeavingOut(2);
          afterVoteFor(A).beforeLeavingOut(6);
          afterVoteFor(B).beforeLeavingOut(4);
        })
        .doesNotThrowAnyException();
  }

  @Test
  @DisplayName("C11: a server restores no snapshot that lacks a command that it has acknowledged")
  void restore() {
    UndoneCommands undone = afterVoteFor(B);
    undone.onAcknowledged(4);

    assertThatThrownBy(() -> undone.beforeRestore(without(2L), without(2L, 4L)))
        .hasMessageContaining("index 4");
    assertThatCode(() -> undone.beforeRestore(without(2L), without(2L, 5L)))
        .doesNotThrowAnyException();
  }

  @Test
  @DisplayName("a restart alone does not repair a state on disk, so the server stays live")
  void stateOnDisk() {
    assertThatThrownBy(() -> afterVoteFor(B).beforeAwaitingSnapshot(4, false, StatePosition.NONE))
        .hasMessageContaining("no snapshot store: delete the data of its state machine")
        .matches(failure -> NodeFailure.reasonOf(failure).remedy() == Remedy.REPAIR);
  }
}
