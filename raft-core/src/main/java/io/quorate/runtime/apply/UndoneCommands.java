// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import io.quorate.core.api.FailedCommandAdvice;
import io.quorate.core.api.StopReason;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.session.SessionTable;
import io.quorate.spi.LogOutline;
import java.util.Arrays;

/**
 * Commands that this server has applied, and that the cluster then counts as failed. Usually a
 * snapshot replaces the state. The server stops instead if it has acknowledged such a command or a
 * later one, or if it cannot restore a snapshot. Only the applier uses this class.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class UndoneCommands {
  private final StateMachine<?, ?> stateMachine;

  /** Index after which the log began when the node started. */
  private final long foundBase;

  /**
   * Last entry that this server had applied before its start, if it was the leader of its last
   * term; or 0. The disk has no note of acknowledgements, but a leader answers what it applies.
   */
  private final long acknowledgedBefore;

  /** The commands that had an outcome when the node started, in order, if it was that leader. */
  private final long[] decidedBefore;

  /** Index of the last command whose caller has got a result from this server. */
  private long acknowledged;

  UndoneCommands(StateMachine<?, ?> stateMachine, RecoveredLog found, NodeId self) {
    this.stateMachine = stateMachine;
    this.foundBase = found.base().lastIncluded().index();
    HardState stored = found.hardState();
    long applied = stored.appliedIndex();
    boolean hasLed = self.equals(stored.votedFor())
        && applied > foundBase
        && LogOutline.termAt(found, applied) == stored.term();
    this.acknowledgedBefore = hasLed ? applied : 0;
    this.acknowledged = acknowledgedBefore;
    this.decidedBefore = found.controlEntries().stream()
        .filter(entry -> hasLed && CommandOutcome.isIn(entry))
        .mapToLong(entry -> CommandOutcome.of(entry).index())
        .sorted()
        .toArray();
  }

  void onAcknowledged(long index) {
    acknowledged = Math.max(acknowledged, index);
  }

  boolean hasAcknowledged() {
    return acknowledged > 0;
  }

  /** Stops the node before its replay leaves out a command that it had acknowledged. */
  void beforeLeavingOut(long command) throws NodeFailure {
    if (command <= acknowledgedBefore && Arrays.binarySearch(decidedBefore, command) < 0) {
      throw dropsAcknowledged(command);
    }
  }

  /** Stops the node before it restores a snapshot that lacks an acknowledged command. */
  void beforeRestore(SessionTable own, SessionTable ofSnapshot) throws NodeFailure {
    long command = own.firstSkippedOnlyBy(ofSnapshot, foundBase, acknowledged);
    if (command > 0) {
      throw dropsAcknowledged(command);
    }
  }

  /** Stops the node unless a snapshot may replace its state, which contains this failed command. */
  void beforeAwaitingSnapshot(long command, boolean hasStore, StatePosition position)
      throws NodeFailure {
    if (command > 0 && command <= acknowledged) {
      throw dropsAcknowledged(command);
    }
    if (!hasStore || !hasSnapshots(position)) {
      StopReason reason = FailedCommandAdvice.after(
          "its state contains a command that counts as failed, and "
              + (hasStore ? "its state machine has no snapshots: " : "it has no snapshot store: "),
          stateMachine instanceof DurableStateMachine
              || stateMachine.lastApplied() != StateMachine.NOT_DURABLE);
      throw new NodeFailure(reason.text(), reason.remedy());
    }
  }

  private boolean hasSnapshots(StatePosition position) {
    if (stateMachine instanceof DurableStateMachine) {
      return true;
    }
    try (Capture capture = stateMachine.snapshot(position)) {
      return capture != null;
    } catch (Exception _) {
      return true; // The method is implemented, and only the leader's must work.
    }
  }

  private NodeFailure dropsAcknowledged(long command) {
    String what = "the cluster counts the command at index " + command + " as failed, but"
        + " this server has applied it, and has acknowledged commands up to index " + acknowledged
        + ". Its state is unchanged: save what you need, because the next start drops the command";
    return new NodeFailure(what, Remedy.SAVE_STATE);
  }
}
