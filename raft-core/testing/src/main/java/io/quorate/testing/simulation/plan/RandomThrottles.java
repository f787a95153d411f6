// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;

/** Draws limits for the bandwidth of servers. */
final class RandomThrottles {
  /** Range of the bytes that a link carries in an election timeout, as powers of two. */
  private static final int MIN_POWER = 8;

  private static final int MAX_POWER = 15;

  private RandomThrottles() {}

  static void draw(PlanDraft draft) {
    draft.repeat(draft.random().nextInt(1, 4), () -> throttle(draft));
  }

  private static void throttle(PlanDraft draft) {
    NodeId server = draft.random().nextInt(3) == 0 ? Action.LEADER : draft.anyServer();
    long perTimeout = 1L << draft.random().nextInt(MIN_POWER, MAX_POWER + 1);
    draft.at(
        draft.anyTime(),
        new Action.Throttle(server, perTimeout * 1000 / draft.settings().electionMillis()));
  }
}
