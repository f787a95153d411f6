// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Scripts about elections, transfers and deposed leaders. */
final class ElectionScripts {
  private final PlanDraft draft;

  ElectionScripts(PlanDraft draft) {
    this.draft = draft;
  }

  List<Runnable> all() {
    return List.of(
        this::transferInterrupted,
        this::transferTooLate,
        this::orphanCandidate,
        this::racingCandidates,
        this::leaderOfMinority,
        this::flappingLeaders,
        this::leadersFall,
        this::deafLeader,
        this::sleeper);
  }

  /** A transfer is interrupted because the target or the leader fails. */
  private void transferInterrupted() {
    long time = draft.anyTime();
    NodeId target = draft.anyServer();
    if (draft.chance(0.4)) {
      draft.at(
          time - Math.min(time, draft.shortDelay()),
          new Action.Weather(0, 0, 0.2, 2 * draft.timeout()));
    }
    draft.burst(time, 4, 4 * PlanDraft.MILLI, Action.LEADER);
    draft.at(time, new Action.Transfer(target));
    long cut = time + draft.shortDelay();
    switch (draft.random().nextInt(4)) {
      case 0 -> draft.at(cut, new Action.Crash(target, draft.keep()));
      case 1 -> draft.at(cut, new Action.Crash(Action.LEADER, draft.keep()));
      default -> draft.at(cut, new Action.Partition(List.of(target)));
    }
    draft.burst(cut, 4, draft.timeout(), Action.LEADER);
    draft.repairAll(cut + draft.longDelay());
  }

  /**
   * The request to campaign arrives after the leader has given up the transfer. Often the leader
   * then does not hear the answers to the new candidate.
   */
  private void transferTooLate() {
    long time = draft.anyTime();
    NodeId target = draft.anyServer();
    long late = draft.timeout() + draft.random().nextLong(2 * draft.timeout());
    draft.at(time, new Action.SlowLink(Action.LEADER, target, late));
    draft.at(time + 1, new Action.Transfer(target));
    if (draft.chance(0.6)) {
      draft.at(time + late - draft.shortDelay(), new Action.Deafen(Action.LEADER));
    }
    draft.burst(time + draft.timeout(), 10, draft.timeout(), Action.LEADER);
    draft.burst(time + late, 10, 20 * PlanDraft.MILLI, Action.LEADER);
    draft.repairAll(time + 5 * draft.timeout());
  }

  /**
   * The target of a transfer starts an election alone and comes back later with its higher term.
   */
  private void orphanCandidate() {
    long time = draft.anyTime();
    draft.atMoment(time, Moment.CAMPAIGNS, 0, new Action.Partition(List.of(Action.IT)));
    draft.at(time, new Action.Transfer(draft.anyServer()));
    draft.repairAll(time + draft.longDelay());
  }

  /** Several servers campaign at once, perhaps in two halves of a partition. */
  private void racingCandidates() {
    long time = draft.anyTime();
    draft.at(
        time,
        draft.chance(0.5) ? new Action.StepDown() : new Action.Crash(Action.LEADER, draft.keep()));
    if (draft.chance(0.5)) {
      draft.at(time + draft.shortDelay(), new Action.Partition(draft.half()));
    }
    draft.repeat(
        2 + draft.random().nextInt(3),
        () -> draft.at(time + draft.shortDelay(), new Action.Campaign(draft.anyServer())));
    draft.repairAll(time + draft.someDelay());
  }

  /**
   * A leader in a minority accepts commands that it cannot replicate. Others elect a new leader,
   * and the old one comes back.
   */
  private void leaderOfMinority() {
    long time = draft.anyTime();
    List<NodeId> side = new ArrayList<>(List.of(Action.LEADER));
    if (draft.chance(0.5)) {
      side.add(draft.anyServer());
    }
    draft.at(time, new Action.Partition(side));
    draft.burst(time, 1 + draft.random().nextInt(8), 5 * PlanDraft.MILLI, Action.LEADER);
    long mended = time + draft.longDelay();
    draft.burst(mended - draft.timeout(), 4, draft.timeout(), Action.LEADER);
    draft.repairAll(mended);
  }

  /**
   * Each leader replicates to at most one other server before the next one is elected (figure 8).
   */
  private void flappingLeaders() {
    long time = draft.anyTime();
    for (int i = 0; i < 4; i++) {
      List<NodeId> side = new ArrayList<>(List.of(Action.LEADER));
      if (draft.chance(0.6)) {
        side.add(draft.anyServer());
      }
      draft.at(time, new Action.Partition(side));
      draft.burst(time, 2, 2 * PlanDraft.MILLI, Action.LEADER);
      long next = time + (draft.chance(0.6) ? draft.longDelay() : draft.someDelay());
      if (draft.chance(0.5)) {
        draft.at(next - draft.shortDelay(), new Action.Crash(Action.LEADER, draft.keep()));
      }
      draft.repairAll(next);
      if (draft.chance(0.6)) {
        draft.at(next + draft.shortDelay(), new Action.Campaign(draft.anyServer()));
      }
      time = next + (draft.chance(0.7) ? draft.shortDelay() : draft.someDelay());
    }
  }

  /** Each leader fails as soon as it has begun to replicate (figure 8). */
  private void leadersFall() {
    long time = draft.anyTime();
    for (int i = 0; i < 6; i++) {
      long after = draft.random().nextLong(10 * PlanDraft.MILLI);
      List<NodeId> side = new ArrayList<>(List.of(Action.IT));
      if (draft.chance(0.5)) {
        side.add(draft.anyServer());
      }
      draft.atMoment(
          time,
          Moment.ELECTED,
          after,
          draft.chance(0.5)
              ? new Action.Crash(Action.IT, draft.keep())
              : new Action.Partition(side));
      draft.burst(time, 4, draft.timeout(), Action.LEADER);
      draft.at(time + draft.shortDelay(), new Action.Campaign(draft.anyServer()));
      time += draft.timeout() + draft.random().nextLong(draft.timeout());
      draft.repairAll(time);
    }
  }

  /** A leader receives no messages, but its own messages arrive. */
  private void deafLeader() {
    long time = draft.anyTime();
    draft.at(time, new Action.Deafen(Action.LEADER));
    draft.burst(time, 6, 3 * draft.timeout(), Action.LEADER);
    draft.at(time + draft.someDelay(), new Action.Read(Action.LEADER, Freshness.LEASE, 1));
    draft.repairAll(time + 4 * draft.timeout() + draft.someDelay());
  }

  /** A server is suspended while leaders come and go, and then receives all messages at once. */
  private void sleeper() {
    long time = draft.anyTime();
    long sleep = draft.longDelay();
    draft.at(time, new Action.Pause(draft.anyServer(), sleep));
    draft.burst(time, 30, sleep, Action.LEADER);
    draft.repeat(
        2,
        () -> draft.at(
            time + draft.random().nextLong(sleep),
            draft.chance(0.5)
                ? new Action.StepDown()
                : new Action.Crash(Action.LEADER, draft.keep())));
    draft.at(time + draft.random().nextLong(sleep), new Action.Snapshot(Action.LEADER));
    draft.repeat(3, () -> draft.at(time + draft.random().nextLong(sleep), new Action.RestartAll()));
    draft.repairAll(time + sleep);
  }
}
