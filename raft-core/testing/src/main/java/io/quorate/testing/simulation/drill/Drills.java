// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.Applied;
import io.quorate.OverloadedException;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.StartMode;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.client.Clients;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Drills for a healthy cluster. Each drill creates a situation for which the correct behaviour is
 * exactly known.
 *
 * <p>{@link LeaderDrills} and {@link IsolationDrills} contain the drills of two topics, which this
 * class runs among its own. {@link Healing} runs this class and further drills.
 */
final class Drills<C, R, S extends StateMachine<C, R>> {
  /** Number of simultaneous proposals. */
  private static final int BURST = 20;

  /** Longest time for a message and its answer. */
  private static final long ROUND_TRIP_MICROS = 2000;

  /** Most messages for the entry of a timer, for each server on which it fires. */
  private static final int MESSAGES_OF_A_TIMER = 8;

  private static final int TIMEOUTS_TO_COMMIT = 100;

  private static final int IDLE_TIMEOUTS = 12;

  private static final int TIMEOUTS_TO_SEND = 100;

  private static final int TIMEOUTS_TO_JOIN = 30;

  /** Time after which a lost part of a snapshot has been sent again. */
  private static final long CHUNK_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(1100);

  private final World<C, R, S> world;
  private final Settings settings;
  private final SimulatedServers<C, R, S> servers;
  private final Clients<C, R, S> clients;
  private final SimulatedNetwork network;
  private final HealthyCluster<C, R, S> cluster;
  private final long timeout;

  Drills(World<C, R, S> world, HealthyCluster<C, R, S> cluster) {
    this.world = world;
    this.settings = world.settings();
    this.servers = world.servers();
    this.clients = world.clients();
    this.network = world.network();
    this.cluster = cluster;
    this.timeout = world.settings().electionNanos();
  }

  /**
   * Runs all drills that suit the settings. Some need much time, and therefore run only for a part
   * of the seeds.
   */
  void run() {
    IsolationDrills<C, R, S> isolation = new IsolationDrills<>(world, cluster);
    LeaderDrills<C, R, S> leadership = new LeaderDrills<>(world, cluster);
    if (world.hasOwnCommands()) {
      proposeMany();
    }
    stayIdle();
    isolation.isolateVoter();
    boolean snapshots = cluster.leader().machine().hasSnapshots();
    if (snapshots && settings.trailing() == 0) {
      isolation.catchUpBySnapshot();
    }
    leadership.transfer();
    isolation.transferToUnreachable();
    cluster.awaitReads();
    leadership.stepDownWithOpenRead();
    if (settings.seed() % 3 == 0) {
      addUnreachableVoter();
    }
    if (settings.seed() % 3 == 1 && world.hasOwnCommands()) {
      leadership.stallLeader();
      leadership.stallAll();
    }
    if (settings.seed() % 2 == 0) {
      restartAll(snapshots);
    }
  }

  /** Checks that the leader commits many simultaneous proposals and answers all of them. */
  private void proposeMany() {
    Incarnation<C, R, S> leader = cluster.leader();
    List<CompletableFuture<Applied<R>>> burst = new ArrayList<>();
    // All proposals must end before their timeout, even if the leader commits them one by one.
    long each = 4 * (settings.diskMicros() + settings.applyMicros() + ROUND_TRIP_MICROS);
    for (int i = 0; i < Math.min(BURST, 1 + settings.requestMillis() * 1000 / each); i++) {
      burst.add(clients.propose(leader, i));
    }
    CompletableFuture<?> all = CompletableFuture.allOf(burst.toArray(CompletableFuture[]::new));
    world.runUntil(all::isDone, TIMEOUTS_TO_COMMIT * timeout);
    for (CompletableFuture<Applied<R>> one : burst) {
      Throwable failure = one.isDone() ? one.handle((_, thrown) -> thrown).join() : null;
      boolean isExpected = failure == null || failure instanceof OverloadedException;
      if (!one.isDone() || !isExpected) {
        throw new InvariantViolation(
            Property.COMMIT_AFTER_HEALING,
            "a proposal to the leader of a healthy cluster failed: " + one + " " + failure);
      }
    }
    cluster.awaitAgreement();
  }

  /**
   * Checks that an idle cluster keeps its leader and its term, and sends little more than
   * heartbeats.
   */
  private void stayIdle() {
    awaitSnapshotStreams();
    RaftStatus before = cluster.leader().node().status();
    long newestSnapshot = newestSnapshot();
    long sent = network.sent(GroupId.FIRST);
    long chunks = network.chunksSent(GroupId.FIRST);
    long firings = world.group().oracle().timers().firings();
    long nanos = IDLE_TIMEOUTS * timeout;
    world.runFor(nanos);
    cluster.requireSameLeader(before, "although nothing happened");
    long beats = nanos / TimeUnit.MILLISECONDS.toNanos(settings.heartbeatMillis()) + 2;
    // The leader may send its newest snapshot to a witness in this time, and a designated server
    // one that it takes only now. Each part has an answer.
    boolean isSent =
        settings.witness() || (settings.designated() && newestSnapshot() > newestSnapshot);
    long parts = isSent ? network.chunksSent(GroupId.FIRST) - chunks : 0;
    long allowed = 4 * beats * servers.all().size() + 50 + 2 * parts;
    allowed += MESSAGES_OF_A_TIMER * (world.group().oracle().timers().firings() - firings);
    if (network.sent(GroupId.FIRST) - sent > allowed) {
      throw new InvariantViolation(
          Property.RESOURCES,
          "an idle cluster has sent " + (network.sent(GroupId.FIRST) - sent) + " messages in "
              + IDLE_TIMEOUTS + " election timeouts; at most " + allowed + " are expected");
    }
    requireDisksKnown();
    requireAttributesKnown();
  }

  private long newestSnapshot() {
    return cluster.members().stream()
        .mapToLong(member -> member.node().status().snapshotIndex())
        .max()
        .orElse(0);
  }

  /** Checks that the configuration contains the present attributes of each running member. */
  private void requireAttributesKnown() {
    for (Incarnation<C, R, S> member : cluster.members()) {
      NodeId id = member.node().id();
      Server<C, R, S> server = servers.find(id);
      Map<String, String> known = cluster.configuration().member(id).attributes();
      if (server != null && !known.equals(world.group().attributes(server))) {
        throw new InvariantViolation(
            Property.CONVERGENCE,
            "the configuration has outdated attributes of " + id + ": " + known);
      }
    }
  }

  /** Waits until no server sends a snapshot any more. */
  private void awaitSnapshotStreams() {
    for (int i = 0; i < TIMEOUTS_TO_SEND; i++) {
      long before = network.chunksSent(GroupId.FIRST);
      world.runFor(Math.max(timeout, CHUNK_RETRY_NANOS));
      if (network.chunksSent(GroupId.FIRST) == before) {
        return;
      }
    }
    throw new InvariantViolation(Property.RESOURCES, "servers do not stop sending snapshots");
  }

  /** Checks that the configuration names the disk of each running member. */
  private void requireDisksKnown() {
    ClusterConfiguration configuration = cluster.configuration();
    for (Incarnation<C, R, S> member : cluster.members()) {
      NodeId id = member.node().id();
      if (configuration.members().size() > 1 && !configuration.member(id).isDiskKnown()) {
        throw new InvariantViolation(
            Property.CONVERGENCE,
            "the configuration does not name the disk of " + id + ": " + configuration);
      }
    }
  }

  /**
   * Checks that a new voter first catches up as a learner. Until then, it does not count for any
   * quorum, and the cluster works although the new server is unreachable.
   */
  private void addUnreachableVoter() {
    NodeId newcomer = servers.unusedId();
    servers.add(newcomer, new StartMode.Join());
    Incarnation<C, R, S> leader = cluster.leader();
    network.cut(List.of(newcomer), cluster.configuration().members());
    CompletableFuture<ClusterConfiguration> change =
        leader.node().change(description -> description.addVoter(newcomer));
    world.runFor(2 * timeout);
    if (cluster.configuration().isVoter(newcomer)) {
      throw new InvariantViolation(
          Property.ONE_CHANGE, newcomer + " is a voter before the leader has reached it");
    }
    network.mend();
    awaitJoin(change, newcomer, leader.node().status().lastIndex());
    if (!change.isDone() || change.isCompletedExceptionally() || !change.join().isVoter(newcomer)) {
      throw new InvariantViolation(
          Property.CONVERGENCE, newcomer + " does not become a voter: " + change);
    }
    cluster.awaitAgreement();
  }

  /**
   * Waits for the change that adds a server. With a slow disk and a small window, a long log takes
   * any time. So the wait goes on as long as the server stores further entries up to this index.
   */
  private void awaitJoin(CompletableFuture<?> change, NodeId newcomer, long last) {
    long stored;
    do {
      stored = lastIndexOf(newcomer);
    } while (!world.runUntil(change::isDone, TIMEOUTS_TO_JOIN * timeout)
        && stored < Math.min(last, lastIndexOf(newcomer)));
  }

  private long lastIndexOf(NodeId id) {
    Server<C, R, S> server = servers.find(id);
    Incarnation<C, R, S> incarnation = server == null ? null : server.incarnation(GroupId.FIRST);
    return incarnation == null ? 0 : incarnation.node().status().lastIndex();
  }

  /** Restarts all members, from a snapshot if possible, and checks that the cluster works again. */
  private void restartAll(boolean snapshots) {
    List<Incarnation<C, R, S>> members = cluster.members();
    if (snapshots) {
      members.forEach(cluster::requireSnapshot);
    }
    for (Incarnation<C, R, S> member : members) {
      Server<C, R, S> server = servers.find(member.node().id());
      if (server != null && !server.isDiskLost()) {
        servers.crash(server, 0);
        servers.start(server);
      }
    }
    cluster.awaitLeader();
    cluster.awaitAgreement();
    cluster.awaitCommit();
    cluster.awaitAgreement();
    cluster.awaitReads();
  }
}
