// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Drills for a further group on servers that work. An idle group must become quiescent, and must
 * notice that the server of its leader has died.
 */
final class QuiescenceDrills<C, R, S extends StateMachine<C, R>> {
  /** Time in which an idle group must become quiescent, in election timeouts. */
  private static final int TIMEOUTS_TO_BECOME_QUIESCENT = 100;

  private static final int TIMEOUTS_TO_CHANGE = 100;

  private static final int QUIESCENT_TIMEOUTS = 6;

  private static final int BROKEN_TIMEOUTS = 10;

  /** Longest time for a message and its answer, on servers without delays. */
  private static final long ROUND_TRIP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /** More than the time after which a server repeats the announcement of its attributes. */
  private static final long ANNOUNCEMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** More than the time after which a sender asks for the answer to a part of a snapshot. */
  private static final long CHUNK_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(1250);

  private final World<C, R, S> world;
  private final Group<C, R, S> group;
  private final Set<NodeId> down;
  private final HealthyCluster<C, R, S> cluster;
  private final long timeout;

  /**
   * Creates the drills for a group.
   *
   * @param down servers that stay down
   */
  QuiescenceDrills(World<C, R, S> world, Group<C, R, S> group, Set<NodeId> down) {
    this.world = world;
    this.group = group;
    this.down = down;
    this.cluster = new HealthyCluster<>(world, group, down);
    this.timeout = world.settings().electionNanos();
  }

  void run() {
    cluster.awaitLeader();
    cluster.awaitAgreement();
    cluster.awaitCommit();
    replaceLostVoters();
    cluster.awaitAgreement();
    new TimerDrill<>(world, group, cluster).run();
    stayIdle();
    if (world.settings().has(RunFeature.BROKEN_LINK)) {
      breakLink();
    }
    loseLastEntry();
    loseLeader();
  }

  /**
   * Removes the voters whose disks were lost, and adds them again. A group with such voters never
   * becomes quiescent, because an operator must repair it.
   */
  private void replaceLostVoters() {
    ClusterConfiguration configuration = cluster.configuration();
    for (NodeId voter : configuration.voters()) {
      if (!down.contains(voter) && !group.diskLossBudget().isReliable(voter, configuration)) {
        change(change -> change.remove(voter));
        change(change -> change.addVoter(voter));
      }
    }
  }

  private void change(UnaryOperator<MembershipChange> change) {
    CompletableFuture<?> changed = cluster.leader().node().change(change);
    world.runUntil(changed::isDone, TIMEOUTS_TO_CHANGE * timeout);
    if (!changed.isDone() || changed.isCompletedExceptionally()) {
      throw new InvariantViolation(
          Property.CONVERGENCE, "a voter with a new disk cannot be replaced: " + changed);
    }
  }

  /** Checks that the idle group sends no messages after a while, and keeps its leader. */
  private void stayIdle() {
    cluster.awaitAgreement();
    awaitQuiescence();
    RaftStatus before = cluster.leader().node().status();
    long sent = sentWithoutNotices();
    long notices = world.network().noticesSent(group.id());
    boolean mayWake = cluster.mayTimerFireWithin(QUIESCENT_TIMEOUTS * timeout);
    world.runFor(QUIESCENT_TIMEOUTS * timeout);
    cluster.requireSameLeader(before, "although the group was quiescent");
    if (sentWithoutNotices() == sent || mayWake) {
      if (world.network().noticesSent(group.id()) > notices) {
        requireEndOfNotices(before);
      }
      return;
    }
    throw new InvariantViolation(
        Property.RESOURCES,
        "a quiescent group has sent " + (sentWithoutNotices() - sent) + " messages");
  }

  /**
   * Leaves out the comparison of the last state and the end of commit coalescing. They follow about
   * a second after the last entry, and wake nobody.
   */
  private long sentWithoutNotices() {
    return sent() - world.network().noticesSent(group.id());
  }

  private void requireEndOfNotices(RaftStatus before) {
    long trailing = TimeUnit.SECONDS.toNanos(3);
    world.runFor(trailing);
    long notices = world.network().noticesSent(group.id());
    world.runFor(trailing);
    if (world.network().noticesSent(group.id()) > notices
        && cluster.leader().node().status().lastIndex() == before.lastIndex()) {
      throw new InvariantViolation(
          Property.RESOURCES, "a quiescent group keeps sending digests or consents");
    }
  }

  /** Waits until the group is quiescent, unless its timers keep it awake. */
  private void awaitQuiescence() {
    long firings = group.oracle().timers().firings();
    for (int i = 0; i < TIMEOUTS_TO_BECOME_QUIESCENT; i++) {
      long before = sent();
      world.runFor(Math.max(timeout, ANNOUNCEMENT_NANOS));
      if (sent() == before && !isSnapshotUnderWay()) {
        return;
      }
    }
    if (group.oracle().timers().firings() == firings) {
      throw new InvariantViolation(Property.RESOURCES, "an idle group does not become quiescent");
    }
  }

  /**
   * Returns whether a running server may still be receiving a snapshot. After a lost part, the
   * transfer pauses for a second. Its end wakes the group.
   */
  private boolean isSnapshotUnderWay() {
    return world.servers().all().stream()
        .filter(server -> server.serves() && server.incarnation(group.id()) != null)
        .anyMatch(server ->
            world.network().isChunkSentWithin(group.id(), server.id(), CHUNK_RETRY_NANOS));
  }

  /**
   * Returns the number of messages without parts of snapshots and their answers. A designated
   * server offers its snapshot for a while to members that are down, and repeats one that has
   * failed.
   */
  private long sent() {
    return world.network().sent(group.id())
        - world.network().chunksSent(group.id())
        - world.network().chunksAnswered(group.id());
  }

  /**
   * Breaks the link between the leader and one follower of the quiescent group, in one direction or
   * in both. The follower misses the leader's server, but the others must not help it to an
   * election.
   */
  private void breakLink() {
    RaftStatus before = cluster.leader().node().status();
    NodeId leader = before.self();
    List<NodeId> spare = before.configuration().voters().stream()
        .filter(voter -> !voter.equals(leader) && !down.contains(voter))
        .filter(voter ->
            group.diskLossBudget().hasQuorum(node -> !down.contains(node) && !node.equals(voter)))
        .toList();
    if (spare.isEmpty()) {
      return;
    }
    SplittableRandom random =
        new SplittableRandom(world.settings().seed() + group.id().value());
    NodeId follower = spare.get(random.nextInt(spare.size()));
    switch (random.nextInt(4)) {
      case 0 -> world.network().cut(leader, follower);
      case 1 -> world.network().cut(follower, leader);
      default -> world.network().cut(List.of(leader), List.of(follower));
    }
    String why = "although only the link between " + leader + " and " + follower + " broke";
    world.runFor(BROKEN_TIMEOUTS * timeout);
    cluster.requireSameLeader(before, why);
    cluster.awaitCommit();
    world.network().mend();
    cluster.awaitAgreement();
    awaitQuiescence();
    cluster.requireSameLeader(before, why);
  }

  /**
   * Drops the message with a new entry to a follower that has just agreed to be quiescent. The
   * group must stay awake until the follower has the entry.
   */
  private void loseLastEntry() {
    cluster.awaitCommit();
    cluster.awaitAgreement();
    Incarnation<C, R, S> leader = cluster.leader();
    NodeId self = leader.node().id();
    long heartbeats = group.quiescentHeartbeats();
    world.runUntil(
        () -> group.quiescentHeartbeats() > heartbeats, TIMEOUTS_TO_BECOME_QUIESCENT * timeout);
    world.runFor(ROUND_TRIP_NANOS);
    cluster.members().stream()
        .map(member -> member.node().id())
        .filter(member -> !member.equals(self))
        .findFirst()
        .ifPresent(follower -> world.network().cut(self, follower));
    CompletableFuture<?> command = group.clients().propose(leader, 1);
    world.runUntil(command::isDone, timeout / 4);
    world.network().mend();
    cluster.awaitAgreement();
  }

  /**
   * Kills the server of the leader while the group is quiescent. The others must elect a new leader
   * without any request of a client.
   */
  private void loseLeader() {
    Server<C, R, S> lost = world.servers().find(cluster.leader().node().id());
    if (lost == null
        || !world.servers().canGoOn(node -> !down.contains(node) && !node.equals(lost.id()))) {
      return;
    }
    awaitQuiescence();
    boolean losesPower = world.settings().seed() % 2 == 0;
    world.servers().crash(lost, losesPower ? 0 : 1);
    cluster.awaitLeader();
    cluster.awaitCommit();
    world.servers().start(lost);
    cluster.awaitAgreement();
    awaitQuiescence();
  }
}
