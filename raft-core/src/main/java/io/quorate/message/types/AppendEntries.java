// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * Entries of the leader's log for a follower (paper, figure 2). A heartbeat contains no entries.
 *
 * @param session number of the replication session. The leader begins a new session if a follower
 *     is removed and added again, so that it can recognise answers to earlier messages.
 * @param previous entry before the first one in {@code entries}
 * @param entries consecutive entries after {@code previous}
 * @param leaderCommit index up to which this follower may regard the log as committed: the commit
 *     index of the leader, or a lower one. It may exceed {@link #lastIndex}, beyond which the
 *     follower commits nothing.
 * @param round number of the newest round in which the leader confirms that it still leads (§6.4),
 *     0 before the first one
 * @param silence whether the leader wants the group to become quiescent, so that it sends no more
 *     heartbeats until something happens. If the follower has everything that the leader has, it
 *     stops its election timer and says so.
 */
public record AppendEntries(
    LogId log,
    NodeId from,
    NodeId to,
    long term,
    long session,
    EntryId previous,
    List<LogEntry> entries,
    long leaderCommit,
    long round,
    boolean silence)
    implements CoreMessage {

  public AppendEntries {
    entries = List.copyOf(entries);
    requireConsecutive(previous, entries, term);
  }

  /** Checks that these entries can follow each other in a message of this term. */
  static void requireConsecutive(EntryId previous, List<LogEntry> entries, long term) {
    long index = previous.index();
    long entryTerm = previous.term();
    for (LogEntry entry : entries) {
      index++;
      if (entry.index() != index || entry.term() < entryTerm || entry.term() > term) {
        throw new IllegalArgumentException(
            "entry " + entry + " cannot be at index " + index + " in a message of term " + term);
      }
      entryTerm = entry.term();
    }
  }

  /** Creates a message of a leader that does not ask for quiescence. */
  public AppendEntries(
      LogId log,
      NodeId from,
      NodeId to,
      long term,
      long session,
      EntryId previous,
      List<LogEntry> entries,
      long leaderCommit,
      long round) {
    this(log, from, to, term, session, previous, entries, leaderCommit, round, false);
  }

  /** Returns the index up to which a follower has verified its log when it accepts this message. */
  public long lastIndex() {
    return previous.index() + entries.size();
  }

  @Override
  public long weight() {
    return LogEntry.weight(entries);
  }

  @Override
  public String toString() {
    return from + "→" + to + " AppendEntries t" + term + " prev " + previous + " +" + entries.size()
        + " commit " + leaderCommit + (round == 0 ? "" : " round " + round)
        + (silence ? " silence" : "");
  }
}
