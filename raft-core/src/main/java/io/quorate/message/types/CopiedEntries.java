// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * Committed entries for a learner that copies them from a member other than the leader.
 *
 * @param previous last entry that the learner had, as it said in {@link CopyEntries}
 * @param entries consecutive entries after {@code previous}, all of them committed; empty if there
 *     are none yet
 */
public record CopiedEntries(
    LogId log, NodeId from, NodeId to, long term, EntryId previous, List<LogEntry> entries)
    implements CoreMessage {

  public CopiedEntries {
    entries = List.copyOf(entries);
    AppendEntries.requireConsecutive(previous, entries, term);
  }

  @Override
  public long weight() {
    return LogEntry.weight(entries);
  }

  @Override
  public String toString() {
    return from + "→" + to + " CopiedEntries t" + term + " prev " + previous + " +"
        + entries.size();
  }
}
