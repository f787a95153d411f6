// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.core.log.FailedCommandOutcomes.Decided;
import io.quorate.model.RecoveredLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The left-out commands as the hard state lists them. Nearly every write contains the hard state,
 * so a long list is abbreviated. It then begins with a <i>mark</i>: a command that stands twice.
 * The mark stands for every failed command whose outcome is not later in the log than its own.
 *
 * <p>The mark never passes the outcome of a command that the state may contain.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class FailedCommandList {
  private final FailedCommandOutcomes outcomes;

  /** The left-out commands that the mark does not stand for. */
  private final TreeSet<Long> unmarked;

  /** Command of the mark, or 0. */
  private long mark;

  /** Index up to which the state lacks the failed command of every outcome. */
  private long checked;

  public FailedCommandList(FailedCommandOutcomes outcomes, Collection<Long> commands) {
    this.outcomes = outcomes;
    this.unmarked = new TreeSet<>(commands);
  }

  /** Adds a command that the list does not contain yet. */
  public void add(long command) {
    unmarked.add(command);
  }

  /**
   * Moves the mark over the committed outcomes of left-out commands, and returns whether it has
   * moved. It also passes applied outcomes, because a state that contains the failed command never
   * gets the entry with the outcome.
   */
  public boolean advance(long commitIndex, long lastApplied) {
    long before = mark;
    for (Decided next = outcomes.failedAfter(checked);
        next != null && next.at() <= commitIndex;
        next = outcomes.failedAfter(checked)) {
      if (unmarked.remove(next.outcome().index())) {
        mark = next.outcome().index();
      } else if (next.at() > lastApplied) {
        break;
      }
      checked = next.at();
    }
    return mark != before;
  }

  /** Returns the list for the hard state. */
  public List<Long> stored() {
    List<Long> stored = new ArrayList<>(mark == 0 ? List.of() : List.of(mark, mark));
    stored.addAll(unmarked);
    return stored;
  }

  /** Returns whether a stored list begins with a mark. */
  public static boolean isAbbreviated(List<Long> stored) {
    return stored.size() > 1 && stored.get(0).equals(stored.get(1));
  }

  /** Returns whether a stored list stands for the failed command with this outcome. */
  public static boolean contains(
      List<Long> stored, Decided failed, FailedCommandOutcomes outcomes) {
    return failed.at() <= markedUpTo(stored, outcomes)
        || stored.contains(failed.outcome().index());
  }

  /** Returns all commands that the hard state of this log leaves out, in order. */
  public static List<Long> whole(RecoveredLog log) {
    if (!isAbbreviated(log.hardState().leftOut())) {
      return log.hardState().leftOut();
    }
    FailedCommandOutcomes outcomes = new FailedCommandOutcomes();
    log.controlEntries().forEach(outcomes::append);
    return whole(log.hardState().leftOut(), outcomes);
  }

  public static List<Long> whole(List<Long> stored, FailedCommandOutcomes outcomes) {
    Set<Long> all = new TreeSet<>(stored);
    all.addAll(outcomes.failedUpTo(markedUpTo(stored, outcomes)));
    return List.copyOf(all);
  }

  /** Returns the index of the mark's outcome, or 0 if there is no mark or the log begins later. */
  private static long markedUpTo(List<Long> stored, FailedCommandOutcomes outcomes) {
    Decided marked = isAbbreviated(stored) ? outcomes.of(stored.get(0)) : null;
    return marked == null ? 0 : marked.at();
  }
}
