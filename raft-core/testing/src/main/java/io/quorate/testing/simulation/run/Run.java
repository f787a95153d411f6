// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import io.quorate.model.GroupId;
import io.quorate.testing.simulation.oracle.FirstViolation;
import io.quorate.testing.simulation.oracle.Oracle;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.time.StaleLeaderDelays;
import io.quorate.testing.simulation.time.VirtualTime;

/** Everything that the parts of a simulated world share during a run, as one group sees it. */
public record Run(
    GroupId group,
    Settings settings,
    VirtualTime time,
    Oracle oracle,
    FirstViolation violations,
    Tally tally,
    Trace trace,
    StaleLeaderDelays delays,
    Database database,
    RunningServices services) {
  /** Creates a run for its first group. */
  public Run(Settings settings, VirtualTime time, Tally tally, Trace trace) {
    this(
        GroupId.FIRST,
        settings,
        time,
        new Oracle(settings),
        new FirstViolation(),
        tally,
        trace,
        new StaleLeaderDelays(time),
        new Database(time, settings.has(RunFeature.DATABASE_OUTAGES)),
        new RunningServices());
  }

  /** Returns the same run for another group, which has an oracle of its own. */
  public Run of(GroupId other) {
    return new Run(
        other,
        settings,
        time,
        new Oracle(settings),
        violations.in(other),
        tally,
        trace,
        delays,
        new Database(time, false),
        new RunningServices());
  }
}
