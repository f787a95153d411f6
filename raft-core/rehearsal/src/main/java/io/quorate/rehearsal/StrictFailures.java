// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Outcome;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.RunningRelease;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Notes the entries that a strict check of the new release would fail. They are no problem of the
 * release, because its replay runs them without the checks, but the application will go on sending
 * such commands.
 */
final class StrictFailures {
  private static final int MAX_EXAMPLES = 50;

  /** One frequent failure must not hide the others. */
  private static final int MAX_EXAMPLES_OF_ONE_FAILURE = 5;

  private final RunningRelease release;
  private final Results results;
  private final Map<Long, Integer> examplesByFailure = new HashMap<>();
  private int examples;
  private long count;

  StrictFailures(RunningRelease release, Results results) {
    this.release = release;
    this.results = results;
  }

  /** Takes the outcome of the entry at this position of the release's last batch. */
  void check(LoggedCommand entry, int position, Outcome outcome) throws IOException {
    if (outcome.strictFailure() == 0) {
      return;
    }
    count++;
    if (examples < MAX_EXAMPLES
        && examplesByFailure.merge(outcome.strictFailure(), 1, Integer::sum)
            <= MAX_EXAMPLES_OF_ONE_FAILURE) {
      examples++;
      RunningRelease.Description description = release.describe(Slot.MAIN, position);
      results.note("Entry " + entry.index()
          + (description.command().isEmpty() ? "" : ", " + description.command()) + ": "
          + description.outcome());
    }
  }

  void noteCount() {
    if (count > 0) {
      results.note("The strict checks would fail " + count + " of these entries if they were new."
          + " Correct that code before you upgrade.");
    }
  }
}
