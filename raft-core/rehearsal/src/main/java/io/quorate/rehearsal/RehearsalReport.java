// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.data.History;
import java.util.List;
import java.util.StringJoiner;

/** The result of a {@link Rehearsal}. Its {@code toString} tells everything, for people. */
public final class RehearsalReport {
  private final long group;
  private final long startIndex;
  private final long lastIndex;
  private final long commands;
  private final long checkpoints;
  private final List<RehearsalProblem> problems;
  private final List<String> notes;

  RehearsalReport(
      History history,
      long lastIndex,
      long commands,
      long checkpoints,
      List<RehearsalProblem> problems,
      List<String> notes) {
    this.group = history.group();
    this.startIndex = history.start().index();
    this.lastIndex = lastIndex;
    this.commands = commands;
    this.checkpoints = checkpoints;
    this.problems = List.copyOf(problems);
    this.notes = List.copyOf(notes);
  }

  /** Returns whether no problem was found. The {@link #notes} say what that does not cover. */
  public boolean isSame() {
    return problems.isEmpty();
  }

  /**
   * Returns this report if no problem was found.
   *
   * @throws AssertionError with the whole report otherwise
   */
  public RehearsalReport requireSame() {
    if (!isSame()) {
      throw new AssertionError(toString());
    }
    return this;
  }

  /** Returns the problems, by index. The replay ends at the first difference of the releases. */
  public List<RehearsalProblem> problems() {
    return problems;
  }

  /** Returns sentences about what could not be compared. */
  public List<String> notes() {
    return notes;
  }

  /** Returns the id of the group. */
  public long group() {
    return group;
  }

  /** Returns the last index in the snapshot with which the replay began, or 0 if there was none. */
  public long startIndex() {
    return startIndex;
  }

  /** Returns the index of the last entry that was replayed. */
  public long lastIndex() {
    return lastIndex;
  }

  /** Returns the number of commands whose outcomes were compared. */
  public long commands() {
    return commands;
  }

  /**
   * Returns the number of states whose snapshots were tested. A state that lasts only between two
   * of them was not tested; see {@link Rehearsal#checkpointTime}.
   */
  public long checkpoints() {
    return checkpoints;
  }

  @Override
  public String toString() {
    StringJoiner text = new StringJoiner("\n");
    problems.forEach(problem -> text.add(problem.toString()));
    notes.forEach(note -> text.add("Note: " + note));
    return text.add((isSame() ? "No problem" : count(problems.size(), "problem")) + " in "
            + count(commands, "command") + " of group " + group + ", after index " + startIndex
            + " up to " + lastIndex + ", with " + count(checkpoints, "checkpoint") + ".")
        .toString();
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
