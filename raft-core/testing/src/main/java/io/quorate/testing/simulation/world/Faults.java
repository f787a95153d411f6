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
    return switch (fault) {
      case Action.Mend _ -> {
        network.mend();
        delays.mended();
        yield true;
      }
      case Action.Weather weather -> {
        delays.weather(TimeUnit.MICROSECONDS.toNanos(weather.maxMicros()));
        network.weather(
            weather.loss(),
            weather.duplicate(),
            weather.reorder(),
            TimeUnit.MICROSECONDS.toNanos(weather.maxMicros()));
        yield true;
      }
      case Action.RestartAll _ -> {
        boolean restarted = false;
        for (Server<C, R, S> server : List.copyOf(servers.all())) {
          restarted |= restart(server);
        }
        yield restarted;
      }
      case Action.Cut cut -> onLink(cut.from(), cut.to(), network::cut);
      case Action.LoseLarge lose -> {
        long bytes = ThrottledLink.HEADER_BYTES + lose.weight();
        yield onLink(lose.from(), lose.to(), (from, to) -> network.loseAbove(from, to, bytes));
      }
      case Action.LoseAcknowledgements lose ->
        onLink(lose.from(), lose.to(), network::loseAcknowledgements);
      case Action.SlowLink slow -> {
        long nanos = TimeUnit.MICROSECONDS.toNanos(slow.micros());
        delays.slowLink(nanos);
        yield onLink(slow.from(), slow.to(), (from, to) -> network.slow(from, to, nanos));
      }
      case Action.Partition partition -> {
        network.cut(servers.resolve(partition.side()), all());
        yield true;
      }
      case Action.Bridge bridge -> {
        List<NodeId> middle = servers.resolve(List.of(bridge.middle()));
        List<NodeId> side = servers.resolve(bridge.side());
        List<NodeId> rest = all();
        rest.removeAll(middle);
        side.removeAll(middle);
        network.cut(side, rest);
        yield true;
      }
      case Action.Deafen deafen ->
        onServer(
            deafen.server(), server -> all().forEach(other -> network.cut(other, server.id())));
      case Action.Throttle throttle ->
        onServer(throttle.server(), server -> throttle(server.id(), throttle.bytesPerSecond()));
      case Action.Crash crash ->
        onServer(crash.server(), server -> servers.crash(server, crash.keep()));
      case Action.Restart restart -> restart(servers.find(restart.server()));
      case Action.Wipe wipe -> wipe(servers.find(wipe.server()));
      case Action.CrashAt crash -> onServer(crash.server(), server -> crashAt(server, crash));
      case Action.Pause pause ->
        servers.ifUp(pause.server(), incarnation -> {
          incarnation.workers().standStill(after(pause.micros()));
          long end = after(pause.micros() + loopLagMicros);
          if (loopLagMicros > 0) {
            incarnation.workers().hang("loop", end);
          }
          delays.paused(incarnation.node().id(), end);
        });
      case Action.ClockRate rate ->
        onServer(rate.server(), server -> {
          server.clock().rate(rate.rate());
          server.clockChanged();
        });
      case Action.ClockJump jump ->
        onServer(jump.server(), server -> {
          server.clock().leap(TimeUnit.MICROSECONDS.toNanos(jump.micros()));
          server.clockChanged();
        });
      case Action.StallMachine stall ->
        servers.ifUp(
            stall.server(),
            incarnation -> incarnation.workers().hang("apply", after(stall.micros())));
      case Action.DatabaseDown down ->
        database.mayFail()
            && servers.ifApplies(
                down.server(),
                incarnation ->
                    database.fail(incarnation.node().id(), after(down.micros()), down.declared()));
      case Action.SlowDisk slow ->
        servers.ifUp(slow.server(), incarnation -> {
          incarnation.workers().slow("log-writer", TimeUnit.MICROSECONDS.toNanos(slow.micros()));
          incarnation.workers().slow("log-reader", TimeUnit.MICROSECONDS.toNanos(slow.micros()));
        });
      case Action.HangDisk hang ->
        servers.ifUp(
            hang.server(),
            incarnation -> incarnation.workers().hang("log-writer", after(hang.micros())));
      case Action.FullDisk full ->
        onServer(full.server(), server -> server.disk().full(full.full()));
      case Action.FailSync fail ->
        onServer(fail.server(), server -> {
          server.allowStop();
          server.disk().failNextSync(fail.keep());
        });
      case Action.FailReads fail ->
        onServer(fail.server(), server -> {
          server.allowStop();
          server.disk().failReads(fail.times());
        });
      case Action.Rot rot -> damageDisk(rot.server(), server -> server.disk().rot(rot.where()));
      case Action.Misdirect misdirect ->
        damageDisk(
            misdirect.server(), server -> server.disk().misdirectNextWrite(misdirect.where()));
      case Action.LoseWrite lose ->
        damageDisk(lose.server(), server -> server.disk().loseNextWrite());
      case Action.RotSnapshot rot -> rotSnapshot(rot);
    };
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

  private void throttle(NodeId server, long bytesPerSecond) {
    delays.throttled();
    for (NodeId other : all()) {
      network.throttle(server, other, bytesPerSecond);
      network.throttle(other, server, bytesPerSecond);
    }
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
        && damageDisk(rot.server(), _ -> {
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
