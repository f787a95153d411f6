// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.api.Effect;
import io.quorate.core.api.StopReason;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.core.log.FailedCommandOutcomes.Decided;
import io.quorate.core.log.Fetch;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Passes committed entries to the state machine, each one once and in order (dissertation §3.6.3).
 * It limits the bytes that the state machine has not applied yet.
 *
 * <p>If the state machine fails on a command, it receives no more entries until the cluster has
 * decided the outcome of that command.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class Applying {
  /**
   * A command on which the state machine failed.
   *
   * @param appliedBefore whether this server had applied the command before it was started again,
   *     perhaps with another release
   */
  record Failed(long index, String reason, long since, boolean appliedBefore) {}

  /**
   * Largest number of entries in one read from the disk. The limit in bytes would allow millions of
   * tiny ones.
   */
  private static final int MAX_LOADED = 1 << 16;

  private static final int LEAST_WEIGHT = new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY).weight();

  private final NodeState state;
  private final OlderEntries olderEntries;
  private final Fetch fetch;
  private long handedOut;
  private long bytesHandedOut;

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

  private final FailedCommandsLeftOut leftOut;

  /** Snapshot to restore as soon as the log that begins after it is on disk, or null. */
  private @Nullable SnapshotMetadata toRestore;

  /** The state machine is restoring a snapshot. */
  private boolean restoring;

  Applying(NodeState state, OlderEntries olderEntries) {
    this.state = state;
    this.olderEntries = olderEntries;
    this.fetch = olderEntries.forApplying;
    this.leftOut = new FailedCommandsLeftOut(state);
    this.handedOut = state.lastApplied;
    this.failedBefore = state.persistence.failedIndex();
    this.appliedBefore = state.persistence.appliedIndex();
  }

  void onApplied(long index) {
    if (index > handedOut) {
      throw new ProtocolViolation(
          "index " + index + " was applied, but the state machine has not received it");
    }
    if (index > state.lastApplied) {
      state.lastApplied = index;
      state.health.onProgress(state.now, index == handedOut);
    }
    if (state.lastApplied == handedOut) {
      bytesHandedOut = 0;
      // This also runs in flush(). A leader without followers may have no other reason to wake up,
      // so it must decide in the same flush.
      stopBeforeEarlierFailure();
    }
  }

  /**
   * Notes that the state machine has failed on this command. It has applied everything before it.
   */
  void onFailed(long index, String reason) {
    if (isRestoring()) {
      return; // The snapshot already contains the outcome of the command.
    }
    if (index <= state.lastApplied || index > handedOut) {
      throw new ProtocolViolation(
          "index " + index + " failed, but the state machine was not applying it");
    }
    onApplied(index - 1);
    boolean wasApplied = index <= appliedBefore;
    failed = new Failed(index, reason, state.now, wasApplied);
    if (!wasApplied) {
      state.persistence.onFailed(index);
    }
    // The state machine does not hang: it waits for the decision of the cluster.
    state.health.onProgress(state.now, true);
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
    return failed != null ? failed.since : state.health.wrongSince();
  }

  /**
   * Returns the same command once the failure is on disk, so that a restart cannot undo it; or
   * null. If this server had applied the command before, the command does not count as failed, and
   * the disk need not know.
   */
  @Nullable
  Failed durablyFailed() {
    return failed != null
            && (failed.appliedBefore || state.persistence.isFailureDurable(failed.index))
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
    return state.options.witness() || state.health.needsSnapshot()
        ? state.lastApplied
        : soundIndex();
  }

  /** Replaces the state by this snapshot, because the log now begins after it. */
  void restore(SnapshotMetadata snapshot) {
    toRestore = snapshot;
    fetch.reset();
    failed = null;
    leftOut.replaceBy(snapshot);
  }

  /** Returns whether the state machine has received all committed entries. */
  boolean hasHandedOutAll() {
    return handedOut == state.commitIndex;
  }

  /** See {@link RaftCore#expectsCommit}. */
  boolean expectsCommit() {
    return state.role instanceof Follower
        && state.log.lastIndex() > state.commitIndex
        && hasHandedOutAll()
        && !state.durableState
        && state.log.outcomes().isEmpty();
  }

  FailedCommandsLeftOut leftOut() {
    return leftOut;
  }

  /**
   * Returns whether the state is wrong and a snapshot up to this entry repairs it. The snapshot
   * must include everything that the state machine has received.
   */
  boolean isRepairedBy(EntryId last) {
    return state.health.needsSnapshot() && last.index() > handedOut;
  }

  /** Returns whether a snapshot is about to replace the state, or is replacing it. */
  boolean isRestoring() {
    return toRestore != null || restoring;
  }

  /** Returns whether the log that begins after a snapshot is not on disk yet. */
  boolean isInstalling() {
    return toRestore != null && !isInstalled(toRestore);
  }

  private boolean isInstalled(SnapshotMetadata snapshot) {
    return state.persistence.durableIndex() >= snapshot.lastIncluded().index();
  }

  /** Notes that the state machine has restored the snapshot of this index. */
  void onRestored(long index) {
    restoring = false;
    state.lastApplied = Math.max(state.lastApplied, index);
    state.health.onRestored(state.now);
  }

  /** Notes that a witness has a newer snapshot, which takes the place of its state. */
  void onKept(SnapshotMetadata snapshot) {
    handedOut = Math.max(handedOut, snapshot.lastIncluded().index());
    state.lastApplied = Math.max(state.lastApplied, snapshot.lastIncluded().index());
  }

  /**
   * Returns the number of bytes that the state machine may still receive before it reports
   * progress.
   */
  long room() {
    return Math.min(state.options.maxApplyBytes(), state.log.applyLimit()) - bytesHandedOut;
  }

  void flush() {
    leftOut.flush();
    // The new log must be on disk first. A state machine with a durable state could otherwise be
    // ahead of the log after a crash.
    if (toRestore != null && !restoring && isInstalled(toRestore) && leftOut.isDurable()) {
      restoring = true;
      handedOut = toRestore.lastIncluded().index();
      bytesHandedOut = 0;
      state.outbox.add(new Effect.Restore(toRestore));
      toRestore = null;
    }
    if (state.options.witness()) {
      return; // There is no state machine that could apply entries.
    }
    goOnAfterFailure();
    stopBeforeEarlierFailure();
    long contained = leftOut.firstMissing(handedOut);
    if (contained > 0) {
      // The state machine may still fail on the command. Otherwise its later results are wrong.
      awaitSnapshotIfApplied(contained);
      return;
    }
    while (canHandOut() && handedOut < ready() && room() > 0) {
      List<LogEntry> entries = nextEntries();
      if (entries == null) {
        load();
        return;
      }
      List<LogEntry> all = entries;
      if (all.size() > ready() - handedOut) {
        entries = all.subList(0, (int) (ready() - handedOut));
      }
      NavigableMap<Long, LogEntry> replaced = Collections.emptyNavigableMap();
      if (!state.log.outcomes().isEmpty()) {
        replaced = new TreeMap<>();
        entries = followOutcomes(entries, replaced);
      }
      if (entries.size() < all.size()) {
        // Without this step, the same entries would be loaded again and again.
        fetch.putBack(all.subList(entries.size(), all.size()));
      }
      if (entries.isEmpty()) {
        return;
      }
      long weight = LogEntry.weight(entries);
      bytesHandedOut += weight;
      handedOut += entries.size();
      state.health.onWork(state.now);
      state.outbox.add(new Effect.Apply(entries, weight, replaced));
    }
  }

  /**
   * Asks for a snapshot if the state contains this failed command. The snapshot must include
   * everything that the state machine has received. So the state machine finishes its work first,
   * and the leader learns how far it has come.
   */
  private void awaitSnapshotIfApplied(long command) {
    if (canHandOut() && state.lastApplied == handedOut && decided(command) != null) {
      state.health.onContradiction(command, state.now);
      state.outbox.add(new Effect.SnapshotAwaited());
    }
  }

  private void load() {
    if (!fetch.isUnderWay()) {
      // The storage counts only payloads, so tiny entries would weigh many times the room.
      long count = Math.min(MAX_LOADED, Math.max(1, room() / LEAST_WEIGHT));
      long last = Math.min(state.commitIndex, handedOut + count);
      olderEntries.load(fetch, handedOut + 1, last, room());
    }
  }

  private boolean canHandOut() {
    return !isRestoring() && failed == null && !state.health.needsSnapshot();
  }

  private void stopBeforeEarlierFailure() {
    if (isNextFailedBefore()) {
      failed = new Failed(failedBefore, "it failed before this server started", state.now, false);
    }
  }

  private boolean isNextFailedBefore() {
    return canHandOut()
        && !state.options.witness()
        && failedBefore == handedOut + 1
        && state.lastApplied == handedOut
        && failedBefore <= state.commitIndex
        && decided(failedBefore) == null;
  }

  /** Returns the committed outcome of a command, or null. */
  private @Nullable Decided decided(long command) {
    Decided decided = state.log.outcomes().of(command);
    return decided == null || decided.at() > state.commitIndex ? null : decided;
  }

  /** Continues once the cluster has decided the outcome of the failed command. */
  private void goOnAfterFailure() {
    Decided decided = failed == null ? null : decided(failed.index);
    if (failed == null || decided == null) {
      return;
    }
    if (failed.index > handedOut) {
      failed = null; // The state machine still has to receive the command, or a no-op instead.
    } else if (decided.outcome().failed() && leftOut.add(decided)) {
      state.outbox.add(new Effect.CommandFailed(failed.index));
      failed = null;
      state.health.onWork(state.now);
    }
  }

  /**
   * Returns the reason why this server must stop, or null. It must stop if it cannot apply a
   * command that other servers have applied.
   */
  @Nullable
  StopReason cannotGoOn() {
    Decided decided = failed == null ? null : decided(failed.index);
    return failed == null
            || decided == null
            // The outcome must be on disk before the server stops. After a restart, the server
            // tries the command again only if its log contains the outcome.
            || decided.at() > state.persistence.durableIndex()
            || decided.outcome().failed()
        ? null
        : stopAfter(failed);
  }

  /** Blames the release only if a restart has not helped. A database may fail only once. */
  private StopReason stopAfter(Failed command) {
    String what = "the state machine failed at index " + command.index + " (" + command.reason
        + "), but that command was applied before: ";
    return command.appliedBefore || command.index == failedBefore
        ? new StopReason(what + "start this server with a release that can apply it", Remedy.REPAIR)
        : new StopReason(what + "restart this server, so that it tries the command again");
  }

  /**
   * Replaces commands that count as failed by no-ops, which contain the reason, and adds the
   * commands to {@code replaced}. The result ends early at a command whose outcome is in the log,
   * but not committed yet.
   */
  private List<LogEntry> followOutcomes(List<LogEntry> entries, Map<Long, LogEntry> replaced) {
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

  /** Returns the index of the last entry that the state machine may receive. */
  private long ready() {
    long ready = state.durableState
        ? Math.min(state.commitIndex, state.persistence.durableIndex())
        : state.commitIndex;
    boolean mustWait = failedBefore > handedOut && decided(failedBefore) == null;
    return mustWait ? Math.min(ready, failedBefore - 1) : ready;
  }

  /**
   * Returns the next entries. The list is empty if there is no room for another entry. Returns null
   * if the entries must be loaded from the disk.
   */
  private @Nullable List<LogEntry> nextEntries() {
    if (fetch.beginsAt(handedOut + 1)) {
      return fetch.take();
    }
    fetch.dropEntries();
    List<LogEntry> entries = state.log.slice(handedOut + 1, ready(), Integer.MAX_VALUE, room());
    // A slice contains at least one entry, which may be larger than the remaining room.
    boolean fits = entries == null || bytesHandedOut == 0 || entries.get(0).weight() <= room();
    return fits ? entries : List.of();
  }
}
