// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/** Draws requests of clients and operators that happen independently of each other. */
final class RandomRequests {
  private final PlanDraft draft;

  RandomRequests(PlanDraft draft) {
    this.draft = draft;
  }

  void clients() {
    draft.repeat(
        20 + draft.random().nextInt(100),
        () -> draft.at(draft.anyTime(), new Action.Propose(target(), draft.anySeed())));
    // Bursts fill batches and windows.
    draft.repeat(
        draft.times(0.5, 4),
        () -> draft.burst(
            draft.anyTime(), 5 + draft.random().nextInt(40), 20 * PlanDraft.MILLI, Action.LEADER));
    draft.repeat(draft.random().nextInt(60), () -> draft.at(draft.anyTime(), read()));
    // Commands that no server can apply.
    draft.repeat(draft.times(0.3, 6), () -> draft.proposeNew(draft.anyTime(), Action.NO_RELEASE));
    draft.repeat(
        draft.times(0.2, 2),
        () -> draft.at(
            draft.anyTime(), new Action.Overload(target(), 20 + draft.random().nextInt(80))));
  }

  private Action read() {
    return new Action.Read(target(), freshness(), draft.anySeed());
  }

  private Freshness freshness() {
    Freshness[] all = Freshness.values();
    return all[draft.random().nextInt(all.length)];
  }

  private NodeId target() {
    return draft.chance(0.7) ? Action.LEADER : draft.anyServer();
  }

  /** Adds commands of remote clients, of which many are open at the same time. */
  void remoteClients() {
    int clients = 1 + draft.random().nextInt(4);
    draft.repeat(draft.times(0.5, 8), () -> {
      long time = draft.anyTime();
      draft.repeat(
          1 + draft.random().nextInt(6),
          () -> draft.at(
              time + draft.random().nextLong(draft.timeout()),
              new Action.ProposeRemotely(1 + draft.random().nextInt(clients), draft.anySeed())));
    });
  }

  /** Adds runs of commands of one sender around the events that could change their order. */
  void pipelines() {
    List<Plan.Event> troubles = draft.plan().events().stream()
        .filter(event -> disturbsOrder(event.action()))
        .toList();
    draft.repeat(troubles.isEmpty() ? 0 : draft.times(0.5, 4), () -> {
      long trouble = troubles.get(draft.random().nextInt(troubles.size())).micros();
      NodeId server = draft.chance(0.7) ? draft.anyServer() : null;
      long step = draft.chance(0.5) ? 2 * PlanDraft.MILLI : draft.timeout() / 10;
      long time = trouble - 5 * step;
      for (int i = 0; i < 40 && time < draft.settings().chaosMillis() * PlanDraft.MILLI; i++) {
        long seed = draft.anySeed();
        draft.at(
            time,
            server == null
                ? new Action.ProposeRemotely(1, seed)
                : new Action.Propose(server, seed));
        time += draft.random().nextLong(step);
      }
    });
  }

  private static boolean disturbsOrder(Action action) {
    return action instanceof Action.Weather
        || action instanceof Action.Mend
        || action instanceof Action.Transfer
        || action instanceof Action.StepDown
        || action instanceof Action.Crash;
  }

  /** Adds a few requests to each further group. Between them, the group can become quiescent. */
  void furtherGroups() {
    for (int i = 1; i <= draft.settings().groups(); i++) {
      int group = i;
      for (long time = draft.longDelay();
          time < draft.settings().chaosMillis() * PlanDraft.MILLI;
          time += 2 * draft.longDelay()) {
        long now = time;
        draft.repeat(
            1 + draft.random().nextInt(3),
            () -> draft.at(
                now + draft.shortDelay(),
                new Action.ProposeToGroup(group, target(), draft.anySeed())));
        draft.repeat(
            draft.times(0.5, 2),
            () -> draft.at(
                now + draft.someDelay(),
                new Action.ReadFromGroup(group, target(), freshness(), draft.anySeed())));
      }
    }
  }

  /** Adds requests to campaign if servers do not start elections themselves. */
  void elections() {
    if (!draft.settings().timers()) {
      draft.repeat(20, () -> draft.at(draft.anyTime(), new Action.Campaign(draft.anyServer())));
    }
  }

  void operators() {
    draft.repeat(draft.times(0.6, 3), this::join);
    draft.repeat(draft.times(0.6, 8), () -> draft.at(draft.anyTime(), anyChange()));
    draft.repeat(
        draft.times(0.5, 5),
        () -> draft.at(draft.anyTime(), new Action.Transfer(draft.anyServer())));
    draft.repeat(draft.times(0.4, 3), () -> draft.at(draft.anyTime(), new Action.StepDown()));
    draft.repeat(
        draft.times(0.4, 4),
        () -> draft.at(draft.anyTime(), new Action.Campaign(draft.anyServer())));
    draft.repeat(
        draft.times(0.4, 5),
        () -> draft.at(draft.anyTime(), new Action.Snapshot(draft.anyServer())));
  }

  private void join() {
    long time = draft.anyTime();
    NodeId server = draft.join(time);
    draft.at(
        time + draft.someDelay(),
        draft.chance(0.7)
            ? draft.change().voter(server).build()
            : draft.change().learner(server).build());
  }

  private Action anyChange() {
    PlanDraft.ChangeDraft change = draft.change();
    NodeId one = draft.anyServer();
    NodeId other = draft.anyServer();
    boolean two = !other.equals(one);
    switch (draft.random().nextInt(8)) {
      case 0 -> change.voter(one);
      case 1 -> change.learner(one);
      case 2 -> change.promoted(one);
      case 3 -> change.demoted(one);
      case 4 -> change.removed(one);
      case 5 -> {
        change.voter(one);
        if (two) {
          change.removed(other);
        }
      }
      case 6 -> {
        change.voter(one).joint();
        if (two) {
          change.voter(other);
        }
      }
      default -> {
        change.removed(one);
        if (two) {
          change.demoted(other);
        }
      }
    }
    return change.build();
  }
}
