// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

/** Draws reads that wait for further commands. */
final class WatchScripts {
  private WatchScripts() {}

  static void draw(PlanDraft draft) {
    draft.repeat(5 + draft.random().nextInt(20), () -> draft.at(draft.anyTime(), watch(draft)));
  }

  private static Action watch(PlanDraft draft) {
    int entries = draft.chance(0.3) ? 0 : 1 + draft.random().nextInt(10);
    long micros = PlanDraft.MILLI + draft.someDelay();
    if (draft.chance(0.3)) {
      return new Action.WatchRemotely(1 + draft.random().nextInt(4), entries, micros);
    }
    int group = draft.chance(0.8) ? 0 : draft.random().nextInt(draft.settings().groups() + 1);
    return new Action.Watch(group, draft.anyServer(), entries, micros, draft.anySeed());
  }
}
