// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.model.LogEntry;
import java.util.List;

/** Entries that are no longer in memory, from the request for them until somebody uses them. */
public final class EntryFetch {
  /** Number of the outstanding request, or 0. */
  private long request;

  /** Index of the first entry of the last request. */
  private long from;

  private List<LogEntry> entries = List.of();

  public void begin(long number, long first) {
    request = number;
    from = first;
  }

  public boolean isUnderWay() {
    return request != 0;
  }

  public boolean isAnsweredBy(long number) {
    return request == number;
  }

  public void complete(List<LogEntry> loaded) {
    request = 0;
    entries = loaded;
  }

  /** Ends the request without entries, and returns the index of the first missing entry. */
  public long fail() {
    request = 0;
    return from;
  }

  /** Returns whether the entries are here and begin at this index. */
  public boolean beginsAt(long index) {
    return !entries.isEmpty() && entries.get(0).index() == index;
  }

  /** Returns the entries and forgets them. */
  public List<LogEntry> take() {
    List<LogEntry> taken = entries;
    entries = List.of();
    return taken;
  }

  public void dropEntries() {
    entries = List.of();
  }

  /** Keeps entries that cannot be used yet, so that nobody has to load them again. */
  public void putBack(List<LogEntry> rest) {
    entries = rest;
  }

  /** Forgets the entries and the outstanding request. */
  public void reset() {
    request = 0;
    entries = List.of();
  }
}
