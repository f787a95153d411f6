// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/**
 * Scripts about operators who restart the servers one by one, with other settings or another
 * release.
 */
final class RolloutScripts {
  /** Command size that rejects every command. */
  private static final int NO_COMMANDS = 8;

  private final PlanDraft draft;

  RolloutScripts(PlanDraft draft) {
    this.draft = draft;
  }

  List<Runnable> all() {
    return List.of(
        this::changeSettings,
        this::mixSettings,
        this::upgrade,
        this::raiseVersion,
        this::newCommandsTooEarly);
  }

  /** All servers get the same new settings, one after the other. */
  private void changeSettings() {
    long time = draft.anyTime();
    long pause = draft.someDelay();
    Action.ChangeSettings settings = settings(Action.IT);
    for (NodeId server : draft.servers()) {
      time += pause;
      draft.at(
          time,
          new Action.ChangeSettings(
              server,
              settings.electionMillis(),
              settings.heartbeatMillis(),
              settings.leases(),
              settings.maxApplyStallMillis(),
              settings.maxCommandBytes()));
      draft.burst(time, 3, pause + 1, Action.LEADER);
    }
    deposeLeader(time + pause);
  }

  /** Some servers have different settings when the leader is isolated. */
  private void mixSettings() {
    long time = draft.anyTime();
    for (NodeId server : draft.someServers()) {
      draft.at(time, settings(server));
    }
    deposeLeader(time + 3 * draft.timeout());
  }

  /**
   * Isolates the leader and elects another one as soon as possible, while clients still use the old
   * one.
   */
  private void deposeLeader(long time) {
    draft.burst(time - draft.timeout() / 2, 10, draft.timeout() / 2, Action.LEADER);
    draft.at(time, new Action.Partition(List.of(Action.LEADER)));
    for (int i = 1; i <= 20; i++) {
      draft.at(time + i * draft.timeout() / 10, new Action.Campaign(draft.anyServer()));
    }
    draft.burst(time, 20, 2 * draft.timeout(), Action.LEADER);
    draft.repairAll(time + 4 * draft.timeout());
  }

  private Action.ChangeSettings settings(NodeId server) {
    long election = draft.settings().electionMillis() * (1 + draft.random().nextInt(12)) / 4;
    long heartbeat = Math.max(1, election / (3 + draft.random().nextInt(8)));
    return new Action.ChangeSettings(
        server,
        election,
        heartbeat,
        draft.chance(0.7),
        election * (1 + draft.random().nextInt(10)),
        draft.chance(0.2) ? NO_COMMANDS : Settings.MAX_COMMAND_BYTES);
  }

  /** All servers get a new release before clients send commands that need it. */
  void upgrade() {
    long time = draft.anyTime();
    long pause = draft.someDelay();
    for (NodeId server : draft.servers()) {
      draft.at(time, new Action.Upgrade(server, 1));
      time += pause;
    }
    long upgraded = time;
    draft.repeat(5, () -> draft.proposeNew(upgraded + draft.someDelay(), 1));
  }

  /**
   * All servers get a new release. Meanwhile, operators ask for new and old versions of the
   * commands. Later, servers with the first release appear again.
   */
  private void raiseVersion() {
    int release = 1 + draft.random().nextInt(2);
    long time = draft.anyTime();
    for (NodeId server : draft.servers()) {
      draft.at(time, new Action.Upgrade(server, release));
      draft.at(time + draft.shortDelay(), new Action.RaiseVersion(release + 1));
      time += draft.someDelay();
    }
    long upgraded = time + draft.timeout();
    draft.repeat(3, () -> {
      draft.at(upgraded + draft.someDelay(), new Action.RaiseVersion(release + 1));
      draft.at(upgraded + draft.longDelay(), new Action.RaiseVersion(release));
    });
    draft.burst(upgraded, 20, 4 * draft.timeout(), Action.LEADER);
    if (draft.chance(0.5)) {
      NodeId newcomer = draft.join(upgraded);
      draft.at(upgraded + 2 * draft.timeout(), draft.change().voter(newcomer).build());
    } else {
      draft.at(upgraded + draft.longDelay(), new Action.Upgrade(draft.anyServer(), 0));
    }
  }

  /** Clients send commands that only some servers can apply. The others are upgraded later. */
  private void newCommandsTooEarly() {
    long time = draft.anyTime();
    draft.someServers().forEach(server -> draft.at(time, new Action.Upgrade(server, 2)));
    long sent = time + 2 * draft.timeout();
    draft.repeat(3, () -> draft.proposeNew(sent + draft.someDelay(), 2));
    draft.burst(sent, 10, 2 * draft.timeout(), Action.LEADER);
    long repaired = sent + draft.longDelay();
    for (NodeId server : draft.servers()) {
      draft.at(repaired + draft.someDelay(), new Action.Upgrade(server, 2));
    }
  }
}
