// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.model.LogEntry;
import io.quorate.model.internal.CommandOutcome;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The decided outcomes of failed commands in a log, by the index of the command. If a command has
 * several outcomes, the first one counts. An entry before which a timer has failed counts as a
 * failed command, because a state that has not followed its outcome is just as wrong.
 *
 * <p>An application that refuses commands with an exception has many of them, and the leader asks
 * for each message. So no question walks through all outcomes.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class FailedCommandOutcomes {
  /** An outcome, and the index of the entry that contains it. */
  public record Decided(long at, CommandOutcome outcome) {}

  private final TreeMap<Long, Decided> byCommand = new TreeMap<>();

  /** The failed commands, by the index of the entry with the outcome. */
  private final TreeMap<Long, Long> failedByEntry = new TreeMap<>();

  /** Largest distance that a failed command has had from its outcome. */
  private long longestGap;

  public boolean isEmpty() {
    return byCommand.isEmpty();
  }

  /** Returns the outcome of the command at this index, committed or not, or null. */
  public @Nullable Decided of(long command) {
    return byCommand.get(command);
  }

  /** Returns the first outcome after this index that counts a command as failed, or null. */
  @Nullable
  Decided failedAfter(long index) {
    Map.Entry<Long, Long> next = failedByEntry.higherEntry(index);
    return next == null ? null : byCommand.get(next.getValue());
  }

  /** Returns the failed commands whose outcomes are in the entries up to this index. */
  Collection<Long> failedUpTo(long index) {
    return failedByEntry.headMap(index, true).values();
  }

  /** Returns the failed commands up to this index whose outcomes are in later entries, in order. */
  public List<Long> failedAcross(long index) {
    if (failedByEntry.higherKey(index) == null) {
      return List.of();
    }
    return failedByEntry.subMap(index, false, index + longestGap, true).values().stream()
        .filter(command -> command <= index)
        .sorted()
        .toList();
  }

  /** Returns the last entry after this index that counts a command up to it as failed, or 0. */
  public long lastFailureAcross(long index) {
    return failedAcross(index).stream()
        .map(byCommand::get)
        .mapToLong(Decided::at)
        .max()
        .orElse(0);
  }

  /**
   * Returns the commit index that a server needs to go on from its last applied entry to this
   * command. It must know the outcomes of all earlier failed commands, even of those that it has
   * passed, because a leader announces no commit between such a command and its outcome.
   */
  public long commitToReach(long command, long lastApplied) {
    return lastApplied >= command ? command : Math.max(command, lastFailureAcross(command - 1));
  }

  public void append(LogEntry entry) {
    if (CommandOutcome.isIn(entry)) {
      CommandOutcome outcome = CommandOutcome.of(entry);
      Decided first = byCommand.putIfAbsent(outcome.index(), new Decided(entry.index(), outcome));
      if (first == null && outcome.failed()) {
        failedByEntry.put(entry.index(), outcome.index());
        longestGap = Math.max(longestGap, entry.index() - outcome.index());
      }
    }
  }

  /** Forgets the outcomes in entries from this index on. */
  public void truncateFrom(long index) {
    byCommand.values().removeIf(decided -> decided.at >= index);
    failedByEntry.tailMap(index, true).clear();
  }

  /** Forgets the outcomes in entries up to this index. */
  public void compact(long index) {
    byCommand.values().removeIf(decided -> decided.at <= index);
    failedByEntry.headMap(index, true).clear();
  }
}
