// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.data.History;
import io.quorate.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What a rehearsal has found so far. */
final class Results {
  private final List<RehearsalProblem> problems = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private long lastIndex;
  private long commands;
  private long checkpoints;

  /** Adds a problem, unless another one of its kind has the same entry and so the same cause. */
  void add(RehearsalProblem problem) {
    if (problems.stream()
        .noneMatch(
            known -> known.index() == problem.index() && known.kind().equals(problem.kind()))) {
      problems.add(problem);
    }
  }

  List<RehearsalProblem> problems() {
    return problems;
  }

  /** Returns the last index whose outcomes were compared. */
  long lastIndex() {
    return lastIndex;
  }

  long commands() {
    return commands;
  }

  void note(String sentence) {
    notes.add(Printable.line(sentence));
  }

  void onCompared(long index, long count) {
    lastIndex = index;
    commands = count;
  }

  void onCheckpoint() {
    checkpoints++;
  }

  RehearsalReport report(History history) {
    problems.sort(Comparator.comparingLong(RehearsalProblem::index));
    if (problems.stream()
        .anyMatch(one -> one.index() > history.appliedIndex() && one.index() <= lastIndex)) {
      note("The entries after index " + history.appliedIndex()
          + " may not be committed, but they are real commands.");
    }
    long last = Math.max(lastIndex, history.start().index());
    return new RehearsalReport(history, last, commands, checkpoints, problems, List.copyOf(notes));
  }
}
