// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.Applied;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.StartMode;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.client.Clients;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.Freshness;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a cluster works if nothing is broken. Within a number of election timeouts, the
 * cluster must elect a leader, commit commands, answer requests and agree.
 */
public final class HealthyCluster<C, R, S extends StateMachine<C, R>> {
  /** Servers that have just started may need several elections. */
  private static final int TIMEOUTS_TO_LEAD = 40;

  /** Snapshots are sent in parts, and lost parts are sent again after a second. */
  private static final int TIMEOUTS_TO_AGREE = 100;

  /** Additional time for delays that do not depend on the election timeout. */
  private static final long EXTRA_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Number of transfers that raise the term well above that of a server which misses them. */
  private static final int TRANSFERS = 3;

  private final World<C, R, S> world;
  private final Settings settings;
  private final SimulatedServers<C, R, S> servers;
  private final Group<C, R, S> group;
  private final Clients<C, R, S> clients;
  private final Set<NodeId> down;
  private final CommandOperator<C, R, S> operator;
  private final long timeout;
  private final long tokenAtCreation;

  /**
   * Creates the checks for a group of this world.
   *
   * @param down servers that stay down, and that need not do anything
   */
  public HealthyCluster(World<C, R, S> world, Group<C, R, S> group, Set<NodeId> down) {
    this.world = world;
    this.settings = world.settings();
    this.servers = world.servers();
    this.group = group;
    this.clients = group.clients();
    this.down = down;
    this.operator = new CommandOperator<>(world, group, down);
    this.tokenAtCreation = group.oracle().tokens().highest();
    this.timeout = settings.electionNanos();
  }

  /** Waits until there is a leader. */
  void awaitLeader() {
    long bound = TIMEOUTS_TO_LEAD * timeout + EXTRA_NANOS;
    if (!await(() -> group.leader() != null, bound)) {
      throw new InvariantViolation(
          Property.LEADER_AFTER_HEALING,
          "no leader was elected within " + bound / 1_000_000 + " ms");
    }
  }

  /**
   * Waits until the condition holds. Returns false if it does not hold in time.
   *
   * <p>If servers do not start elections themselves, an operator asks them to campaign, one after
   * the other, whenever there is no leader.
   */
  private boolean await(BooleanSupplier condition, long nanos) {
    long until = world.now() + nanos;
    while (world.now() < until) {
      if (world.runUntil(condition, Math.min(4 * timeout, until - world.now()))) {
        return true;
      }
      long decided = operator.lastDecided();
      operator.act();
      // Any number of commands may need a decision, one by one.
      if (operator.lastDecided() > decided || mayWaitForMissingVoter()) {
        until = world.now() + nanos;
      }
      if (!settings.timers() && group.leader() == null) {
        campaign();
      }
    }
    return condition.getAsBoolean();
  }

  /**
   * Returns whether an election may wait for minutes, because one voter has dropped a torn write
   * and another one is down. The bounds have room for the short wait after any other start.
   */
  private boolean mayWaitForMissingVoter() {
    return group.leader() == null
        && group.diskLossBudget().possibleConfigurations().stream()
            .map(each -> servers.all().stream()
                .filter(server -> each.isVoter(server.id()))
                .toList())
            .anyMatch(voters -> voters.stream().anyMatch(Server::isInLongWait)
                && !voters.stream().allMatch(Server::serves));
  }

  private void campaign() {
    for (Server<C, R, S> server : servers.all()) {
      Incarnation<C, R, S> incarnation = server.incarnation(group.id());
      if (incarnation != null) {
        // This includes removed voters, because one of them may have the only log that can win.
        incarnation.node().campaign();
        if (world.runUntil(() -> group.leader() != null, timeout)) {
          return;
        }
      }
    }
  }

  /** Waits until a new command is committed. */
  void awaitCommit() {
    long until = world.now() + TIMEOUTS_TO_LEAD * timeout + EXTRA_NANOS;
    long attempt = 0;
    while (world.now() < until) {
      Incarnation<C, R, S> leader = group.leader();
      if (leader == null) {
        awaitLeader();
        continue;
      }
      long last = leader.node().status().lastIndex();
      CompletableFuture<Applied<R>> probe = clients.propose(leader, --attempt);
      world.runUntil(probe::isDone, until - world.now());
      // A user's command may throw, and then wait for the decision of an operator.
      if (probe.state() == Future.State.SUCCESS
          || (!world.hasOwnCommands() && leader.node().status().commitIndex() > last)) {
        return;
      }
      world.runFor(timeout / 4);
    }
    throw new InvariantViolation(
        Property.COMMIT_AFTER_HEALING, "no new command was committed in time");
  }

  /** Checks that the newest entry has a time after this moment, as far as the clocks are right. */
  void requireTimeSince(long moment) {
    group.times().requireCaughtUp(configuration(), memberIds()::contains, moment);
  }

  /** Checks that a time of entries that is ahead stands still, once the leader knows the clocks. */
  void requireStandstillIfAhead() {
    if (hasRightClocks() && group.times().isAhead(world.now())) {
      long term = leader().node().status().term();
      world.runFor(2 * timeout);
      long moment = world.now();
      awaitCommit();
      if (leader().node().status().term() == term && hasRightClocks()) {
        group.times().requireStandstillSince(moment);
      }
      awaitAgreement();
    }
  }

  /** Returns whether the time of new entries must follow the right clocks. */
  boolean hasRightClocks() {
    return group.times().isReliable(configuration(), memberIds()::contains);
  }

  private List<NodeId> memberIds() {
    return members().stream().map(incarnation -> incarnation.node().id()).toList();
  }

  /**
   * Waits until no joint configuration is left, all requests have ended, and all members have
   * applied the whole log.
   */
  void awaitAgreement() {
    long bound = TIMEOUTS_TO_AGREE * timeout
        + 2 * TimeUnit.MILLISECONDS.toNanos(settings.requestMillis())
        + EXTRA_NANOS;
    if (!await(this::isJointLeft, bound)) {
      throw new InvariantViolation(Property.JOINT_LEFT, "a joint configuration is still in use");
    }
    if (!await(clients.requests()::allEnded, bound)) {
      throw new InvariantViolation(
          Property.FUTURES, "requests without an end: " + clients.requests().unended());
    }
    if (!await(this::isSettled, bound)) {
      throw new InvariantViolation(
          Property.CONVERGENCE, "some members have not applied the whole log");
    }
    running(configuration())
        .filter(incarnation -> !incarnation.isWitness())
        .forEach(incarnation -> group
            .oracle()
            .failures()
            .settled(incarnation.node().id(), incarnation.machine().newCommands()));
    for (NodeId member : configuration().members()) {
      Server<C, R, S> server = servers.find(member);
      if (server != null && !server.serves() && !server.isDiskLost() && !down.contains(member)) {
        throw new InvariantViolation(
            Property.CONVERGENCE, member + " is a member, but does not run");
      }
    }
  }

  /** Returns whether a timer of the state machine may add an entry within this time from now. */
  boolean mayTimerFireWithin(long nanos) {
    Instant latest = group
        .times()
        .latestAt(world.now() + nanos, servers.all().stream().map(Server::id).toList());
    return members().stream()
        .map(member -> member.machine().deadline())
        .anyMatch(deadline -> deadline != null && !deadline.isAfter(latest));
  }

  private boolean isJointLeft() {
    Incarnation<C, R, S> leader = group.leader();
    return leader != null && !leader.node().status().configuration().isJoint();
  }

  private boolean isSettled() {
    @Nullable Incarnation<C, R, S> leader = group.leader();
    if (leader == null) {
      return false;
    }
    RaftStatus status = leader.node().status();
    return status.configuration().isVoter(status.self())
        && status.commitIndex() == status.lastIndex()
        && servers.all().stream().noneMatch(operator::awaitsRestart)
        && running(status.configuration())
            .allMatch(incarnation -> isUpToDate(incarnation, status.lastIndex()));
  }

  /**
   * Returns whether a server has applied the whole log. A witness only knows that it is committed.
   */
  private static boolean isUpToDate(Incarnation<?, ?, ?> incarnation, long last) {
    RaftStatus status = incarnation.node().status();
    return (incarnation.isWitness() ? status.commitIndex() : status.lastApplied()) == last;
  }

  /** Waits until all members have answered a linearizable read. */
  void awaitReads() {
    for (Incarnation<C, R, S> member : members()) {
      CompletableFuture<?> read = clients.read(member, Freshness.LINEARIZABLE, 1);
      world.runUntil(read::isDone, 4 * timeout);
      if (!read.isDone() || read.isCompletedExceptionally()) {
        throw new InvariantViolation(
            Property.READS,
            member.node().id() + " does not answer in a healthy cluster: "
                + (read.isDone() ? read.handle((answer, failure) -> failure).join() : "open"));
      }
    }
  }

  /**
   * Waits until a leader service starts with a higher token than all before the creation of this
   * object, and the cluster works.
   */
  void awaitNewService() {
    if (!await(
        () -> group.oracle().tokens().highest() > tokenAtCreation,
        TIMEOUTS_TO_AGREE * timeout + EXTRA_NANOS)) {
      throw new InvariantViolation(
          Property.LEADER_AFTER_HEALING, "no leader service starts after a repair");
    }
    awaitCommit();
    awaitAgreement();
  }

  /** Starts a new server, and waits until it is a voter. */
  void addNewVoter() {
    NodeId newcomer = servers.unusedId();
    servers.add(newcomer, new StartMode.Join());
    CompletableFuture<?> change = leader().node().change(members -> members.addVoter(newcomer));
    if (!await(change::isDone, TIMEOUTS_TO_AGREE * timeout + EXTRA_NANOS)
        || change.isCompletedExceptionally()) {
      throw new InvariantViolation(
          Property.CONVERGENCE, newcomer + " does not become a voter: " + change);
    }
    awaitAgreement();
  }

  /** Asks the leader a few times to hand over, as far as there is a leader and a successor. */
  void moveLeadership() {
    for (int i = 0; i < TRANSFERS; i++) {
      Incarnation<C, R, S> leader = group.leader();
      if (leader != null) {
        world.runUntil(leader.node().transferLeadership()::isDone, timeout);
      }
      world.runFor(timeout / 2);
    }
  }

  /**
   * Kills all other servers for good, and waits until all requests have ended. Returns the checks
   * for the servers that remain or start later.
   */
  HealthyCluster<C, R, S> loseAllBut(List<NodeId> survivors) {
    Set<NodeId> lost = new TreeSet<>();
    for (Server<C, R, S> server : servers.all()) {
      if (!survivors.contains(server.id())) {
        lost.add(server.id());
        servers.crash(server, 0);
      }
    }
    long bound = 2 * TimeUnit.MILLISECONDS.toNanos(settings.requestMillis());
    if (!world.runUntil(clients.requests()::allEnded, bound)) {
      throw new InvariantViolation(
          Property.FUTURES, "requests without an end: " + clients.requests().unended());
    }
    return new HealthyCluster<>(world, group, lost);
  }

  /** Returns whether a server runs and has not stopped itself. */
  boolean runs(NodeId id) {
    Server<C, R, S> server = servers.find(id);
    return server != null && server.serves();
  }

  /** Checks that a member can take a snapshot. */
  void requireSnapshot(Incarnation<C, R, S> member) {
    CompletableFuture<?> snapshot = member.node().snapshot();
    world.runUntil(snapshot::isDone, 4 * timeout);
    if (!snapshot.isDone() || snapshot.isCompletedExceptionally()) {
      throw new InvariantViolation(
          Property.FUTURES, member.node().id() + " cannot take a snapshot: " + snapshot);
    }
  }

  /**
   * Checks that the cluster still has the same leader in the same term.
   *
   * @param why end of the message of a violation: the circumstances
   */
  void requireSameLeader(RaftStatus before, String why) {
    RaftStatus after = leader().node().status();
    if (!after.self().equals(before.self())) {
      throw new InvariantViolation(
          Property.STABLE_LEADER,
          after.self() + " has replaced the leader " + before.self() + " " + why);
    }
    if (after.term() != before.term()) {
      throw new InvariantViolation(
          Property.STABLE_TERM,
          "the term went from " + before.term() + " to " + after.term() + " " + why);
    }
  }

  /** Returns the leader, which must exist and be a voter. */
  Incarnation<C, R, S> leader() {
    Incarnation<C, R, S> leader = group.leader();
    if (leader == null
        || !leader.node().status().configuration().isVoter(leader.node().id())) {
      throw new InvariantViolation(
          Property.STABLE_LEADER, "the cluster has no leader that is a voter");
    }
    return leader;
  }

  /** Returns the configuration that the leader uses. */
  ClusterConfiguration configuration() {
    return leader().node().status().configuration();
  }

  /** Returns the running members with reliable disks and state machines. */
  List<Incarnation<C, R, S>> members() {
    ClusterConfiguration configuration = configuration();
    return running(configuration)
        .filter(incarnation -> !incarnation.isWitness())
        .filter(incarnation ->
            group.diskLossBudget().isReliable(incarnation.node().id(), configuration))
        .toList();
  }

  private Stream<Incarnation<C, R, S>> running(ClusterConfiguration configuration) {
    return servers.all().stream()
        .filter(server -> configuration.isMember(server.id()) && server.serves())
        .flatMap(server -> Stream.ofNullable(server.incarnation(group.id())));
  }
}
