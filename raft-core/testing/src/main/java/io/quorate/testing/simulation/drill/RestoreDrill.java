// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static java.util.Objects.requireNonNull;

import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.BackupRestore;
import io.quorate.runtime.start.StartMode;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A member writes a backup while commands are under way. Later the whole cluster is lost, and new
 * servers begin with the backup. They must have the state of its last entry, and continue with
 * tokens above all earlier ones.
 *
 * <p>The backup is a real file in a temporary directory, outside the simulated disks.
 */
final class RestoreDrill<C, R, S extends StateMachine<C, R>> implements AutoCloseable {
  private static final int TIMEOUTS_TO_BACK_UP = 20;
  private static final int TIMEOUTS_TO_RETURN = 100;
  private static final int MAX_SEEDS = 3;

  private final World<C, R, S> world;
  private final SimulatedServers<C, R, S> servers;
  private final Run run;
  private final RandomGenerator random;
  private final Path directory;
  private final Path file;

  RestoreDrill(World<C, R, S> world, RandomGenerator random) throws IOException {
    this.world = world;
    this.servers = world.servers();
    this.run = world.clients().run();
    this.random = random;
    this.directory = Files.createTempDirectory("quorate-simulation");
    this.file = directory.resolve("backup");
  }

  /** Takes the backup, which must contain every command that was acknowledged before. */
  Backup backUp(HealthyCluster<C, R, S> cluster) {
    cluster.awaitAgreement();
    List<Incarnation<C, R, S>> members = cluster.members();
    Incarnation<C, R, S> member = members.get(random.nextInt(members.size()));
    cluster.awaitCommit();
    long acknowledged = run.oracle().reads().floor();
    CompletableFuture<Backup> backup = member.node().backup(file);
    var _ = world.clients().propose(member, 1);
    world.runUntil(backup::isDone, TIMEOUTS_TO_BACK_UP * world.settings().electionNanos());
    if (!backup.isDone() || backup.isCompletedExceptionally()) {
      throw new InvariantViolation(
          Property.FUTURES, member.node().id() + " cannot write a backup: " + backup);
    }
    run.oracle()
        .reads()
        .answered(
            "the backup of " + member.node().id(),
            acknowledged,
            backup.join().last().index());
    return backup.join();
  }

  /** Loses the cluster, and returns a new one that begins with the backup. */
  HealthyCluster<C, R, S> restore(HealthyCluster<C, R, S> cluster, Backup backup)
      throws IOException {
    run.tally().outcome("drill: restore");
    cluster.awaitAgreement();
    cluster.moveLeadership();
    HealthyCluster<C, R, S> restored = cluster.loseAllBut(List.of());
    world.clients().beginAnew(backup.last().index());
    NavigableMap<NodeId, String> seeds = newSeeds();
    seeds.keySet().forEach(id -> servers.add(id, StartMode.Seeds.of(seeds)));
    Server<C, R, S> first = requireNonNull(servers.find(seeds.firstKey()));
    servers.crash(first, 1);
    servers.wipe(first);
    write(first, seeds);
    servers.start(first);
    restored.awaitNewService();
    long limit = TIMEOUTS_TO_RETURN * world.settings().electionNanos();
    if (!world.runUntil(() -> areVoters(seeds.keySet()), limit)) {
      throw new InvariantViolation(
          Property.CONVERGENCE, "not all seeds of a restored cluster become voters");
    }
    restored.awaitAgreement();
    restored.awaitReads();
    return restored;
  }

  private NavigableMap<NodeId, String> newSeeds() {
    NavigableMap<NodeId, String> seeds = new TreeMap<>();
    IntStream.iterate(1, number -> number + 1)
        .mapToObj(Settings::server)
        .filter(id -> servers.find(id) == null)
        .limit(1 + random.nextInt(MAX_SEEDS))
        .forEach(id -> seeds.put(id, id + ":1"));
    return seeds;
  }

  private void write(Server<C, R, S> server, Map<NodeId, String> seeds) throws IOException {
    try (BackupReader reader = BackupReader.open(file);
        LogStorage log = server.disk().openLog();
        SnapshotStore snapshots = server.disk().openSnapshots()) {
      long clock = server.clock().wallClock().millis();
      new BackupRestore(log, snapshots, server.id(), seeds, random)
          .run(reader, clock, /* keepsIndex= */ true);
      long highest = run.oracle().tokens().highest();
      if (clock <= highest) {
        // The manual asks for this if the clock is behind that of an earlier repair.
        Recovery.continueTokensAfter(log, GroupId.FIRST, highest);
      }
    }
  }

  private boolean areVoters(Set<NodeId> seeds) {
    Incarnation<C, R, S> leader = servers.leader();
    return leader != null && leader.node().status().configuration().voters().containsAll(seeds);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(file);
    Files.delete(directory);
  }
}
