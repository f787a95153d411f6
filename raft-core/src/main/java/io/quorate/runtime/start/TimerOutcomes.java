// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the outcomes of failed timers at the start of a node. Preview 10 stores them, but leaves
 * them out of the list of control entries, and so does a storage that was written for it. A replay
 * must know each outcome before it reaches the timer.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class TimerOutcomes {
  private static final int MAX_READ_BYTES = 1 << 20;

  private TimerOutcomes() {}

  /**
   * Returns the log with all control entries that a state in memory will replay. An outcome can
   * rule out a snapshot, and the replay then begins earlier.
   */
  static RecoveredLog addTo(
      RecoveredLog log, GroupId group, LogStorage storage, @Nullable SnapshotStore snapshots)
      throws IOException {
    TreeMap<Long, LogEntry> control = new TreeMap<>();
    log.controlEntries().forEach(entry -> control.put(entry.index(), entry));
    long through = log.lastIndex();
    for (long after = start(log, group, snapshots);
        after < through;
        after = start(log, group, snapshots)) {
      for (long next = after + 1; next <= through; ) {
        for (LogEntry entry : storage.entries(group, next, through, MAX_READ_BYTES)) {
          if (entry.isControl()) {
            control.putIfAbsent(entry.index(), entry);
          }
          next = entry.index() + 1;
        }
      }
      through = after;
      log = new RecoveredLog(
          log.hardState(),
          log.base(),
          log.lastIndex(),
          log.termStarts(),
          List.copyOf(control.values()));
    }
    return log;
  }

  /** Returns the index after which the replay begins. */
  private static long start(RecoveredLog log, GroupId group, @Nullable SnapshotStore snapshots)
      throws IOException {
    SnapshotMetadata snapshot = snapshots == null
        ? null
        : StartSnapshot.choose(snapshots, group, log, /* lastApplied= */ 0).metadata();
    return (snapshot == null ? log.base() : snapshot).lastIncluded().index();
  }
}
