// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.disk.SimulatedDisk;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Checks that a follower whose own log fills its small disk makes room without an operator, and
 * catches up. The drill prefers a witness, because a witness cannot take a snapshot itself.
 */
public final class SmallDiskDrill<C, R, S extends StateMachine<C, R>> {
  /** Room for an empty log, and for the three segments after which a full disk has room again. */
  private static final long DISK_BYTES = 5L * SimulatedDisk.SEGMENT_BYTES;

  private static final int IN_FLIGHT = 8;
  private static final int MAX_COMMANDS = 400;

  private static final long MAX_WAIT_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final World<C, R, S> world;
  private final HealthyCluster<C, R, S> cluster;

  public SmallDiskDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.cluster = cluster;
  }

  /**
   * Runs the drill if the state machine takes snapshots and the leader has a follower. It needs
   * many commands, so only a third of the runs without a witness have it.
   */
  public void run() {
    if (!world.settings().witness() && world.settings().seed() % 3 != 0) {
      return;
    }
    cluster.awaitAgreement();
    Incarnation<C, R, S> leader = cluster.leader();
    if (leader.machine().hasSnapshots()) {
      world.servers().all().stream()
          .filter(server -> server.serves() && !leader.equals(server.incarnation()))
          .filter(server -> cluster.configuration().isMember(server.id()))
          .max(Comparator.comparing(server -> world.settings().isWitness(server.id())))
          .ifPresent(this::run);
    }
  }

  private void run(Server<C, R, S> server) {
    world.say("*** the disk of " + server.id() + " shrinks");
    server.disk().limitLog(DISK_BYTES);
    if (world.settings().seed() % 2 == 1 && canRestart(server)) {
      fillAndRestart(server);
    } else {
      // A snapshot replaces new entries, including some for which the follower has no room.
      long goal = status(server).lastIndex() + 2 * IN_FLIGHT;
      writeUntil(() -> status(server).firstIndex() > goal);
    }
    cluster.awaitAgreement();
    if (!world.runUntil(() -> !status(server).diskFull(), MAX_WAIT_NANOS)) {
      throw new InvariantViolation(
          Property.CONVERGENCE,
          "the disk of " + server.id() + " stays full with " + server.disk().logFiles()
              + " log files for entries of " + server.disk().liveBytes() + " bytes");
    }
    cluster.awaitCommit();
    cluster.awaitAgreement();
    server.disk().mend();
  }

  private boolean canRestart(Server<C, R, S> server) {
    return !world.settings().isWitness(server.id())
        && !server.isDiskLost()
        && world.servers().canGoOn(id -> cluster.runs(id) && !id.equals(server.id()));
  }

  /**
   * Fills the disk while the state machine hangs. After the restart, the follower does not know
   * that its entries are committed, and the leader may have compacted them.
   */
  private void fillAndRestart(Server<C, R, S> server) {
    requireNonNull(server.incarnation()).workers().hang("apply", world.now() + MAX_WAIT_NANOS);
    writeUntil(() -> {
      Incarnation<C, R, S> leader = world.group().leader();
      return leader != null
          && status(server).diskFull()
          && leader.node().status().firstIndex() > status(server).lastIndex() + 1;
    });
    world.servers().crash(server, 0);
    world.servers().start(server);
  }

  private RaftStatus status(Server<C, R, S> server) {
    return requireNonNull(server.incarnation()).node().status();
  }

  /** Writes without a pause. */
  private void writeUntil(BooleanSupplier isDone) {
    Deque<CompletableFuture<?>> open = new ArrayDeque<>();
    for (int seed = 0; seed < MAX_COMMANDS && !isDone.getAsBoolean(); seed++) {
      Incarnation<C, R, S> leader = world.group().leader();
      if (leader == null) {
        return;
      }
      open.add(world.clients().propose(leader, seed));
      if (open.size() == IN_FLIGHT) {
        world.runUntil(open.remove()::isDone, MAX_WAIT_NANOS);
      }
    }
  }
}
