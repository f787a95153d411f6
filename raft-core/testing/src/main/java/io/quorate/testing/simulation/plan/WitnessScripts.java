// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/** Scripts for clusters with a witness. */
final class WitnessScripts {
  private final PlanDraft draft;

  WitnessScripts(PlanDraft draft) {
    this.draft = draft;
  }

  void draw() {
    if (draft.settings().witness()) {
      draft.repeat(1 + draft.random().nextInt(3), this::onlyWitnessHasAll);
    }
  }

  /**
   * The leader dies while another server lacks many entries. In a cluster of three, only the
   * witness has all of them then. Often it must send a snapshot, because its log begins later.
   */
  private void onlyWitnessHasAll() {
    long time = draft.anyTime();
    NodeId behind = Settings.server(1 + draft.random().nextInt(draft.settings().voters() - 1));
    draft.at(time, new Action.Partition(List.of(behind)));
    long died = time + draft.longDelay();
    draft.burst(time, 40, died - time, Action.LEADER);
    if (draft.chance(0.7)) {
      draft.at(died - draft.timeout() / 2, new Action.Snapshot(Action.LEADER));
    }
    draft.at(died, new Action.Crash(Action.LEADER, draft.keep()));
    draft.at(died + draft.shortDelay(), new Action.Mend());
    draft.burst(died, 10, 6 * draft.timeout(), behind);
    draft.repairAll(died + 4 * draft.timeout() + draft.longDelay());
  }
}
