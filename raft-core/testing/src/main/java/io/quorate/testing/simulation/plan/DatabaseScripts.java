// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/** Scripts in which the database of one server is down, so that it can apply no command. */
final class DatabaseScripts {
  private DatabaseScripts() {}

  static void draw(PlanDraft draft) {
    draft.repeat(draft.times(0.7, 2), () -> anyTime(draft));
    int losses = draft.settings().witness() ? 2 : draft.times(0.5, 2);
    draft.repeat(losses, () -> afterLeaderIsLost(draft));
  }

  /** A database is down while all servers propose commands. */
  private static void anyTime(PlanDraft draft) {
    long time = draft.anyTime();
    long duration = 1 + draft.someDelay();
    NodeId server = draft.chance(0.5) ? Action.LEADER : draft.anyServer();
    draft.at(time, new Action.DatabaseDown(server, duration, draft.chance(0.3)));
    draft.burst(time, 6, duration, draft.anyServer());
    draft.at(time + duration + draft.shortDelay(), new Action.RestartAll());
  }

  /**
   * The leader acknowledges commands while a server is cut off, and is then lost. That server comes
   * back without its database. With a witness, it is the only one that can try the commands.
   */
  private static void afterLeaderIsLost(PlanDraft draft) {
    long time = draft.anyTime() / 2;
    int withMachines = draft.settings().voters() - (draft.settings().witness() ? 1 : 0);
    NodeId away = Settings.server(1 + draft.random().nextInt(withMachines));
    draft.at(time, new Action.Partition(List.of(away)));
    long lost = time + draft.longDelay();
    draft.burst(lost - draft.timeout(), 5, draft.timeout(), Action.LEADER);
    draft.at(lost, new Action.Crash(Action.LEADER, 1));
    draft.at(lost, new Action.Mend());
    long duration = 4 * draft.timeout() + draft.longDelay();
    draft.at(lost, new Action.DatabaseDown(away, duration, false));
    draft.at(lost + draft.timeout() + duration, new Action.RestartAll());
  }
}
