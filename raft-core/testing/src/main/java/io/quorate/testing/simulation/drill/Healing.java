// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.StateMachine;
import io.quorate.backup.Backup;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.Group;
import io.quorate.testing.simulation.world.ResidentHost;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The second phase of a run. Mends everything that was broken, and starts enough servers for a
 * majority. The cluster must then recover by itself and pass the {@link Drills}.
 */
public final class Healing<C, R, S extends StateMachine<C, R>> {
  private final World<C, R, S> world;
  private final Settings settings;
  private final SimulatedServers<C, R, S> servers;
  private final Set<NodeId> down = new HashSet<>();

  public Healing(World<C, R, S> world) {
    this.world = world;
    this.settings = world.settings();
    this.servers = world.servers();
  }

  /** Heals the cluster and runs all drills. */
  public void run() {
    heal();
    HealthyCluster<C, R, S> cluster = new HealthyCluster<>(world, world.group(), down);
    cluster.awaitLeader();
    // An idle cluster must recover by itself, before any client sends a request.
    cluster.awaitAgreement();
    long before = world.now();
    cluster.awaitCommit();
    cluster.requireTimeSince(before);
    cluster.awaitAgreement();
    cluster.requireStandstillIfAhead();
    raiseVersion(cluster);
    LateThrowCheck.run(world.workload(), cluster.leader().machine().machine(), settings.seed());
    ResidentHost<C, R, S> residents = world.residents();
    if (residents != null) {
      raiseVersionOnceAnnounced(cluster);
      residents.drill(); // The other drills need a cluster without requests.
      return;
    }
    if (settings.witness() && !world.hasOwnCommands()) {
      return; // Beside a witness, a command that throws waits for a voter that a drill cuts off.
    }
    if (settings.preVote()) {
      // Without pre-votes, an isolated or removed server may depose the leader at any time
      // (§4.2.3).
      new TimerDrill<>(world, world.group(), cluster).run();
      new Drills<>(world, cluster).run();
      if (settings.has(RunFeature.KEPT_JOINT)) {
        new JointDrill<>(world, cluster).run();
      }
    }
    for (Group<C, R, S> group : world.furtherGroups()) {
      group.check(new QuiescenceDrills<>(world, group, down)::run);
    }
    if (settings.preVote() && settings.seed() % 2 == 1 && world.hasOwnCommands()) {
      new SlowLinkDrill<>(world, cluster).run();
    }
    runDrillsOfFeatures(cluster);
    new IdleServerChecks<>(world, world.groups(), down).check();
    if (settings.has(RunFeature.SMALL_DISK) && world.hasOwnCommands()) {
      new SmallDiskDrill<>(world, new HealthyCluster<>(world, world.group(), down)).run();
    }
    try {
      HealthyCluster<C, R, S> rest = loseServersForGood(cluster);
      // The mark of a restarted voter is part of its pre-vote, and the old form lacks it.
      if (settings.has(RunFeature.FORGETFUL_VOTER)
          && settings.preVote()
          && !settings.has(RunFeature.OLD_FORMS)) {
        new ForgetfulVoterDrill<>(world, rest, down).run();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Asks again for the version of the state machine under test, if faults have prevented it. */
  private void raiseVersion(HealthyCluster<C, R, S> cluster) {
    Incarnation<C, R, S> leader = cluster.leader();
    int needed = leader.machine().hooks().neededClusterVersion();
    if (cluster.configuration().version() < needed) {
      CompletableFuture<?> raised = leader.node().change(change -> change.version(needed));
      world.clients().requests().track("version", leader, raised);
      cluster.awaitAgreement();
      cluster.awaitCommit();
      cluster.awaitAgreement();
    }
  }

  /** Many restarted members can need longer to announce their versions than a change waits. */
  private void raiseVersionOnceAnnounced(HealthyCluster<C, R, S> cluster) {
    int needed = cluster.leader().machine().hooks().neededClusterVersion();
    if (cluster.configuration().version() < needed) {
      world.runUntil(() -> false, TimeUnit.SECONDS.toNanos(2));
      cluster.awaitLeader();
      cluster.awaitAgreement();
      raiseVersion(cluster);
    }
  }

  private void runDrillsOfFeatures(HealthyCluster<C, R, S> cluster) {
    if (settings.has(RunFeature.WATCHES) && settings.preVote()) {
      new WatchDrill<>(world, cluster).run();
    }
    if (settings.has(RunFeature.MANY_FAILURES) && settings.durableState() && settings.preVote()) {
      new FailureDrill<>(world, cluster).run();
    }
    if (settings.has(RunFeature.LONG_TROUBLE) && settings.preVote() && world.hasOwnCommands()) {
      new BackoffDrill<>(world, cluster).run();
    }
    repeatKey(cluster);
    if (settings.has(RunFeature.CHANGE_FEED)) {
      new FeedDrill<>(world, cluster).run();
    }
    if (settings.has(RunFeature.DATABASE_OUTAGES) && settings.preVote() && world.hasOwnCommands()) {
      new DatabaseDrill<>(world, cluster).run();
    }
    if (settings.has(RunFeature.SINGLE_SEED) && settings.preVote()) {
      new SingleSeedDrill<>(world, cluster).run();
    }
  }

  /**
   * Runs the drills that end the further groups. The backup is older than a forced configuration.
   * Returns the cluster that remains.
   */
  private HealthyCluster<C, R, S> loseServersForGood(HealthyCluster<C, R, S> cluster)
      throws IOException {
    if (!settings.preVote()) {
      return cluster;
    }
    SplittableRandom random = new SplittableRandom(settings.seed());
    if (settings.has(RunFeature.RESTORE) && hasSnapshots(cluster)) {
      try (RestoreDrill<C, R, S> drill = new RestoreDrill<>(world, random)) {
        Backup backup = drill.backUp(cluster);
        return repeatKey(drill.restore(force(cluster, random), backup));
      }
    }
    return force(cluster, random);
  }

  private boolean hasSnapshots(HealthyCluster<C, R, S> cluster) {
    cluster.awaitAgreement();
    return cluster.leader().machine().hasSnapshots();
  }

  /** Returns the cluster that remains. */
  private HealthyCluster<C, R, S> force(HealthyCluster<C, R, S> cluster, SplittableRandom random) {
    if (!settings.has(RunFeature.FORCED_CONFIGURATION)) {
      return cluster;
    }
    return repeatKey(new ForceDrill<>(world, random).run(cluster));
  }

  private HealthyCluster<C, R, S> repeatKey(HealthyCluster<C, R, S> cluster) {
    if (settings.has(RunFeature.IDEMPOTENCY_KEYS) && settings.preVote()) {
      new KeyDrill<>(world, cluster).run();
    }
    return cluster;
  }

  private void heal() {
    world.network().mend();
    world.network().endWeather();
    world.clients().run().delays().mended();
    world.clients().run().database().mend();
    servers.mend();
    if (!settings.stayDown().isEmpty()) {
      servers.all().stream().filter(Server::isDown).forEach(this::leaveDown);
      settings.stayDown().forEach(id -> leaveDown(servers.find(id)));
    }
    for (Server<C, R, S> server : servers.all()) {
      boolean renewed = servers.renew(server);
      if (down.contains(server.id())) {
        servers.crash(server, 1);
      } else if (renewed || !server.serves() || server.isDiskLost()) {
        servers.revive(server);
      }
      server.forbidStop();
    }
    world.say("*** healed, these servers stay down: " + down);
  }

  /** Lets a server stay down if the others can go on without it. */
  private void leaveDown(@Nullable Server<C, R, S> server) {
    if (server != null) {
      down.add(server.id());
      if (!servers.haveFormed() || !servers.canGoOn(node -> !down.contains(node))) {
        down.remove(server.id());
      }
    }
  }
}
