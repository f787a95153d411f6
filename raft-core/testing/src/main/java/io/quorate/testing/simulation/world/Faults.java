// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.StoredSnapshot;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.network.ThrottledLink;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.run.Database;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.time.StaleLeaderDelays;
import io.quorate.testing.simulation.time.VirtualTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Injects the faults of a plan into servers, disks, clocks and the network. */
final class Faults<C, R, S extends StateMachine<C, R>> {
  private final VirtualTime time;
  private final SimulatedServers<C, R, S> servers;
  private final SimulatedNetwork network;
  private final Tally tally;
  private final StaleLeaderDelays delays;
  private final Database database;

  /** Time by which the other threads of a paused process resume before its core. */
  private final long loopLagMicros;

  Faults(Run run, SimulatedServers<C, R, S> servers, SimulatedNetwork network) {
    this.time = run.time();
    this.tally = run.tally();
    this.loopLagMicros =
        run.settings().has(RunFeature.REVERSALS) ? run.settings().snapshotMicros() + 1 : 0;
    this.delays = run.delays();
    this.database = run.database();
    this.servers = servers;
    this.network = network;
  }

  /** Injects a fault. Returns false if it makes no sense now. */
  boolean inject(Action.Fault fault) {
    if (fault instanceof Action.Mend) {
      network.mend();
      delays.mended();
      return true;
    }
    if (fault instanceof Action.Weather weather) {
      delays.weather(TimeUnit.MICROSECONDS.toNanos(weather.maxMicros()));
      network.weather(
          weather.loss(),
          weather.duplicate(),
          weather.reorder(),
          TimeUnit.MICROSECONDS.toNanos(weather.maxMicros()));
      return true;
    }
    if (fault instanceof Action.RestartAll) {
      boolean restarted = false;
      for (Server<C, R, S> server : List.copyOf(servers.all())) {
        restarted |= restart(server);
      }
      return restarted;
    }
    if (fault instanceof Action.Cut cut) {
      return onLink(cut.from(), cut.to(), network::cut);
    }
    if (fault instanceof Action.LoseLarge lose) {
      long bytes = ThrottledLink.HEADER_BYTES + lose.weight();
      return onLink(lose.from(), lose.to(), (from, to) -> network.loseAbove(from, to, bytes));
    }
    if (fault instanceof Action.LoseAcknowledgements lose) {
      return onLink(lose.from(), lose.to(), network::loseAcknowledgements);
    }
    if (fault instanceof Action.SlowLink slow) {
      long nanos = TimeUnit.MICROSECONDS.toNanos(slow.micros());
      delays.slowLink(nanos);
      return onLink(slow.from(), slow.to(), (from, to) -> network.slow(from, to, nanos));
    }
    return divide(fault) || injectIntoServer(fault);
  }

  private boolean divide(Action.Fault fault) {
    if (fault instanceof Action.Partition partition) {
      network.cut(servers.resolve(partition.side()), all());
      return true;
    }
    if (fault instanceof Action.Bridge bridge) {
      List<NodeId> middle = servers.resolve(List.of(bridge.middle()));
      List<NodeId> side = servers.resolve(bridge.side());
      List<NodeId> rest = all();
      rest.removeAll(middle);
      side.removeAll(middle);
      network.cut(side, rest);
      return true;
    }
    return false;
  }

  private boolean onLink(NodeId from, NodeId to, BiConsumer<NodeId, NodeId> action) {
    List<NodeId> ends = servers.resolve(List.of(from, to));
    if (ends.size() < 2) {
      return false;
    }
    action.accept(ends.get(0), ends.get(1));
    return true;
  }

  private List<NodeId> all() {
    List<NodeId> ids = new ArrayList<>();
    servers.all().forEach(server -> ids.add(server.id()));
    return ids;
  }

  private boolean injectIntoServer(Action.Fault fault) {
    if (fault instanceof Action.Deafen deafen) {
      return onServer(
          deafen.server(), server -> all().forEach(other -> network.cut(other, server.id())));
    }
    if (fault instanceof Action.Throttle throttle) {
      return onServer(
          throttle.server(), server -> throttle(server.id(), throttle.bytesPerSecond()));
    }
    if (fault instanceof Action.Crash crash) {
      return onServer(crash.server(), server -> servers.crash(server, crash.keep()));
    }
    if (fault instanceof Action.Restart restart) {
      return restart(servers.find(restart.server()));
    }
    if (fault instanceof Action.Wipe wipe) {
      return wipe(servers.find(wipe.server()));
    }
    if (fault instanceof Action.CrashAt crash) {
      return onServer(crash.server(), server -> crashAt(server, crash));
    }
    if (fault instanceof Action.Pause pause) {
      return servers.ifUp(pause.server(), incarnation -> {
        incarnation.workers().standStill(after(pause.micros()));
        long end = after(pause.micros() + loopLagMicros);
        if (loopLagMicros > 0) {
          incarnation.workers().hang("loop", end);
        }
        delays.paused(incarnation.node().id(), end);
      });
    }
    if (fault instanceof Action.ClockRate rate) {
      return onServer(rate.server(), server -> {
        server.clock().rate(rate.rate());
        server.clockChanged();
      });
    }
    if (fault instanceof Action.ClockJump jump) {
      return onServer(jump.server(), server -> {
        server.clock().leap(TimeUnit.MICROSECONDS.toNanos(jump.micros()));
        server.clockChanged();
      });
    }
    if (fault instanceof Action.StallMachine stall) {
      return servers.ifUp(
          stall.server(),
          incarnation -> incarnation.workers().hang("apply", after(stall.micros())));
    }
    if (fault instanceof Action.DatabaseDown down) {
      return database.mayFail()
          && servers.ifApplies(
              down.server(),
              incarnation ->
                  database.fail(incarnation.node().id(), after(down.micros()), down.declared()));
    }
    return injectIntoDisk(fault);
  }

  private void throttle(NodeId server, long bytesPerSecond) {
    delays.throttled();
    for (NodeId other : all()) {
      network.throttle(server, other, bytesPerSecond);
      network.throttle(other, server, bytesPerSecond);
    }
  }

  private boolean injectIntoDisk(Action.Fault fault) {
    if (fault instanceof Action.SlowDisk slow) {
      return servers.ifUp(slow.server(), incarnation -> {
        incarnation.workers().slow("log-writer", TimeUnit.MICROSECONDS.toNanos(slow.micros()));
        incarnation.workers().slow("log-reader", TimeUnit.MICROSECONDS.toNanos(slow.micros()));
      });
    }
    if (fault instanceof Action.HangDisk hang) {
      return servers.ifUp(
          hang.server(),
          incarnation -> incarnation.workers().hang("log-writer", after(hang.micros())));
    }
    if (fault instanceof Action.FullDisk full) {
      return onServer(full.server(), server -> server.disk().full(full.full()));
    }
    if (fault instanceof Action.FailSync fail) {
      return onServer(fail.server(), server -> {
        server.allowStop();
        server.disk().failNextSync(fail.keep());
      });
    }
    if (fault instanceof Action.FailReads fail) {
      return onServer(fail.server(), server -> {
        server.allowStop();
        server.disk().failReads(fail.times());
      });
    }
    if (fault instanceof Action.Rot rot) {
      return damageDisk(rot.server(), server -> server.disk().rot(rot.where()));
    }
    if (fault instanceof Action.Misdirect misdirect) {
      return damageDisk(
          misdirect.server(), server -> server.disk().misdirectNextWrite(misdirect.where()));
    }
    if (fault instanceof Action.LoseWrite lose) {
      return damageDisk(lose.server(), server -> server.disk().loseNextWrite());
    }
    if (fault instanceof Action.RotSnapshot rot) {
      return rotSnapshot(rot);
    }
    throw new IllegalArgumentException("unknown fault: " + fault);
  }

  private void crashAt(Server<C, R, S> server, Action.CrashAt crash) {
    server.disk().crashAt(crash.operation(), crash.point(), crash.keep(), () -> {
      tally.crash(crash.point());
      servers.crashed(server);
    });
  }

  private long after(long micros) {
    return time.now() + TimeUnit.MICROSECONDS.toNanos(micros);
  }

  /** Restarts a server that is down or has stopped itself. Returns false for all others. */
  private boolean restart(@Nullable Server<C, R, S> server) {
    if (server == null || server.serves()) {
      return false;
    }
    servers.restart(server);
    return true;
  }

  private boolean wipe(@Nullable Server<C, R, S> server) {
    if (server == null || !(server.isDiskLost() || servers.mayLose(server.id()))) {
      return false;
    }
    servers.crash(server, 1);
    servers.wipe(server);
    servers.start(server);
    return true;
  }

  private boolean rotSnapshot(Action.RotSnapshot rot) {
    Server<C, R, S> server = servers.find(rot.server());
    if (server == null) {
      return false;
    }
    List<StoredSnapshot> published = server.disk().publishedSnapshots(GroupId.FIRST);
    return !published.isEmpty()
        && damageDisk(rot.server(), any -> {
          try {
            server.disk().rotSnapshot(GroupId.FIRST, published.get(0), rot.where());
          } catch (IOException e) {
            throw new IllegalStateException("a published snapshot does not exist", e);
          }
        });
  }

  private boolean onServer(NodeId id, Consumer<Server<C, R, S>> action) {
    Server<C, R, S> server = servers.find(id);
    if (server == null || server.isDown()) {
      return false;
    }
    action.accept(server);
    return true;
  }

  /** Damages the disk of a server if the cluster can tolerate its loss. Returns false otherwise. */
  private boolean damageDisk(NodeId id, Consumer<Server<C, R, S>> action) {
    Server<C, R, S> server = servers.find(id);
    if (server == null || server.isDiskLost() || !servers.mayDamage(server.id())) {
      return false;
    }
    server.loseDisk();
    action.accept(server);
    return true;
  }
}
