// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import io.quorate.model.internal.CommandOutcome;
import java.util.List;

/**
 * An entry of the replicated log.
 *
 * @param index position in the log, at least 1
 * @param term term of the leader that created the entry, at least 1
 * @param time time at which the leader created the entry, in milliseconds since 1970. It never
 *     decreases along a log. 0 if the leader knew no time.
 * @param kind kind of the payload
 * @param payload content of the entry, empty for a no-op
 */
public record LogEntry(long index, long term, long time, EntryKind kind, Bytes payload) {
  public LogEntry {
    if (index < 1 || term < 1) {
      throw new IllegalArgumentException(
          "an entry cannot have index " + index + " and term " + term + ": both start at 1");
    }
  }

  /** Creates an entry without a time. */
  public LogEntry(long index, long term, EntryKind kind, Bytes payload) {
    this(index, term, 0, kind, payload);
  }

  /** Returns the index and the term of this entry. */
  public EntryId id() {
    return new EntryId(index, term);
  }

  /**
   * Returns the number of bytes that this entry counts for in limits: its payload, and 96 more for
   * the objects in memory.
   */
  public int weight() {
    return payload.size() + 96;
  }

  /** Returns whether the core reads this entry itself. It keeps such entries in memory. */
  public boolean isControl() {
    return kind.isControl() || CommandOutcome.isIn(this);
  }

  /** Returns the {@link #weight} of several entries together. */
  public static long weight(List<LogEntry> entries) {
    long weight = 0;
    for (LogEntry entry : entries) {
      weight += entry.weight();
    }
    return weight;
  }

  @Override
  public String toString() {
    return index + "/" + term + (kind.isCommand() ? "" : " " + kind);
  }
}
