// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/** Scripts about state machines that make no progress, and about commands that fail. */
final class MachineScripts {
  private final PlanDraft draft;

  MachineScripts(PlanDraft draft) {
    this.draft = draft;
  }

  List<Runnable> all() {
    return List.of(
        this::leaderStalls, this::commandHangs, this::commandsFail, this::onlyTheLeaderApplies);
  }

  /** The leader's state machine stalls for longer than a leader may tolerate. */
  private void leaderStalls() {
    long time = draft.anyTime();
    long stall = draft.settings().maxApplyStallMillis() * PlanDraft.MILLI + draft.longDelay();
    draft.at(time, new Action.StallMachine(Action.LEADER, stall));
    draft.burst(time, 10, stall + draft.timeout(), Action.LEADER);
    if (draft.chance(0.5)) {
      // The next leader stalls too.
      draft.atMoment(
          time, Moment.ELECTED, draft.timeout(), new Action.StallMachine(Action.IT, stall));
    }
  }

  /** A command takes long on every server. */
  private void commandHangs() {
    long time = draft.anyTime();
    long stall = draft.settings().maxApplyStallMillis() * PlanDraft.MILLI + draft.longDelay();
    for (NodeId server : draft.servers()) {
      draft.at(time + draft.shortDelay(), new Action.StallMachine(server, stall));
    }
    draft.burst(time, 5, stall, Action.LEADER);
  }

  /** Commands fail on all servers while leaders change and servers restart. */
  private void commandsFail() {
    long time = draft.anyTime();
    draft.burst(time, 20, 10 * PlanDraft.MILLI, Action.LEADER);
    draft.repeat(3, () -> draft.proposeNew(time + 3 * draft.shortDelay(), Action.NO_RELEASE));
    long later = time + 3 * draft.shortDelay();
    if (draft.chance(0.5)) {
      draft.at(later, new Action.Snapshot(draft.anyServer()));
    }
    if (draft.chance(0.5)) {
      draft.at(later, new Action.Crash(draft.chance(0.5) ? Action.LEADER : draft.anyServer(), 1));
      draft.at(later + draft.someDelay(), new Action.RestartAll());
    }
  }

  /**
   * The leader acknowledges commands that no other server can apply, while one of them is down.
   * Then the leader is lost for a while, and the others must not count the commands as failed.
   */
  private void onlyTheLeaderApplies() {
    long time = draft.anyTime();
    NodeId upgraded = Settings.server(1);
    NodeId away = Settings.server(2);
    draft.at(time, new Action.Upgrade(upgraded, 2));
    draft.at(time + draft.timeout(), new Action.Crash(away, 1));
    long sent = time + 6 * draft.timeout();
    draft.repeat(
        3,
        () -> draft.at(
            sent + draft.shortDelay(), new Action.ProposeNew(upgraded, draft.anySeed(), 2)));
    long lost = sent + draft.timeout();
    draft.at(lost, new Action.Crash(upgraded, 1));
    draft.at(lost, new Action.Upgrade(away, 0));
    draft.at(lost + 8 * draft.timeout(), new Action.RestartAll());
  }
}
