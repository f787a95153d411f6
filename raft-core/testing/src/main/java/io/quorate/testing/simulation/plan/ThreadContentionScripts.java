// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;

/** Draws moments at which all groups have more work than fits into one turn. */
final class ThreadContentionScripts {
  private ThreadContentionScripts() {}

  static void draw(PlanDraft draft) {
    draft.repeat(1 + draft.random().nextInt(2), () -> rush(draft, draft.anyTime()));
  }

  private static void rush(PlanDraft draft, long time) {
    draft.burst(time, 12, PlanDraft.MILLI, Action.LEADER);
    draft.repeat(draft.times(0.5, 2), () -> draft.proposeNew(time, Action.NO_RELEASE));
    for (int i = 1; i <= draft.settings().groups(); i++) {
      int group = i;
      draft.repeat(
          6,
          () -> draft.at(
              time + draft.shortDelay(),
              new Action.ProposeToGroup(group, Action.LEADER, draft.anySeed())));
    }
    NodeId server = draft.anyServer();
    draft.at(soonAfter(draft, time), new Action.ReadMany(server, 10, draft.anySeed()));
    if (draft.chance(0.5)) {
      draft.at(soonAfter(draft, time), new Action.Snapshot(server));
    }
  }

  private static long soonAfter(PlanDraft draft, long time) {
    return time + draft.random().nextLong(5 * draft.settings().callNanos() / 1000);
  }
}
