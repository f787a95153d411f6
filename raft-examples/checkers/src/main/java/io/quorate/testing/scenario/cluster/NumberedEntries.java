// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * Entries whose command is their own index as text. Initial logs and injected messages contain
 * them.
 */
public final class NumberedEntries {
  private NumberedEntries() {}

  /** Returns the entry at an index. */
  public static LogEntry entry(long index, long term) {
    return new LogEntry(index, term, EntryKind.COMMAND, Bytes.utf8(Long.toString(index)));
  }

  /** Returns one entry for each of the terms, starting after the given index. */
  public static List<LogEntry> entriesAfter(long index, List<Long> terms) {
    List<LogEntry> entries = new ArrayList<>();
    for (long term : terms) {
      entries.add(entry(index + entries.size() + 1, term));
    }
    return entries;
  }

  /** Returns a snapshot that contains the commands from 1 to its last index. */
  public static Snapshot snapshot(SnapshotMetadata metadata) {
    List<String> texts = new ArrayList<>();
    for (long i = 1; i <= metadata.lastIncluded().index(); i++) {
      texts.add(Long.toString(i));
    }
    return new Snapshot(metadata, MachineState.withoutSessions(texts));
  }
}
