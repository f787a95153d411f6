// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.disk.CrashPoint;
import java.util.List;

/** Draws faults that happen independently of each other. */
final class RandomFaults {
  private final PlanDraft draft;

  RandomFaults(PlanDraft draft) {
    this.draft = draft;
  }

  void draw() {
    processes();
    network();
    clocks();
    slowDisks();
    draft.repeat(
        draft.times(0.3, 2),
        () -> draft.at(
            draft.anyTime(), new Action.StallMachine(draft.anyServer(), draft.longDelay())));
    failingDisks();
    lostDisks();
  }

  private void processes() {
    draft.repeat(draft.times(0.7, 6), () -> {
      NodeId server = draft.anyServer();
      long time = draft.anyTime();
      draft.at(time, new Action.Crash(server, draft.keep()));
      draft.at(time + draft.someDelay(), new Action.Restart(server));
    });
    draft.repeat(draft.times(0.6, 5), this::crashAtOperation);
    draft.repeat(draft.times(0.25, 2), () -> {
      long time = draft.anyTime();
      for (NodeId server : draft.servers()) {
        draft.at(time + draft.shortDelay(), new Action.Crash(server, draft.keep()));
        draft.at(time + draft.someDelay(), new Action.Restart(server));
      }
    });
    draft.repeat(
        draft.times(0.4, 4),
        () -> draft.at(draft.anyTime(), new Action.Pause(draft.anyServer(), draft.someDelay())));
  }

  private void crashAtOperation() {
    CrashPoint[] points = CrashPoint.values();
    CrashPoint point = points[draft.random().nextInt(points.length)];
    int operation = 1 + draft.random().nextInt(6);
    restartLater(server -> new Action.CrashAt(server, operation, point, draft.keep()));
  }

  private void network() {
    draft.repeat(
        draft.times(0.6, 5),
        () -> mendLater(new Action.Partition(
            draft.chance(0.5) ? List.of(draft.anyServer()) : draft.someServers())));
    draft.repeat(
        draft.times(0.4, 3), () -> mendLater(new Action.Cut(draft.anyServer(), draft.anyServer())));
    draft.repeat(
        draft.times(0.3, 2),
        () -> mendLater(new Action.Bridge(draft.anyServer(), draft.someServers())));
    draft.repeat(draft.times(0.5, 3), this::weather);
  }

  private void mendLater(Action cut) {
    long time = draft.anyTime();
    draft.at(time, cut);
    draft.at(time + draft.someDelay(), new Action.Mend());
  }

  private void weather() {
    long time = draft.anyTime();
    double loss = draft.chance(0.6) ? draft.random().nextDouble() * 0.3 : 0;
    double duplicate = draft.chance(0.6) ? draft.random().nextDouble() * 0.3 : 0;
    double reorder = draft.chance(0.6) ? draft.random().nextDouble() * 0.5 : 0;
    long slowest =
        draft.chance(0.5) ? draft.random().nextLong(draft.timeout()) : 3 * PlanDraft.MILLI;
    draft.at(time, new Action.Weather(loss, duplicate, reorder, slowest));
    draft.at(time + draft.someDelay(), new Action.Weather(0, 0, 0, PlanDraft.MILLI));
  }

  private void clocks() {
    if (draft.settings().leases()) {
      // Clocks must not differ by more than the servers expect. Otherwise stale reads would be no
      // bug.
      double drift = draft.settings().drift() * 0.9;
      draft.repeat(
          draft.times(0.6, 5),
          () -> draft.at(
              draft.anyTime(),
              new Action.ClockRate(
                  draft.anyServer(), 1 + drift * (2 * draft.random().nextDouble() - 1))));
      return;
    }
    draft.repeat(
        draft.times(0.4, 4),
        () -> draft.at(
            draft.anyTime(),
            new Action.ClockRate(
                draft.anyServer(), Math.pow(10, 2 * draft.random().nextDouble() - 1))));
    draft.repeat(
        draft.times(0.4, 4),
        () ->
            draft.at(draft.anyTime(), new Action.ClockJump(draft.anyServer(), draft.someDelay())));
  }

  private void slowDisks() {
    draft.repeat(draft.times(0.4, 3), () -> {
      NodeId server = draft.anyServer();
      long time = draft.anyTime();
      long micros = draft.random().nextLong(draft.timeout());
      draft.at(time, new Action.SlowDisk(server, micros));
      draft.at(
          time + draft.someDelay(), new Action.SlowDisk(server, draft.settings().diskMicros()));
    });
    draft.repeat(
        draft.times(0.4, 3),
        () -> draft.at(draft.anyTime(), new Action.HangDisk(draft.anyServer(), draft.someDelay())));
  }

  private void failingDisks() {
    draft.repeat(draft.times(0.3, 2), () -> {
      NodeId server = draft.anyServer();
      long time = draft.anyTime();
      long free = time + draft.someDelay();
      draft.at(time, new Action.FullDisk(server, true));
      draft.at(free, new Action.FullDisk(server, false));
      draft.at(free + draft.someDelay(), new Action.Restart(server));
    });
    draft.repeat(
        draft.times(0.3, 2),
        () -> restartLater(server -> new Action.FailSync(server, draft.keep())));
    draft.repeat(
        draft.times(0.3, 2), () -> restartLater(server -> new Action.FailReads(server, 1)));
  }

  private void lostDisks() {
    draft.repeat(
        draft.times(0.2, 2),
        () -> replaceLater(server -> new Action.Rot(server, draft.random().nextDouble())));
    draft.repeat(
        draft.times(0.15, 1),
        () -> replaceLater(server -> new Action.Misdirect(server, draft.random().nextDouble())));
    draft.repeat(draft.times(0.15, 1), () -> replaceLater(Action.LoseWrite::new));
    draft.repeat(
        draft.times(0.15, 1),
        () ->
            replaceLater(server -> new Action.RotSnapshot(server, draft.random().nextDouble())));
    draft.repeat(draft.times(0.4, 2), () -> draft.replace(draft.anyServer(), draft.anyTime()));
  }

  private interface OnServer {
    Action of(NodeId server);
  }

  private void restartLater(OnServer fault) {
    NodeId server = draft.anyServer();
    long time = draft.anyTime();
    draft.at(time, fault.of(server));
    draft.at(time + draft.someDelay(), new Action.Restart(server));
  }

  /**
   * Damages a disk and restarts the server, which may refuse to start. Often replaces the server in
   * the end.
   */
  private void replaceLater(OnServer fault) {
    NodeId server = draft.anyServer();
    long crashed = draft.anyTime() + draft.someDelay();
    long restarted = crashed + draft.someDelay();
    draft.at(crashed - Math.min(crashed, draft.someDelay()), fault.of(server));
    draft.at(crashed, new Action.Crash(server, 1));
    draft.at(restarted, new Action.Restart(server));
    if (draft.chance(0.7)) {
      draft.replace(server, restarted + draft.someDelay());
    }
  }
}
