// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.core.api.CoreStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.simulation.disk.SimulatedDisk;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * A voter forgets votes and entries that a minority has never got, because it returns with an older
 * copy of its disk or with a damaged last batch. The servers that have those entries are away, but
 * return within the wait. All invariants stay in force, so no committed entry may be lost, and no
 * term may have two leaders.
 */
final class ForgetfulVoterDrill<C, R, S extends StateMachine<C, R>> {
  /** Longest absence in election timeouts. The last two of the wait are for the election. */
  private static final int SHORT_ABSENCE = 4;

  /** Longest absence after a start that has dropped a batch. */
  private static final int LONG_ABSENCE = 30;

  /** Time in which a short log reaches a follower. */
  private static final long CATCH_UP_NANOS = 5_000_000;

  private final World<C, R, S> world;
  private final SimulatedServers<C, R, S> servers;
  private final HealthyCluster<C, R, S> cluster;
  private final Set<NodeId> down;
  private final SplittableRandom random;
  private final long timeout;

  ForgetfulVoterDrill(World<C, R, S> world, HealthyCluster<C, R, S> cluster, Set<NodeId> down) {
    this.world = world;
    this.servers = world.servers();
    this.cluster = cluster;
    this.down = down;
    this.random = new SplittableRandom(~world.settings().seed());
    this.timeout = world.settings().electionNanos();
  }

  /** Runs the drill if all groups can spare a voter, as they must once a leader has noticed. */
  void run() throws IOException {
    cluster.awaitAgreement();
    List<NodeId> others = new ArrayList<>(cluster.configuration().voters());
    others.removeIf(id -> !cluster.runs(id));
    Collections.shuffle(others, random);
    Server<C, R, S> voter = server(others.removeLast());
    // No copy contains a database, and a server refuses one that does not fit its log.
    if (!canSpare(List.of(voter.id())) || requireNonNull(voter.incarnation()).database() != null) {
      return;
    }
    List<NodeId> behind = new ArrayList<>();
    for (NodeId id : others) {
      behind.add(id);
      if (!canSpare(behind)) {
        behind.remove(id);
      }
    }
    others.removeAll(behind);
    SimulatedDisk.Copy copy = voter.disk().new Copy();
    List<NodeId> deposed = having(behind, status -> status.role() == RaftRole.LEADER);
    goOnWithout(behind);
    servers.crash(voter, 0);
    // The two cases that no wait can cover: a deposed leader runs, or an election is under way.
    deposed.forEach(id -> servers.restart(server(id)));
    having(behind, status -> status.role() == RaftRole.CANDIDATE)
        .forEach(id -> servers.restart(server(id)));
    boolean dropsBatch = forget(voter, copy);
    world.network().mend();
    servers.start(voter);
    campaignIfHeld(behind);
    leaveAndReturn(others, voter, (dropsBatch ? LONG_ABSENCE : SHORT_ABSENCE) * timeout);
    campaignIfHeld(others);
    world.runFor(timeout * 9 / 8);
    campaignIfHeld(others); // With leases, a server refuses that for a timeout after its start.
    cluster.awaitLeader();
    cluster.awaitCommit();
    cluster.awaitAgreement();
    for (Group<C, R, S> group : world.furtherGroups()) {
      group.check(new HealthyCluster<>(world, group, down)::awaitCommit);
    }
  }

  private void goOnWithout(List<NodeId> behind) {
    if (random.nextBoolean()) {
      cluster.awaitCommit();
    }
    world.network().cut(behind, all());
    if (!world.settings().timers() && !world.settings().checkQuorum()) {
      // Nothing else would end the term of a leader that is cut off.
      behind.forEach(id -> requireNonNull(server(id).incarnation()).node().stepDown());
    }
    world.runFor(random.nextLong(4 * timeout));
    if (random.nextBoolean()) {
      cluster.moveLeadership();
    }
    for (Group<C, R, S> group : world.furtherGroups()) {
      group.check(new HealthyCluster<>(world, group, down)::awaitCommit);
    }
    cluster.awaitCommit();
  }

  /** Returns whether the voter has lost its last batch, and not all since the copy. */
  private boolean forget(Server<C, R, S> voter, SimulatedDisk.Copy copy) throws IOException {
    boolean dropsBatch = random.nextBoolean();
    if (dropsBatch) {
      copy.damageLastBatch(random.nextDouble());
    } else {
      copy.restore();
    }
    String what = dropsBatch ? "a damaged last batch" : "an older disk";
    world.clients().run().tally().outcome("drill: " + what);
    world.say("*** " + voter.id() + " has " + what);
    for (Group<C, R, S> group : world.groups()) {
      // What it has acknowledged before still counts for the leader of that term.
      group.oracle().wiped(voter.id());
      voter.deleteMachine(group.id()); // A server refuses a state that is ahead of its log.
    }
    return dropsBatch;
  }

  /** The others leave at once, or while the voter catches up. The voter may restart again. */
  private void leaveAndReturn(List<NodeId> others, Server<C, R, S> voter, long maxAbsence) {
    long end = world.now() + random.nextLong(maxAbsence / 2, maxAbsence);
    if (random.nextBoolean()) {
      RaftNode<?, ?> node = requireNonNull(voter.incarnation()).node();
      world.runUntil(() -> node.status().leader() != null, timeout / 2);
      world.runFor(random.nextLong(CATCH_UP_NANOS));
    }
    for (NodeId id : others) {
      switch (random.nextInt(4)) {
        case 0 -> world.network().cut(List.of(id), all());
        case 1 -> servers.crash(server(id), 1);
        default -> servers.crash(server(id), 0);
      }
    }
    // The minutes of the long wait pass on the wall clock, so a jump of it can end them.
    if (random.nextBoolean() && voter.clock().wallClock().isRight()) {
      world.runFor(random.nextLong(timeout));
      servers.restart(voter);
    }
    for (NodeId id : others) {
      world.runFor(Math.max(0, end - world.now()) / (id.equals(others.getLast()) ? 1 : 2));
      if (server(id).isDown()) {
        servers.start(server(id));
      }
    }
    world.network().mend();
  }

  /**
   * Asks these servers to campaign in groups without a leader, if they start no elections
   * themselves.
   */
  private void campaignIfHeld(List<NodeId> some) {
    for (NodeId id : world.settings().timers() ? List.<NodeId>of() : some) {
      for (Group<C, R, S> group : world.groups()) {
        Optional.ofNullable(server(id).incarnation(group.id()))
            .filter(_ -> group.leader() == null)
            .ifPresent(incarnation -> incarnation.node().campaign());
      }
    }
  }

  /** Returns the servers whose status in some group passes the test. */
  private List<NodeId> having(List<NodeId> some, Predicate<CoreStatus> test) {
    return some.stream()
        .filter(id -> world.groups().stream()
            .filter(group -> !group.isDeleted())
            .map(group -> group.oracle().stateOf(id).status())
            .anyMatch(status -> status != null && test.test(status)))
        .toList();
  }

  private boolean canSpare(List<NodeId> some) {
    return servers.canGoOn(id -> cluster.runs(id) && !some.contains(id));
  }

  private List<NodeId> all() {
    return servers.all().stream().map(Server::id).toList();
  }

  private Server<C, R, S> server(NodeId id) {
    return requireNonNull(servers.find(id));
  }
}
