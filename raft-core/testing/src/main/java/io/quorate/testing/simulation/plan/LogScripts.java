// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/** Scripts about followers that fall behind. */
final class LogScripts {
  private final PlanDraft draft;

  LogScripts(PlanDraft draft) {
    this.draft = draft;
  }

  List<Runnable> all() {
    return List.of(
        this::longWindow, this::laggard, this::shortenedWhileRead, this::takenWhenRestored);
  }

  /** A follower does not answer until the leader's window is full. */
  private void longWindow() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    long pause = draft.timeout();
    draft.at(time, new Action.Pause(server, pause));
    draft.burst(time, 90, Math.max(pause, 40 * PlanDraft.MILLI), Action.LEADER);
  }

  /** A follower falls behind and then needs a snapshot. */
  private void laggard() {
    long back = fallBehind();
    if (draft.chance(0.5)) {
      draft.at(back + draft.shortDelay(), new Action.Snapshot(Action.LEADER));
    }
  }

  /**
   * Adds a follower that falls behind until the others have compacted the entries it needs. Returns
   * the time when it is back.
   */
  long fallBehind() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    draft.at(time, new Action.Partition(List.of(server)));
    long back = time + draft.longDelay();
    draft.burst(time, 50, back - time, Action.LEADER);
    draft.repairAll(back);
    draft.burst(back, 30, draft.timeout(), Action.LEADER);
    return back;
  }

  /** The leader compacts its log while it reads the same entries for a follower. */
  private void shortenedWhileRead() {
    long back = fallBehind();
    draft.atMoment(back, Moment.LOADS, 0, new Action.SlowDisk(Action.IT, 20 * PlanDraft.MILLI));
    draft.atMoment(back, Moment.LOADS, draft.shortDelay(), new Action.Snapshot(Action.IT));
    draft.atMoment(
        back,
        Moment.LOADS,
        draft.timeout(),
        new Action.SlowDisk(Action.IT, draft.settings().diskMicros()));
    draft.burst(back + draft.timeout(), 50, 2 * draft.timeout(), Action.LEADER);
  }

  /** A server takes a snapshot just after it has restored one. */
  private void takenWhenRestored() {
    long back = fallBehind();
    draft.at(back - draft.timeout(), new Action.Snapshot(Action.LEADER));
    draft.atMoment(back, Moment.RESTORES, draft.shortDelay(), new Action.Snapshot(Action.IT));
  }
}
