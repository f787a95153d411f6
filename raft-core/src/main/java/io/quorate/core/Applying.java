// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.log.EntryFetch;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Passes committed entries to the state machine, each one once and in order (dissertation §3.6.3).
 * It limits the bytes that the state machine has not applied yet.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class Applying {
  /** Largest number of entries in one read from the disk. */
  private static final int MAX_LOADED = 1 << 16;

  private static final int LEAST_WEIGHT = new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY).weight();

  private final NodeState state;
  private final EntryFetcher entryFetcher;
  private final EntryFetch fetch;
  private final FailedCommandWait failures;
  private long handedOut;
  private long bytesHandedOut;

  /** Snapshot to restore as soon as the log that begins after it is on disk, or null. */
  private @Nullable SnapshotMetadata toRestore;

  /** The state machine is restoring a snapshot. */
  private boolean restoring;

  Applying(NodeState state, EntryFetcher entryFetcher) {
    this.state = state;
    this.entryFetcher = entryFetcher;
    this.fetch = entryFetcher.forApplying;
    this.failures = new FailedCommandWait(state);
    this.handedOut = state.lastApplied;
  }

  void onApplied(long index) {
    if (index > handedOut) {
      throw new ProtocolViolation(
          "index " + index + " was applied, but the state machine has not received it");
    }
    if (index > state.lastApplied) {
      state.lastApplied = index;
      state.applyStall.onProgress(state.now, index == handedOut);
    }
    if (state.lastApplied == handedOut) {
      bytesHandedOut = 0;
      // This also runs in flush(). A leader without followers may have no other reason to wake up,
      // so it must decide in the same flush.
      failures.stopBeforeEarlierFailure(isIdle());
    }
  }

  /** Notes that the state machine has failed on an entry. It has applied everything before it. */
  void onFailed(Input.ApplyFailed report) {
    long index = report.failure().index();
    if (isRestoring()) {
      return; // The snapshot already contains the outcome of the command.
    }
    if (index <= state.lastApplied || index > handedOut) {
      throw new ProtocolViolation(
          "index " + index + " failed, but the state machine was not applying it");
    }
    onApplied(index - 1);
    failures.onFailed(report);
  }

  FailedCommandWait failures() {
    return failures;
  }

  /** Replaces the state by this snapshot, because the log now begins after it. */
  void restore(SnapshotMetadata snapshot) {
    toRestore = snapshot;
    fetch.reset();
    failures.onSnapshot(snapshot);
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

  /**
   * Returns whether the state is wrong and a snapshot up to this entry repairs it. The snapshot
   * must include everything that the state machine has received.
   */
  boolean isRepairedBy(EntryId last) {
    return state.applyStall.needsSnapshot() && last.index() > handedOut;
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
    state.applyStall.onRestored(state.now);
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
    failures.leftOut().flush();
    // The new log must be on disk first. A state machine with a durable state could otherwise be
    // ahead of the log after a crash.
    if (toRestore != null
        && !restoring
        && isInstalled(toRestore)
        && failures.leftOut().isDurable()) {
      restoring = true;
      handedOut = toRestore.lastIncluded().index();
      bytesHandedOut = 0;
      state.outbox.add(new Effect.Restore(toRestore));
      toRestore = null;
    }
    if (state.options.witness()) {
      return; // There is no state machine that could apply entries.
    }
    if (failures.giveUpIfWrong(handedOut)) {
      onApplied(handedOut); // The snapshot must contain all that the state machine has received.
    }
    failures.goOnIfDecided(handedOut);
    failures.stopBeforeEarlierFailure(isIdle());
    if (!failures.awaitSnapshotIfContained(handedOut, isIdle())) {
      handOut();
    }
  }

  private void handOut() {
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
      NavigableMap<Long, CommandOutcome> failedTimers = Collections.emptyNavigableMap();
      if (!state.log.outcomes().isEmpty()) {
        replaced = new TreeMap<>();
        failedTimers = new TreeMap<>();
        entries = failures.followOutcomes(entries, replaced, failedTimers);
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
      state.applyStall.onWork(state.now);
      state.outbox.add(new Effect.Apply(entries, weight, replaced, failedTimers));
    }
  }

  private void load() {
    if (!fetch.isUnderWay()) {
      // The storage counts only payloads, so tiny entries would weigh many times the room.
      long count = Math.min(MAX_LOADED, Math.max(1, room() / LEAST_WEIGHT));
      long last = Math.min(state.commitIndex, handedOut + count);
      entryFetcher.load(fetch, handedOut + 1, last, room());
    }
  }

  private boolean canHandOut() {
    return !isRestoring() && !failures.isWaiting();
  }

  /** Returns whether the state machine has applied all that it received, and can take more. */
  private boolean isIdle() {
    return canHandOut() && state.lastApplied == handedOut;
  }

  /** Returns the index of the last entry that the state machine may receive. */
  private long ready() {
    long ready = state.durableState
        ? Math.min(state.commitIndex, state.persistence.durableIndex())
        : state.commitIndex;
    return Math.min(ready, failures.lastAllowed(handedOut));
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
