// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/** Scripts in which a server must take back work that it has only begun. */
final class ReversalScripts {
  private ReversalScripts() {}

  static void draw(PlanDraft draft) {
    if (draft.settings().voters() >= 5) {
      draft.repeat(2, () -> replaceUnwrittenEntries(draft));
    }
    draft.repeat(draft.times(0.5, 1), () -> cancelChange(draft));
  }

  /**
   * A follower gets the entries of two leaders for the same indexes before it has written any. It
   * must not acknowledge those of the first leader, for which it could complete a quorum.
   */
  private static void replaceUnwrittenEntries(PlanDraft draft) {
    long time = draft.anyTime();
    NodeId follower = draft.anyServer();
    long length = draft.timeout() + draft.longDelay();
    draft.at(time, new Action.Bridge(follower, List.of(Action.LEADER)));
    draft.at(
        time,
        draft.chance(0.7)
            ? new Action.Pause(follower, length)
            : new Action.HangDisk(follower, length));
    draft.burst(time, 5, draft.timeout() / 2, Action.LEADER);
    draft.burst(time, 5, length, Action.LEADER);
    draft.repairAll(time + length + draft.someDelay());
  }

  /** An operator removes a new voter while it catches up, and one of the servers may crash. */
  private static void cancelChange(PlanDraft draft) {
    long time = draft.anyTime();
    NodeId server = draft.join(time);
    long latency = 1 + draft.random().nextLong(draft.timeout());
    draft.at(time, new Action.SlowLink(Action.LEADER, server, latency));
    draft.at(time, draft.change().voter(server).build());
    long cancelled = time + draft.random().nextLong(4 * latency);
    draft.at(cancelled, draft.change().removed(server).build());
    if (draft.chance(0.5)) {
      NodeId victim = draft.chance(0.5) ? Action.LEADER : server;
      draft.at(cancelled + draft.shortDelay(), new Action.Crash(victim, draft.keep()));
    }
    draft.repairAll(cancelled + draft.timeout());
  }
}
