// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import io.quorate.model.internal.CommandOutcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The log of a group, as a storage finds it after a start. It contains everything that the core
 * needs to continue, except the entries themselves.
 *
 * @param hardState term, vote and other data that the server must remember
 * @param base last entry before the log, and the configuration at that entry
 * @param lastIndex index of the last entry, or of the base if the log is empty
 * @param termStarts first entry of each term, in order. They tell the term of every entry, without
 *     reading it.
 * @param controlEntries entries that the core reads itself, in order; see
 *     {@link LogEntry#isControl}
 */
public record RecoveredLog(
    HardState hardState,
    SnapshotMetadata base,
    long lastIndex,
    List<EntryId> termStarts,
    List<LogEntry> controlEntries) {
  public RecoveredLog {
    termStarts = List.copyOf(termStarts);
    controlEntries = List.copyOf(controlEntries);
    long baseIndex = base.lastIncluded().index();
    if (lastIndex < baseIndex || (lastIndex > baseIndex) == termStarts.isEmpty()) {
      throw new IllegalArgumentException("a log from " + base.lastIncluded() + " to " + lastIndex
          + " cannot have these first entries" + " of terms: " + termStarts);
    }
    if (!termStarts.isEmpty() && termStarts.get(0).index() != baseIndex + 1) {
      throw new IllegalArgumentException(
          "a log after " + base.lastIncluded() + " cannot start with " + termStarts.get(0));
    }
  }

  /**
   * Returns the newest configuration in the log, which is in effect even if it is not committed.
   */
  public ClusterConfiguration configuration() {
    for (int i = controlEntries.size() - 1; i >= 0; i--) {
      if (controlEntries.get(i).kind() == EntryKind.CONFIGURATION) {
        return ClusterConfiguration.fromBytes(controlEntries.get(i).payload());
      }
    }
    return base.configuration();
  }

  /**
   * Returns whether a snapshot contains a command that counts as failed. The log says so in an
   * entry after the snapshot.
   */
  public boolean contradicts(SnapshotMetadata snapshot) {
    long last = snapshot.lastIncluded().index();
    Set<Long> decided = new HashSet<>();
    for (LogEntry entry : controlEntries) {
      if (CommandOutcome.isIn(entry)) {
        CommandOutcome outcome = CommandOutcome.of(entry);
        boolean isFirst = decided.add(outcome.index());
        if (isFirst
            && outcome.failed()
            && outcome.index() <= last
            && entry.index() > last
            && !snapshot.leftOut().contains(outcome.index())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the empty log of a new group with this configuration. */
  public static RecoveredLog bootstrap(ClusterConfiguration configuration) {
    return new RecoveredLog(
        HardState.INITIAL, SnapshotMetadata.bootstrap(configuration), 0, List.of(), List.of());
  }
}
