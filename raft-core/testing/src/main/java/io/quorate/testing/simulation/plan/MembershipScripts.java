// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Scripts about membership changes at a bad time. */
final class MembershipScripts {
  private final PlanDraft draft;

  MembershipScripts(PlanDraft draft) {
    this.draft = draft;
  }

  List<Runnable> all() {
    return List.of(
        this::lostChange,
        this::overlappingChanges,
        this::changesOfNewLeader,
        this::jointSplit,
        this::removedAndBackAtOnce,
        this::splitWhileConfiguring,
        this::nobodyLeft,
        this::wipedAndLeaderGone,
        this::onlyTheWipedAnswers);
  }

  /** An isolated leader appends a configuration that no other server ever gets. */
  private void lostChange() {
    long time = draft.anyTime();
    draft.at(time, new Action.Partition(List.of(Action.LEADER)));
    draft.at(time + draft.shortDelay(), someChange());
    draft.burst(time, 2, 5 * PlanDraft.MILLI, Action.LEADER);
    long mended = time + draft.longDelay();
    draft.burst(mended - draft.timeout(), 4, draft.timeout(), Action.LEADER);
    draft.repairAll(mended);
    draft.at(mended + draft.shortDelay(), draft.chance(0.5) ? someChange() : new Action.StepDown());
  }

  /**
   * Operators request several changes at almost the same time, perhaps while one server is
   * isolated.
   */
  private void overlappingChanges() {
    long time = draft.anyTime();
    draft.repeat(
        2 + draft.random().nextInt(3), () -> draft.at(time + draft.shortDelay(), someChange()));
    if (draft.chance(0.5)) {
      draft.at(time + draft.shortDelay(), new Action.Partition(List.of(draft.anyServer())));
      draft.repairAll(time + draft.someDelay());
    }
  }

  /** Operators repeat changes while another leader is being elected (M6). */
  private void changesOfNewLeader() {
    long time = draft.anyTime();
    draft.at(time, new Action.StepDown());
    draft.at(time + draft.shortDelay(), new Action.Campaign(draft.anyServer()));
    draft.at(time + draft.shortDelay(), new Action.Campaign(draft.anyServer()));
    Action change = someChange();
    for (int i = 0; i < 20; i++) {
      draft.at(time + i * 400L, draft.chance(0.3) ? someChange() : change);
    }
    draft.at(
        time + draft.random().nextLong(8 * PlanDraft.MILLI), new Action.Partition(draft.half()));
    draft.repairAll(time + draft.someDelay());
  }

  /** Old and new servers are separated while a joint configuration needs both. */
  private void jointSplit() {
    List<NodeId> old = draft.servers();
    long time = draft.anyTime();
    NodeId one = draft.join(time - Math.min(time, draft.timeout()));
    NodeId other = draft.join(time - Math.min(time, draft.timeout()));
    PlanDraft.ChangeDraft change = draft.change().voter(one).voter(other).joint();
    if (draft.chance(0.7)) {
      change.removed(old.get(draft.random().nextInt(old.size())));
    }
    draft.at(time, draft.chance(0.6) ? change.withoutCatchingUp().build() : change.build());
    List<NodeId> side = new ArrayList<>(List.of(one, other));
    if (draft.chance(0.6)) {
      side.add(draft.chance(0.5) ? Action.LEADER : draft.anyServer());
    }
    draft.at(time + draft.shortDelay(), new Action.Partition(side));
    draft.burst(time, 6, 2 * draft.timeout(), Action.LEADER);
    draft.burst(time, 3, 2 * draft.timeout(), draft.anyServer());
    draft.repairAll(time + draft.longDelay());
  }

  /** A member is removed and added again while old answers are still on their way. */
  private void removedAndBackAtOnce() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    draft.at(
        time - Math.min(time, draft.shortDelay()),
        new Action.Weather(0, 0, 0.2, 20 * PlanDraft.MILLI));
    draft.burst(time, 8, 30 * PlanDraft.MILLI, Action.LEADER);
    draft.at(time, draft.change().removed(server).build());
    draft.at(
        time + draft.random().nextLong(30 * PlanDraft.MILLI),
        draft.change().voter(server).build());
    draft.repairAll(time + draft.someDelay());
  }

  /** A server is replaced by an empty one, and the leader fails before it has noticed. */
  private void wipedAndLeaderGone() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    draft.at(time, new Action.Wipe(server));
    long gone = time + draft.someDelay();
    draft.at(
        gone,
        draft.chance(0.5)
            ? new Action.Crash(Action.LEADER, draft.keep())
            : new Action.Partition(List.of(Action.LEADER)));
    draft.burst(gone, 4, 2 * draft.timeout(), Action.LEADER);
    long back = gone + draft.longDelay();
    draft.repairAll(back);
    draft.at(back + draft.timeout(), draft.change().removed(server).build());
    draft.at(back + 2 * draft.timeout(), draft.change().voter(server).build());
  }

  /**
   * Only a server with an empty disk answers the leader. This is no quorum, and the leader must
   * step down.
   */
  private void onlyTheWipedAnswers() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    draft.at(time, new Action.Wipe(server));
    long cut = time + draft.timeout();
    draft.at(cut, new Action.Partition(List.of(Action.LEADER, server)));
    draft.burst(cut, 10, 4 * draft.timeout(), Action.LEADER);
    draft.repairAll(cut + 5 * draft.timeout());
  }

  /** Old and new servers are separated just after the leader has appended a configuration. */
  private void splitWhileConfiguring() {
    long time = draft.anyTime();
    List<NodeId> side = new ArrayList<>(draft.someServers());
    if (draft.chance(0.5)) {
      side.add(Action.IT);
    }
    PlanDraft.ChangeDraft change = draft.change();
    draft.repeat(1 + draft.random().nextInt(3), () -> {
      NodeId joined = draft.join(time - Math.min(time, draft.timeout()));
      change.voter(joined);
      if (draft.chance(0.7)) {
        side.add(joined);
      }
    });
    if (draft.chance(0.5)) {
      change.removed(draft.anyServer());
    }
    draft.atMoment(time, Moment.CONFIGURES, draft.shortDelay(), new Action.Partition(side));
    draft.at(time, draft.chance(0.7) ? change.withoutCatchingUp().build() : change.build());
    long later = time + draft.timeout();
    draft.repeat(
        6,
        () -> draft.at(
            later + draft.random().nextLong(draft.timeout()),
            new Action.Campaign(draft.anyServer())));
    draft.burst(time, 20, 3 * draft.timeout(), Action.LEADER);
    draft.repairAll(time + 2 * draft.timeout() + draft.longDelay());
  }

  /** An operator asks for a cluster without voters. */
  private void nobodyLeft() {
    PlanDraft.ChangeDraft change = draft.change();
    draft.servers().forEach(change::removed);
    draft.at(draft.anyTime(), change.build());
  }

  /** Returns a random change of one server that does not wait until the server has caught up. */
  private Action someChange() {
    NodeId one = draft.anyServer();
    return switch (draft.random().nextInt(4)) {
      case 0 -> draft.change().demoted(one).withoutCatchingUp().build();
      case 1 -> draft.change().removed(one).withoutCatchingUp().build();
      case 2 -> draft.change().voter(one).withoutCatchingUp().build();
      default -> draft.change().learner(one).withoutCatchingUp().build();
    };
  }
}
