// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;

/** Draws commands with idempotency keys, and their repeats. */
final class KeyScripts {
  private KeyScripts() {}

  static void draw(PlanDraft draft) {
    draft.repeat(3 + draft.random().nextInt(6), () -> repeats(draft));
  }

  /** Sends one key several times: at once, or after faults and snapshots have had their time. */
  private static void repeats(PlanDraft draft) {
    long key = draft.anySeed();
    int group = draft.chance(0.8) ? 0 : draft.random().nextInt(draft.settings().groups() + 1);
    long time = draft.anyTime();
    for (int left = 2 + draft.random().nextInt(4); left > 0; left--) {
      KeyedVariant variant = draft.chance(0.75)
          ? KeyedVariant.USUAL
          : draft.chance(0.5) ? KeyedVariant.OTHER : KeyedVariant.FAILING;
      NodeId to = draft.chance(0.3) ? Action.LEADER : draft.anyServer();
      draft.at(
          time,
          group == 0 && draft.chance(0.3)
              ? new Action.ProposeOnceRemotely(1 + draft.random().nextInt(4), key, variant)
              : new Action.ProposeOnce(group, to, key, variant));
      time += draft.chance(0.3) ? draft.shortDelay() : draft.someDelay();
    }
  }
}
