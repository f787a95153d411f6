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
    draft.repeat(draft.times(0.5, 1), () -> outdateSnapshot(draft));
    if (draft.settings().has(RunFeature.DATABASE_OUTAGES) && draft.settings().voters() >= 3) {
      electWrongState(draft);
    }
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

  /** A paused follower finds a repeated snapshot beside the messages of a later term. */
  private static void outdateSnapshot(PlanDraft draft) {
    long back = new LogScripts(draft).fallBehind();
    draft.at(back - draft.timeout() / 4, new Action.Snapshot(Action.LEADER));
    draft.at(back + 1, new Action.Weather(0, 0.9, 0.5, draft.timeout() / 10));
    draft.atMoment(back, Moment.RESTORES, 0, new Action.Pause(Action.IT, draft.longDelay()));
    draft.atMoment(back, Moment.RESTORES, 0, new Action.StepDown());
    draft.repairAll(back + 3 * draft.timeout());
  }

  /**
   * Only the leader applies a command, which the others then count as failed. It returns and is
   * elected again, while no other server can take the snapshot that would repair its state.
   */
  @SuppressWarnings("DistinctVarargsChecker") // Each call draws another time.
  private static void electWrongState(PlanDraft draft) {
    long timeout = draft.timeout();
    long time = Math.max(5 * timeout, Math.min(draft.anyTime(), draft.anyTime()));
    long outage = 10 * timeout + draft.settings().maxApplyStallMillis() * PlanDraft.MILLI;
    List<NodeId> voters = draft.settings().firstVoters();
    NodeId wrong = voters.get(0);
    draft.at(time - timeout, new Action.Transfer(wrong));
    for (NodeId other : voters.subList(1, voters.size())) {
      draft.at(time, new Action.StallMachine(other, timeout));
      draft.at(time, new Action.DatabaseDown(other, outage, false));
    }
    draft.burst(time, 2, timeout / 4, wrong);
    draft.at(time + timeout / 2, new Action.Crash(wrong, 1));
    draft.at(time + 4 * timeout, new Action.RestartAll());
    long back = time + 5 * timeout;
    draft.at(back, new Action.StepDown());
    for (int i = 0; i < 8; i++) {
      draft.at(back + i * timeout / 5, new Action.Campaign(wrong));
    }
    if (!draft.settings().checkQuorum() || draft.chance(0.5)) {
      draft.atMoment(back, Moment.ELECTED, 0, new Action.Partition(List.of(Action.IT)));
    }
    draft.repairAll(time + outage);
  }
}
