// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Checks that no pause between retries outlasts its cause (L9). A fault keeps a follower behind
 * until every backoff is long. Then the fault ends, and the cluster loses so many other servers
 * that the quorum needs this follower. A write must commit within a few election timeouts, besides
 * the time in which data arrive.
 */
final class BackoffDrill<C, R, S extends StateMachine<C, R>> {
  private enum Fault {
    FOLLOWER_LACKS_DESCRIPTORS,
    /** The follower has stored a snapshot, or a part of it, when the lack begins. */
    FOLLOWER_LACKS_DESCRIPTORS_LATER,
    LEADER_LACKS_DESCRIPTORS,
    FULL_DISK,
    /** The link breaks while data are on their way. */
    BROKEN_LINK
  }

  /** A pause that has doubled from 100 ms on has just reached 25 s after this time. */
  private static final long FAULT_NANOS = TimeUnit.SECONDS.toNanos(31);

  private static final int TIMEOUTS_TO_COMMIT = 6;

  /** Time for the pauses that do not depend on the election timeout: of a chunk, and of a disk. */
  private static final long FIXED_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long MAX_WAIT_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final World<C, R, S> world;
  private final HealthyCluster<C, R, S> cluster;
  private final SimulatedServers<C, R, S> servers;
  private final SplittableRandom random;
  private final long timeout;

  BackoffDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.cluster = cluster;
    this.servers = world.servers();
    this.random = new SplittableRandom(world.settings().seed()).split();
    this.timeout = world.settings().electionNanos();
  }

  /** Runs the drill if the cluster can spare a follower. */
  void run() {
    cluster.awaitAgreement();
    NodeId leader = cluster.leader().node().id();
    cluster.members().stream()
        .map(member -> member.node().id())
        .filter(id -> !id.equals(leader) && cluster.configuration().isVoter(id))
        .filter(id -> hasQuorumWithout(List.of(id)))
        .findFirst()
        .map(servers::find)
        .ifPresent(this::run);
  }

  private void run(Server<C, R, S> follower) {
    Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
    world.clients().run().tally().outcome("drill: a long fault ends");
    world.say("*** " + follower.id() + " falls behind, then " + fault);
    List<NodeId> members = cluster.configuration().members();
    leaveBehind(follower, members);
    begin(fault, follower, members);
    world.runFor(FAULT_NANOS);
    world.network().mend();
    servers.all().forEach(server -> server.disk().mend());
    if (random.nextBoolean()) {
      servers.restart(follower);
    }
    cluster.awaitLeader();
    world.network().cut(needlessBesides(follower.id()), members);
    requirePromptCommit(follower, fault);
    world.network().mend();
    cluster.awaitLeader();
    cluster.awaitAgreement();
  }

  /** Lets a follower miss entries, which a snapshot replaces if there are snapshots. */
  private void leaveBehind(Server<C, R, S> follower, List<NodeId> members) {
    world.network().cut(List.of(follower.id()), members);
    for (int i = 0; i < world.settings().trailing() + 2; i++) {
      cluster.awaitCommit();
    }
    // By now, the leader has stopped keeping entries for the follower.
    world.runFor(2 * timeout);
    cluster.awaitLeader();
    world.runUntil(cluster.leader().node().snapshot()::isDone, MAX_WAIT_NANOS);
    world.runFor(timeout);
    cluster.awaitLeader();
    world.network().mend();
  }

  private void begin(Fault fault, Server<C, R, S> follower, List<NodeId> members) {
    List<Long> before = progress(follower);
    BooleanSupplier hasData = () -> !progress(follower).equals(before);
    switch (fault) {
      case FOLLOWER_LACKS_DESCRIPTORS -> follower.disk().lackDescriptors();
      case FOLLOWER_LACKS_DESCRIPTORS_LATER -> {
        world.runUntil(hasData, MAX_WAIT_NANOS);
        follower.disk().lackDescriptors();
      }
      case LEADER_LACKS_DESCRIPTORS ->
        servers.all().stream()
            .filter(server -> cluster.leader().equals(server.incarnation()))
            .forEach(server -> server.disk().lackDescriptors());
      case FULL_DISK -> follower.disk().full(true);
      case BROKEN_LINK -> {
        world.runUntil(hasData, MAX_WAIT_NANOS);
        world.network().cut(List.of(follower.id()), members);
      }
    }
  }

  /** Returns as many servers as the leader and this follower can do without. */
  private List<NodeId> needlessBesides(NodeId follower) {
    NodeId leader = cluster.leader().node().id();
    List<NodeId> needless = new ArrayList<>();
    for (NodeId voter : cluster.configuration().voters()) {
      needless.add(voter);
      if (voter.equals(leader) || voter.equals(follower) || !hasQuorumWithout(needless)) {
        needless.remove(voter);
      }
    }
    return needless;
  }

  private boolean hasQuorumWithout(List<NodeId> missing) {
    return world.diskLossBudget().hasQuorum(id -> cluster.runs(id) && !missing.contains(id));
  }

  private void requirePromptCommit(Server<C, R, S> follower, Fault fault) {
    long allowed = TIMEOUTS_TO_COMMIT * timeout + FIXED_NANOS;
    long until = world.now() + MAX_WAIT_NANOS;
    long idle = 0;
    CompletableFuture<?> write = world.clients().propose(cluster.leader(), 0);
    while (write.state() != Future.State.SUCCESS) {
      if (idle > allowed || world.now() > until) {
        throw new InvariantViolation(
            Property.PROMPT_COMMIT,
            "the quorum needs " + follower.id() + ", and the fault " + fault + " has ended, but"
                + " nothing was committed or sent to it for " + idle / 1_000_000 + " ms");
      }
      if (write.isDone()) {
        cluster.awaitLeader(); // L1 limits the time for an election.
        write = world.clients().propose(cluster.leader(), idle);
      }
      List<Long> before = progress(follower);
      world.runFor(timeout / 4);
      idle += progress(follower).equals(before) ? timeout / 4 : 0;
    }
  }

  /** Returns numbers that change whenever data reach a server. */
  private List<Long> progress(Server<C, R, S> server) {
    Incarnation<C, R, S> incarnation = server.incarnation();
    RaftStatus status = incarnation == null ? null : incarnation.node().status();
    return List.of(server.disk().snapshotBytesWritten(), status == null ? 0 : status.lastIndex());
  }
}
