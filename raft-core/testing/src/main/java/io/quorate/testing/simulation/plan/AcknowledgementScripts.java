// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;

/**
 * Scripts in which the followers store entries, and their leader does not learn of it. The requests
 * of their callers still reach it, so the servers disagree about what is committed.
 */
final class AcknowledgementScripts {
  private AcknowledgementScripts() {}

  static void draw(PlanDraft draft) {
    draft.repeat(draft.random().nextInt(1, 4), () -> loseAcknowledgements(draft));
  }

  private static void loseAcknowledgements(PlanDraft draft) {
    long time = draft.anyTime();
    long span = 1 + draft.random().nextLong(2 * draft.timeout());
    boolean isOfAll = draft.chance(0.7);
    for (NodeId server : draft.servers()) {
      if (isOfAll || draft.chance(0.5)) {
        draft.at(time, new Action.LoseAcknowledgements(server, Action.LEADER));
      }
      draft.burst(time, 3, span, server);
      draft.repeat(
          5,
          () -> draft.at(
              time + draft.random().nextLong(span),
              new Action.Read(server, Freshness.LINEARIZABLE, draft.anySeed())));
    }
    draft.at(time + span, new Action.Mend());
  }
}
