// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.SnapshotComparison.Likeness;
import io.quorate.rehearsal.driver.LoggedCommand;
import java.io.IOException;
import java.util.List;

/**
 * Tells whether a difference comes from the command of its entry, or from the timers that the time
 * of the entry has fired before it.
 */
final class TimerDivergenceCheck {
  /** A comparison of the two states at the present place. */
  interface Comparison {
    Likeness now() throws IOException;
  }

  private TimerDivergenceCheck() {}

  /**
   * Returns the difference with what is known about its timers. It may rewind and replay both
   * releases.
   */
  static RehearsalProblem explain(
      ReleasePair releasePair, RehearsalProblem difference, Comparison states) throws IOException {
    long index = difference.index();
    boolean isOfEntry =
        List.of(RehearsalProblem.STATE, RehearsalProblem.RESULT).contains(difference.kind());
    if (!isOfEntry
        || !releasePair.hasRunTimers()
        || index <= releasePair.history.start().index()) {
      return difference;
    }
    releasePair.rewind();
    releasePair.advance(index - 1);
    if (states.now() == Likeness.DIFFERENT) {
      return difference;
    }
    List<LoggedCommand> times = releasePair.read(index).stream()
        .map(entry -> entry.reachesApply()
            ? LoggedCommand.timeOnly(entry.place(), entry.time()).withTimerCalls(entry.timerCalls())
            : entry)
        .toList();
    if (times.isEmpty()) {
      return difference;
    }
    ReleasePair.Played played = releasePair.play(times, new boolean[1]);
    boolean inOld = played.old().get(0).hasRunTimer();
    boolean inNew = played.next().get(0).hasRunTimer();
    if (!inOld && !inNew) {
      return difference;
    }
    String fact = "onTime() ran before this entry"
        + (inOld == inNew ? "" : " only in " + (inOld ? releasePair.old : releasePair.next));
    Likeness likeness =
        played.old().get(0).agreesWith(played.next().get(0)) ? states.now() : Likeness.DIFFERENT;
    return switch (likeness) {
      case SAME -> difference.and(fact + ", but the states were still equal then.");
      case UNKNOWN -> difference.and(fact + ", and may be the cause.");
      case DIFFERENT ->
        difference
            .withoutCommand()
            .and(
                difference.kind().equals(RehearsalProblem.RESULT)
                    ? new SnapshotComparison(releasePair, releasePair::place).firstDifference()
                    : null)
            .after(
                "a timer is the cause: " + fact + ", and the releases differed already then. So ");
    };
  }
}
