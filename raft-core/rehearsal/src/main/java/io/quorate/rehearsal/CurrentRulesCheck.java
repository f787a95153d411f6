// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.model.Bytes;
import io.quorate.rehearsal.data.CommandStream;
import io.quorate.rehearsal.data.History;
import io.quorate.rehearsal.data.StateFile;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Outcome;
import io.quorate.rehearsal.driver.Place;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.RunningRelease;
import io.quorate.session.LogRules;
import java.io.IOException;
import java.util.List;

/**
 * Replays a log of preview 9's rules in the new release as if its upgrade had been finished, and
 * notes the commands that would end differently. They are no problem of the release, because the
 * old entries keep their rules, but the application will go on sending such commands.
 */
final class CurrentRulesCheck {
  private static final int MAX_EXAMPLES = 5;
  private static final int MAX_BATCH = 4096;
  private static final Bytes SECRET = Bytes.wrap(new byte[LogRules.SECRET_BYTES]);

  private final History history;
  private final RunningRelease release;
  private final Results results;
  private long failed;
  private long takenBack;

  CurrentRulesCheck(ReleasePair releasePair, Results results) {
    this.history = releasePair.history;
    this.release = releasePair.next;
    this.results = results;
  }

  /** Replays the log up to this index, where it must still have the old rules. */
  void run(long end) throws IOException {
    StateFile first = history.firstState();
    String failure = null;
    if (first == null) {
      release.open(Slot.SCRATCH);
    } else {
      Place place = first.place().withSecret(SECRET);
      failure = release.restore(Slot.SCRATCH, new StateFile(first.path(), first.offset(), place));
    }
    if (failure != null) {
      results.note("The new rules cannot restore the stored snapshot: " + failure + ".");
      return;
    }
    CommandStream stream = history.commands();
    while (stream.place().index() < end) {
      apply(stream.read(Math.min(end, stream.place().index() + MAX_BATCH)));
    }
    release.discard(Slot.SCRATCH);
    results.note("The upgrade from preview 9 is not finished. Of the commands of this log, the new"
        + " rules would fail " + failed + ", and take back the changes of " + takenBack + ".");
  }

  private void apply(List<LoggedCommand> logged) throws IOException {
    List<LoggedCommand> batch = logged.stream()
        .map(each -> new LoggedCommand(
            each.place().withSecret(SECRET),
            each.time(),
            each.bytes(),
            each.reachesApply(),
            each.hasKey()))
        .toList();
    release.load(batch, new boolean[batch.size()]);
    List<Outcome> outcomes = release.apply(Slot.SCRATCH).all();
    for (int i = 0; i < outcomes.size(); i++) {
      boolean fails = outcomes.get(i).hasFailed() || outcomes.get(i).strictFailure() != 0;
      if (fails && ++failed <= MAX_EXAMPLES) {
        note(batch, i, "fail");
      } else if (outcomes.get(i).kind() == Outcome.Kind.TAKEN_BACK && ++takenBack <= MAX_EXAMPLES) {
        note(batch, i, "take back");
      }
    }
  }

  private void note(List<LoggedCommand> batch, int position, String verb) throws IOException {
    RunningRelease.Description description = release.describe(Slot.SCRATCH, position);
    results.note("The new rules would " + verb + " entry " + batch.get(position).index() + ", "
        + description.command() + ": " + description.outcome());
  }
}
