// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Raises the version of the commands to that of the state machine under test. These events are not
 * in the plan, because a plan does not depend on the workload.
 */
public final class VersionScripts {
  /** A request can fail because of the faults of the plan. */
  private static final int ATTEMPTS = 4;

  private final PlanDraft draft;

  private VersionScripts(PlanDraft draft) {
    this.draft = draft;
  }

  /** Returns the events that raise the version from 1 to this one, through a random one between. */
  public static List<Plan.Event> draw(Settings settings, int version) {
    if (version == 1) {
      return List.of();
    }
    PlanDraft draft = new PlanDraft(new SplittableRandom(~settings.seed()).split(), settings);
    VersionScripts scripts = new VersionScripts(draft);
    long time = 4 * draft.timeout() + draft.anyTime() / 4;
    if (version > 2) {
      scripts.raise(time, draft.chance(0.5) ? version - 1 : draft.random().nextInt(2, version));
      time += 3 * draft.timeout();
    }
    scripts.raise(time, version);
    scripts.snapshotAndRestart(time + ATTEMPTS * draft.timeout());
    return draft.plan().events();
  }

  private void raise(long time, int version) {
    snapshotAndRestart(time - draft.timeout() / 2);
    for (int i = 0; i < ATTEMPTS; i++) {
      draft.at(time + i * draft.timeout(), new Action.RaiseVersion(version));
    }
    draft.burst(time - 2 * draft.timeout(), 12, 4 * draft.timeout(), Action.LEADER);
  }

  /** Lets a server take a snapshot, and restore it when the version may have risen. */
  private void snapshotAndRestart(long time) {
    NodeId server = draft.anyServer();
    draft.at(time, new Action.Snapshot(server));
    draft.at(time + draft.timeout(), new Action.Crash(server, 1));
    draft.at(time + draft.timeout() + 1, new Action.Restart(server));
  }
}
