// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.Attempt;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.StopReason;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.core.log.FailedCommandOutcomes.Decided;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds committed entries back from a state machine that has failed on a command, until the cluster
 * has decided the outcome of that command. In all methods, {@code handedOut} is the last entry that
 * the state machine has received.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class FailedCommandWait {
  /**
   * An entry on whose command or timer the state machine failed.
   *
   * @param outcome the outcome for which this server votes
   * @param next the next attempt if that might succeed, or null
   * @param appliedBefore whether this server had applied the command before it was started again,
   *     perhaps with another release
   * @param hasFollowed whether the state machine knew a failed outcome of the entry, and has failed
   *     on a part that counts as applied
   */
  record Failed(
      CommandOutcome outcome,
      @Nullable Attempt next,
      long since,
      boolean appliedBefore,
      boolean hasFollowed) {
    long index() {
      return outcome.index();
    }

    String reason() {
      return outcome.reason();
    }

    /** Returns whether the failure is no reason to undo a command that was acknowledged. */
    boolean isDoubtful() {
      return next == Attempt.LENIENT;
    }

    /**
     * Returns whether the vote goes to the disk, which has only the index. After a restart, any
     * release takes that for a certain failure of the command.
     */
    boolean isStored() {
      return !appliedBefore && !isDoubtful() && outcome.timer() == null;
    }
  }

  private final NodeState state;

  /** Command on which the state machine failed, while its outcome is open; or null. */
  private @Nullable Failed failed;

  /**
   * Index of a command that failed before this server started, or 0. The leader may have counted
   * the failure. So the state machine does not try the command again before the cluster has decided
   * its outcome.
   */
  private final long failedBefore;

  /** Last entry that this server had certainly applied before it started. */
  private final long appliedBefore;

  /**
   * Index of the last outcome that has overruled a failure of this server. Doubtful failures before
   * it get no vote, because a server with a backlog would never catch up at one round for each.
   */
  private long overruledAt;

  private final FailedCommandsLeftOut leftOut;

  FailedCommandWait(NodeState state) {
    this.state = state;
    this.leftOut = new FailedCommandsLeftOut(state);
    this.failedBefore = state.persistence.failedIndex();
    this.appliedBefore = state.persistence.appliedIndex();
  }

  FailedCommandsLeftOut leftOut() {
    return leftOut;
  }

  void onFailed(Input.ApplyFailed report) {
    long index = report.failure().index();
    failed = new Failed(
        report.failure(),
        report.next(),
        state.now,
        index <= appliedBefore,
        leftOut.contains(index));
    if (failed.isStored()) {
      state.persistence.onFailed(index);
    }
    // The state machine does not hang: it waits for the decision of the cluster.
    state.applyStall.onProgress(state.now, true);
  }

  /** Returns the command on which the state machine failed while its outcome is open, or null. */
  @Nullable
  Failed failed() {
    return failed;
  }

  /**
   * Returns the time since which the state machine has waited for the outcome of a failed command,
   * or for a snapshot without that command. Returns Long.MAX_VALUE if it waits for neither.
   */
  long failedSince() {
    return failed != null ? failed.since : state.applyStall.wrongSince();
  }

  /**
   * Returns the same command once the failure is a vote, or null. A stored failure must be on disk,
   * so that a restart cannot undo it. A doubtful one is a vote only in the term of its entry, whose
   * leader knows who may have acknowledged the command.
   */
  @Nullable
  Failed vote() {
    if (failed == null
        || (failed.isStored() && !state.persistence.isFailureDurable(failed.index()))) {
      return null;
    }
    return !failed.isDoubtful()
            || (state.log.termAt(failed.index()) == state.currentTerm
                && failed.index() > overruledAt)
        ? failed
        : null;
  }

  /** Returns the last applied index, or an earlier command in the state that counts as failed. */
  long soundIndex() {
    long contained = leftOut.firstMissing(state.lastApplied);
    return contained > 0 ? contained : state.lastApplied;
  }

  /**
   * Returns the last applied index for the leader. A server that asks for a snapshot tells how far
   * that must reach.
   */
  long reportedIndex() {
    return state.options.witness() || state.applyStall.needsSnapshot()
        ? state.lastApplied
        : soundIndex();
  }

  /** Notes that this snapshot replaces the state. It contains the outcome of the command. */
  void onSnapshot(SnapshotMetadata snapshot) {
    failed = null;
    leftOut.replaceBy(snapshot);
  }

  /** Returns whether the state machine waits for an outcome, or for a snapshot. */
  boolean isWaiting() {
    return failed != null || state.applyStall.needsSnapshot();
  }

  /** Returns the index before an undecided failure from before the start, or Long.MAX_VALUE. */
  long lastAllowed(long handedOut) {
    boolean mustWait = failedBefore > handedOut && decided(failedBefore) == null;
    return mustWait ? failedBefore - 1 : Long.MAX_VALUE;
  }

  /** Lets an idle state machine wait if its next command failed before this server started. */
  void stopBeforeEarlierFailure(boolean isIdle) {
    if (isIdle
        && !state.options.witness()
        && failedBefore == state.lastApplied + 1
        && failedBefore <= state.commitIndex
        && decided(failedBefore) == null) {
      var outcome = new CommandOutcome(failedBefore, true, "it failed before this server started");
      failed = new Failed(outcome, null, state.now, false, false);
    }
  }

  /**
   * Returns whether the state machine has received a command that counts as failed. It may still
   * fail on the command. Otherwise its later results are wrong, and it needs a snapshot that
   * includes everything that it has received. So it finishes its work first, and the leader learns
   * how far it has come.
   */
  boolean awaitSnapshotIfContained(long handedOut, boolean isIdle) {
    long contained = leftOut.firstMissing(handedOut);
    if (contained > 0 && isIdle && decided(contained) != null) {
      state.applyStall.onContradiction(contained, state.now);
      state.outbox.add(new Effect.SnapshotAwaited());
    }
    return contained > 0;
  }

  /** Returns the committed outcome of a command, or null. */
  private @Nullable Decided decided(long command) {
    Decided decided = state.log.outcomes().of(command);
    return decided == null || decided.at() > state.commitIndex ? null : decided;
  }

  /**
   * Ends the wait if only a snapshot can repair a state in memory, and returns whether that is so.
   * The state then contains a call of a timer that counts as failed, or it has failed on what
   * counts as applied because it contains an earlier failed entry.
   */
  boolean giveUpIfWrong(long handedOut) {
    Failed entry = failed;
    Decided decided = entry == null ? null : decided(entry.index());
    if (entry == null || decided == null || entry.index() > handedOut || state.durableState) {
      return false;
    }
    boolean isWrong =
        (!entry.hasFollowed && entry.outcome.timerCalls() > decided.outcome().timerCalls())
            || (countsAsApplied(entry, decided)
                && decided(leftOut.firstMissing(entry.index() - 1)) != null);
    failed = isWrong ? null : entry;
    return isWrong;
  }

  /** Continues once the cluster has decided the outcome, or if a further attempt is due. */
  void goOnIfDecided(long handedOut) {
    Failed entry = failed;
    if (entry == null) {
      return;
    }
    Decided decided = decided(entry.index());
    if (decided == null) {
      tryAgainIfUndecided(entry);
    } else if (entry.index() > handedOut) {
      failed = null; // The state machine still has to receive the command, or a no-op instead.
    } else if (countsAsApplied(entry, decided)) {
      if (entry.next != null) {
        overruledAt =
            decided.outcome().failed() ? overruledAt : Math.max(overruledAt, decided.at());
        goOn(new Effect.TryAgain(entry.index(), Attempt.LAST, decided.outcome()));
      }
    } else if (leftOut.add(decided)) {
      goOn(
          entry.outcome.timer() == null
              ? new Effect.CommandFailed(entry.index())
              : new Effect.TryAgain(entry.index(), Attempt.LAST, decided.outcome()));
    }
  }

  private static boolean countsAsApplied(Failed entry, Decided decided) {
    return !decided.outcome().failed() || entry.hasFollowed;
  }

  /**
   * Gives an entry a further attempt if it may have been acknowledged. The leader of its term may
   * have counted the failure, so that waits until such a decision can no longer be committed.
   */
  private void tryAgainIfUndecided(Failed entry) {
    Decided pending = state.log.outcomes().of(entry.index());
    if (!entry.isDoubtful() || (pending != null && pending.outcome().failed())) {
      return;
    }
    long settledTerm = Math.max(state.settledTerm, state.log.termAt(state.commitIndex));
    if (entry.appliedBefore) {
      tryAgain(entry, Attempt.LAST);
    } else if (settledTerm > state.log.termAt(entry.index()) || entry.index() <= overruledAt) {
      tryAgain(entry, Attempt.LENIENT);
    }
  }

  /** Takes the vote back, and lets the state machine try an entry that has no outcome again. */
  void tryAgain(Failed entry, Attempt attempt) {
    goOn(new Effect.TryAgain(entry.index(), attempt, null));
  }

  private void goOn(Effect effect) {
    state.outbox.add(effect);
    failed = null;
    state.applyStall.onWork(state.now);
  }

  /**
   * Returns the reason why this server must stop, or null. It must stop if it cannot apply a
   * command that other servers have applied.
   */
  @Nullable
  StopReason cannotGoOn() {
    Decided decided = failed == null ? null : decided(failed.index());
    return failed == null
            || decided == null
            // The outcome must be on disk before the server stops. After a restart, the server
            // tries the command again only if its log contains the outcome.
            || decided.at() > state.persistence.durableIndex()
            || !countsAsApplied(failed, decided)
        ? null
        : stopAfter(failed);
  }

  /** Blames the release only if a restart has not helped. A database may fail only once. */
  private StopReason stopAfter(Failed command) {
    String what = "the state machine failed at index " + command.index() + " (" + command.reason()
        + "), but that command was applied before: ";
    return command.appliedBefore || command.index() == failedBefore
        ? new StopReason(what + "start this server with a release that can apply it", Remedy.REPAIR)
        : new StopReason(what + "restart this server, so that it tries the command again");
  }

  /**
   * Replaces commands that count as failed by no-ops, which contain the reason, and adds the
   * commands to {@code replaced}, and the outcomes of failed timers to {@code failedTimers}. The
   * result ends early at a command whose outcome is in the log, but not committed yet.
   */
  List<LogEntry> followOutcomes(
      List<LogEntry> entries,
      Map<Long, LogEntry> replaced,
      Map<Long, CommandOutcome> failedTimers) {
    List<LogEntry> followed = new ArrayList<>(entries.size());
    for (LogEntry entry : entries) {
      Decided decided = state.log.outcomes().of(entry.index());
      if (decided != null && decided.outcome().failed()) {
        if (decided.at() > state.commitIndex) {
          // If the state machine applied the command now and it then counted as failed, this server
          // would need a snapshot.
          return followed;
        }
        if (!leftOut.add(decided)) {
          return followed;
        }
        if (decided.outcome().timer() != null) {
          failedTimers.put(entry.index(), decided.outcome());
        }
      }
      if (decided != null && decided.outcome().failsCommand()) {
        Bytes reason = Bytes.utf8(decided.outcome().reason());
        followed.add(
            new LogEntry(entry.index(), entry.term(), entry.time(), EntryKind.NO_OP, reason));
        replaced.put(entry.index(), entry);
      } else {
        followed.add(entry);
      }
    }
    return followed;
  }
}
