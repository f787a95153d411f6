// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.SnapshotPolicy;
import io.quorate.core.api.Input;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.CoreHandle;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;

/**
 * Shortens the log of one group after a new snapshot. Some entries before the snapshot stay, for
 * followers that are a little behind. The policy limits the number and the bytes of these entries.
 */
public final class Compaction {
  private static final int MAX_RUNS = 1024;

  /** Some consecutive applied entries. */
  private record Run(long firstIndex, long lastIndex, long bytes) {}

  private final CoreHandle coreHandle;
  private final SnapshotPolicy policy;

  /**
   * The newest applied entries. The runs are small, so that the log can be cut close to the limit.
   */
  private final ArrayDeque<Run> applied = new ArrayDeque<>();

  /** Weight of all entries that have been applied since the start. */
  private long appliedBytes;

  /** Number and weight of all entries whose weight is known, also from before the start. */
  private long knownEntries;

  private long knownBytes;

  Compaction(CoreHandle coreHandle, SnapshotPolicy policy) {
    this.coreHandle = coreHandle;
    this.policy = policy;
  }

  /** Notes the entries after the last snapshot that a state on disk contains at the start. */
  public synchronized void onStart(long entries, long weight) {
    knownEntries += entries;
    knownBytes += weight;
  }

  /** Notes entries that a witness writes to its log. It applies none, but also keeps the newest. */
  public void onWritten(List<LogEntry> entries) {
    if (!entries.isEmpty()) {
      onApplied(entries.getLast().index(), entries.size(), LogEntry.weight(entries));
    }
  }

  /** Notes the weight of entries that have been applied, up to this index. */
  public synchronized void onApplied(long index, int entries, long weight) {
    appliedBytes += weight;
    knownEntries += entries;
    knownBytes += weight;
    long first = index - entries + 1;
    long bytes = weight;
    Run last = applied.peekLast();
    if (last != null && last.bytes + bytes <= policy.trailingBytes() / 16) {
      applied.removeLast();
      first = last.firstIndex;
      bytes += last.bytes;
    }
    applied.addLast(new Run(first, index, bytes));
    if (applied.size() > MAX_RUNS) {
      applied.removeFirst();
    }
  }

  /** Returns the weight of all entries that have been applied since the start. */
  synchronized long appliedBytes() {
    return appliedBytes;
  }

  /** Reports a durable snapshot that another server has sent, and compacts the log. */
  public void onSnapshot(SnapshotMetadata snapshot) {
    onCreated(snapshot, /* isLight= */ false);
    compactBefore(snapshot.lastIncluded().index());
  }

  /** Reports a durable snapshot to the core. */
  void onCreated(SnapshotMetadata snapshot, boolean isLight) {
    coreHandle.tell(new Input.SnapshotCreated(snapshot, isLight));
  }

  /** Does the same for a {@link KeptCapture}. */
  void onKept(SnapshotMetadata snapshot) {
    coreHandle.tell(new Input.SnapshotKept(snapshot));
  }

  /** Removes the entries that the reported snapshot of this index replaces. */
  public void compactBefore(long index) {
    coreHandle.tell(new Input.Compact(lastReplaced(index)));
  }

  /** Returns the last entry that a snapshot of this index replaces, or at most 0 for none. */
  public long lastReplaced(long index) {
    return Math.max(index - policy.trailingEntries(), lastBeyondTrailingBytes(index));
  }

  /**
   * Returns the index up to which entries must be removed to keep the limit of bytes, or 0 if the
   * limit is not exceeded. Entries from before the start count with the average weight.
   */
  private synchronized long lastBeyondTrailingBytes(long snapshotIndex) {
    long bytes = 0;
    long uncounted = snapshotIndex;
    Iterator<Run> newestFirst = applied.descendingIterator();
    while (newestFirst.hasNext()) {
      Run run = newestFirst.next();
      if (run.lastIndex <= snapshotIndex) {
        uncounted = run.firstIndex - 1;
        bytes += run.bytes;
        if (bytes > policy.trailingBytes()) {
          return run.lastIndex;
        }
      }
    }
    if (knownBytes == 0) {
      return 0;
    }
    double average = (double) knownBytes / knownEntries;
    return Math.max(0, uncounted - (long) ((policy.trailingBytes() - bytes) / average));
  }
}
