// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.session.SessionTable;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The entries between a state on disk and a later snapshot, at the start of a node. A state machine
 * sees only commands, so its index is often lower than that of a snapshot with the same state. That
 * is no reason to copy the whole state.
 */
@NullMarked
final class StoredStateGap {
  private static final int MAX_READ_BYTES = 1 << 20;

  private final GroupId group;
  private final LogStorage storage;
  private final RecoveredLog log;
  private final SnapshotMetadata snapshot;
  private final SessionTable sessions;
  private final long last;

  /** Creates the gap before a snapshot, which contains these sessions. */
  StoredStateGap(
      GroupId group,
      LogStorage storage,
      RecoveredLog log,
      SnapshotMetadata snapshot,
      SessionTable sessions) {
    this.group = group;
    this.storage = storage;
    this.log = log;
    this.snapshot = snapshot;
    this.sessions = sessions;
    this.last = snapshot.lastIncluded().index();
  }

  /**
   * Returns whether the state lacks no command of the snapshot.
   *
   * @param lastApplied index of the last command in the state
   */
  boolean isEmpty(long lastApplied) throws IOException {
    long inLog = Math.max(lastApplied, log.base().lastIncluded().index());
    if (!hasNoCommands(lastApplied, inLog) || !agreesOnFailures(lastApplied)) {
      return false;
    }
    long next = inLog + 1;
    while (next <= last) {
      for (LogEntry entry : storage.entries(group, next, last, MAX_READ_BYTES)) {
        if (entry.kind() == EntryKind.EXTENSION
            || (entry.kind().isCommand() && !sessions.skipped().contains(entry.index()))) {
          return false;
        }
        next = entry.index() + 1;
      }
    }
    return true;
  }

  /**
   * Returns whether the snapshot shows that there is no command among entries that the log has
   * lost. It knows its configuration, and the first entry of a term is never a command.
   */
  private boolean hasNoCommands(long after, long through) {
    for (long index = after + 1; index <= through; index++) {
      long before = sessions.termAt(index - 1);
      boolean beginsTerm = before != 0 && before != sessions.termAt(index);
      if (!beginsTerm && index != snapshot.configurationIndex()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the state is known to lack every command that the snapshot counts as failed. A
   * state that contains one waits before the entry with the outcome until a snapshot replaces it.
   */
  private boolean agreesOnFailures(long lastApplied) {
    Set<Long> leftOut = Set.copyOf(log.hardState().leftOut());
    return snapshot.leftOut().isEmpty()
        && !log.contradicts(snapshot)
        && log.controlEntries().stream()
            .filter(entry -> entry.kind() == EntryKind.OUTCOME)
            .filter(entry -> entry.index() > lastApplied && entry.index() <= last)
            .map(entry -> CommandOutcome.fromBytes(entry.payload()))
            .allMatch(outcome -> outcome.failed() && leftOut.contains(outcome.index()));
  }
}
