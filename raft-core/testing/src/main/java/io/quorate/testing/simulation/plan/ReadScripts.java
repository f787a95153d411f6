// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/** Scripts about reads that must not return old data. */
final class ReadScripts {
  private final PlanDraft draft;

  ReadScripts(PlanDraft draft) {
    this.draft = draft;
  }

  List<Runnable> all() {
    return List.of(
        this::staleLeaderReads,
        this::readsOfNewLeader,
        this::clocksApart,
        this::forgottenPromises,
        this::lateAnswers,
        this::answersToAnEarlierLife,
        this::manyReadsThroughFollowers,
        this::manyReadsWhileCatchingUp);
  }

  /** A leader is deposed without knowing it while it has open reads. */
  private void staleLeaderReads() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    draft.at(time, new Action.Transfer(server));
    long cut = time + 10 * PlanDraft.MILLI + draft.random().nextLong(draft.timeout());
    draft.repeat(
        10,
        () -> draft.at(
            cut - draft.shortDelay(),
            new Action.Read(server, Freshness.LINEARIZABLE, draft.anySeed())));
    draft.at(
        cut,
        draft.chance(0.5)
            ? new Action.Pause(server, draft.timeout() + draft.random().nextLong(draft.timeout()))
            : new Action.Partition(List.of(server)));
    elections(cut + draft.timeout());
    draft.repairAll(cut + 4 * draft.timeout());
  }

  /** Elects another leader as soon as possible and commits commands at once. */
  private void elections(long time) {
    for (int i = 0; i < 20; i++) {
      draft.at(time + i * draft.timeout() / 20, new Action.Campaign(draft.anyServer()));
    }
    draft.burst(time, 60, draft.timeout(), Action.LEADER);
  }

  /** Clients read from all servers while a leader is being elected. */
  private void readsOfNewLeader() {
    long time = draft.anyTime();
    draft.burst(time, 5, 2 * PlanDraft.MILLI, Action.LEADER);
    draft.at(
        time, draft.chance(0.5) ? new Action.StepDown() : new Action.Transfer(draft.anyServer()));
    draft.at(time + draft.shortDelay(), new Action.Campaign(draft.anyServer()));
    draft.repeat(
        40,
        () -> draft.at(
            time + draft.random().nextLong(20 * PlanDraft.MILLI),
            new Action.Read(
                draft.chance(0.5) ? Action.LEADER : draft.anyServer(),
                draft.chance(0.3) ? Freshness.LEASE : Freshness.LINEARIZABLE,
                draft.anySeed())));
    draft.burst(time, 20, 20 * PlanDraft.MILLI, Action.LEADER);
    draft.repairAll(time + draft.someDelay());
  }

  /** The leader's clock is as slow as allowed, and all other clocks are as fast as allowed. */
  private void clocksApart() {
    if (!draft.settings().leases()) {
      return;
    }
    long time = draft.anyTime();
    double drift = draft.settings().drift() * 0.98;
    draft.servers().forEach(server -> draft.at(time, new Action.ClockRate(server, 1 + drift)));
    draft.at(time, new Action.ClockRate(Action.LEADER, 1 - drift));
    long cut = time + draft.timeout();
    draft.at(cut, new Action.Partition(List.of(Action.LEADER)));
    elections(cut + draft.timeout() / 2);
    draft.repairAll(cut + 4 * draft.timeout());
    draft
        .servers()
        .forEach(server -> draft.at(cut + 4 * draft.timeout(), new Action.ClockRate(server, 1)));
  }

  /** Voters restart just after they have promised the leader to ignore candidates. */
  private void forgottenPromises() {
    long time = draft.anyTime();
    NodeId leader = draft.anyServer();
    draft.at(time, new Action.Transfer(leader));
    long cut = time + draft.timeout();
    draft.at(cut, new Action.Partition(List.of(leader)));
    for (NodeId server : draft.servers()) {
      if (!server.equals(leader)) {
        draft.at(cut + draft.shortDelay(), new Action.Crash(server, 1));
      }
    }
    draft.at(cut + 3 * PlanDraft.MILLI, new Action.RestartAll());
    elections(cut + 4 * PlanDraft.MILLI);
    draft.repairAll(cut + 2 * draft.timeout());
  }

  /** The answers of the followers reach the leader late. */
  private void lateAnswers() {
    long time = draft.anyTime();
    long late = draft.random().nextLong(draft.timeout());
    draft
        .servers()
        .forEach(server -> draft.at(time, new Action.SlowLink(server, Action.LEADER, late)));
    long cut = time + draft.timeout() + draft.random().nextLong(draft.timeout());
    draft.at(cut, new Action.Partition(List.of(Action.LEADER)));
    elections(cut + draft.timeout() / 2);
    draft.repairAll(cut + 4 * draft.timeout());
  }

  /** A restarted server receives answers to the requests that it sent before. */
  private void answersToAnEarlierLife() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    long late = 10 * PlanDraft.MILLI + draft.random().nextLong(draft.timeout());
    draft.at(time, new Action.SlowLink(Action.LEADER, server, late));
    draft.repeat(3, () -> read(server, time + draft.shortDelay()));
    long restarted = time + 4 * PlanDraft.MILLI;
    draft.at(restarted, new Action.Crash(server, 1));
    draft.at(restarted + 1, new Action.Restart(server));
    draft.burst(restarted, 20, late, Action.LEADER);
    draft.repeat(10, () -> read(server, restarted + draft.random().nextLong(2 * late)));
    draft.repairAll(restarted + 3 * late);
  }

  /** Many clients read from all servers while others write. */
  private void manyReadsThroughFollowers() {
    long time = draft.anyTime();
    draft.burst(time, 30, draft.timeout(), Action.LEADER);
    for (NodeId server : draft.servers()) {
      readMany(server, time + draft.random().nextLong(draft.timeout()));
    }
  }

  /** Many clients read from a follower that has not yet caught up. */
  private void manyReadsWhileCatchingUp() {
    long time = draft.anyTime();
    NodeId server = draft.anyServer();
    draft.at(time, new Action.Partition(List.of(server)));
    long back = time + draft.longDelay();
    draft.burst(time, 50, back - time, Action.LEADER);
    readMany(server, back - draft.shortDelay());
    draft.repairAll(back);
    draft.repeat(3, () -> readMany(server, back + draft.random().nextLong(draft.timeout())));
    draft.burst(back, 20, draft.timeout(), Action.LEADER);
  }

  private void readMany(NodeId server, long time) {
    int reads = 20 + draft.random().nextInt(400);
    draft.at(time, new Action.ReadMany(server, reads, draft.anySeed()));
  }

  private void read(NodeId server, long time) {
    draft.at(time, new Action.Read(server, Freshness.LINEARIZABLE, draft.anySeed()));
  }
}
