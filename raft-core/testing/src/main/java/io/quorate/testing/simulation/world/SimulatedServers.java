// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.SnapshotStore;
import io.quorate.testing.invariant.CommittedIsDurable;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.disk.DiskObserver;
import io.quorate.testing.simulation.disk.PlannedReadFailure;
import io.quorate.testing.simulation.disk.PlannedSyncFailure;
import io.quorate.testing.simulation.disk.SimulatedCrash;
import io.quorate.testing.simulation.disk.SimulatedDisk;
import io.quorate.testing.simulation.machine.CannotApplyException;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.oracle.FirstViolation;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import io.quorate.testing.simulation.time.WallClock;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The servers of a run. Starts and kills them, and tells the oracles about both. */
public final class SimulatedServers<C, R, S extends StateMachine<C, R>> {
  private static final int NEWEST_RELEASE = Action.NO_RELEASE - 1;

  private final VirtualTime time;
  private final Settings settings;
  private final RaftConfig config;
  private final FirstViolation violations;
  private final Tally tally;
  private final SimulatedNetwork network;
  private final Map<NodeId, Server<C, R, S>> servers;
  private final List<Group<C, R, S>> groups;
  private final GroupRemovals<C, R, S> removals;

  /** Server that {@link Action#IT} stands for. */
  private @Nullable NodeId it;

  /** Highest version of the commands that an operator has asked for. */
  private int requestedVersion;

  private boolean mended;

  /**
   * Creates an object without servers.
   *
   * @param servers map for all servers, which the groups read
   * @param groups the first group and all further ones
   */
  SimulatedServers(
      Run run,
      SimulatedNetwork network,
      Map<NodeId, Server<C, R, S>> servers,
      List<Group<C, R, S>> groups) {
    this.time = run.time();
    this.settings = run.settings();
    this.config = settings.config();
    this.violations = run.violations();
    this.tally = run.tally();
    this.network = network;
    this.servers = servers;
    this.groups = groups;
    this.removals = new GroupRemovals<>(run, server -> crash(server, 1));
  }

  /** Returns the deletions of groups on these servers. */
  GroupRemovals<C, R, S> removals() {
    return removals;
  }

  public Collection<Server<C, R, S>> all() {
    return servers.values();
  }

  /**
   * Ends all delays and pending faults of the servers. Servers that start later have the newest
   * release and write snapshots without delay.
   */
  public void mend() {
    mended = true;
    for (Server<C, R, S> server : all()) {
      server.disk().mend();
      server.clock().rate(1);
      Incarnation<C, R, S> incarnation = server.incarnation();
      if (incarnation != null) {
        incarnation.workers().release();
      }
    }
  }

  /**
   * Gives a server the settings of the run and the newest release. Returns whether the server must
   * restart to use them.
   */
  public boolean renew(Server<C, R, S> server) {
    Incarnation<C, R, S> incarnation = server.incarnation();
    boolean outdated = incarnation != null
        && (incarnation.machine().needsUpgrade()
            || incarnation.machine().version() < neededVersion());
    boolean changed = !server.config().equals(config);
    server.configure(config);
    server.upgrade(NEWEST_RELEASE);
    return outdated || changed;
  }

  /** Returns the version of the commands that members may need. Seeds begin with their newest. */
  private int neededVersion() {
    return groups.stream()
        .flatMap(group -> servers.keySet().stream().map(group.oracle()::stateOf))
        .mapToInt(state -> state.disk().configuration().version())
        .reduce(requestedVersion, Math::max);
  }

  /** Records that the cluster may use this version of the commands from now on. */
  public void versionRequested(int version) {
    requestedVersion = Math.max(requestedVersion, version);
  }

  /** Sets the server that {@link Action#IT} stands for, or null for none. */
  void setIt(@Nullable NodeId server) {
    it = server;
  }

  /**
   * Returns the server with this id, or null. The id may also be {@link Action#LEADER} or
   * {@link Action#IT}.
   */
  public @Nullable Server<C, R, S> find(NodeId id) {
    NodeId real = id;
    if (id.equals(Action.LEADER)) {
      Incarnation<C, R, S> leader = leader();
      real = leader == null ? null : leader.node().id();
    } else if (id.equals(Action.IT)) {
      real = it;
    }
    return real == null ? null : servers.get(real);
  }

  /** Calls the action with the incarnation of a server. Returns false if the server is down. */
  public boolean ifUp(NodeId id, Consumer<Incarnation<C, R, S>> action) {
    Server<C, R, S> server = find(id);
    Incarnation<C, R, S> incarnation = server == null ? null : server.incarnation();
    if (incarnation == null) {
      return false;
    }
    action.accept(incarnation);
    return true;
  }

  /**
   * Calls the action with the incarnation of a server that has a state machine. Returns false if
   * the server is down or a witness.
   */
  public boolean ifApplies(NodeId id, Consumer<Incarnation<C, R, S>> action) {
    Server<C, R, S> server = find(id);
    return server != null && !settings.isWitness(server.id()) && ifUp(id, action);
  }

  /**
   * Returns the real ids of these servers, which may include {@link Action#LEADER} and
   * {@link Action#IT}. Leaves out servers that do not exist.
   */
  public List<NodeId> resolve(List<NodeId> some) {
    List<NodeId> ids = new ArrayList<>();
    for (NodeId id : some) {
      Server<C, R, S> server = find(id);
      if (server != null) {
        ids.add(server.id());
      }
    }
    return ids;
  }

  /**
   * Returns the running leader of the first group with the highest term, or null. The result is
   * also null while that leader is a witness.
   */
  public @Nullable Incarnation<C, R, S> leader() {
    return groups.get(0).leader();
  }

  /** Returns whether all groups tolerate the loss of this disk. */
  boolean mayLose(NodeId server) {
    // If the only seed lost its data, it would begin another cluster.
    boolean isOnlySeed =
        settings.seeded() && settings.voters() == 1 && server.equals(Settings.server(1));
    return !isOnlySeed && groups.stream().allMatch(group -> group.mayLose(server));
  }

  /**
   * Returns whether all groups tolerate damage of this disk.
   *
   * <p>Seeds that have no configuration yet tolerate the loss of every disk. But a damaged disk
   * still works for a while: it becomes part of the first configuration, and is lost afterwards.
   */
  boolean mayDamage(NodeId server) {
    ClusterConfiguration first = ClusterConfiguration.ofVoters(settings.firstVoters());
    boolean isForming = settings.seeded() && !haveFormed();
    return mayLose(server)
        && (!isForming
            || CommittedIsDurable.isQuorum(
                first, seed -> !seed.equals(server) && !isDiskLost(seed)));
  }

  private boolean isDiskLost(NodeId id) {
    Server<C, R, S> server = servers.get(id);
    return server == null || server.isDiskLost();
  }

  /** Returns whether all groups can go on if only these servers run. */
  public boolean canGoOn(Predicate<NodeId> running) {
    return presentGroups().allMatch(group -> group.diskLossBudget().canGoOn(running));
  }

  /** Returns whether all groups have committed an entry. Before that, they may need all seeds. */
  public boolean haveFormed() {
    return presentGroups().allMatch(group -> group.oracle().committed() > 0);
  }

  private Stream<Group<C, R, S>> presentGroups() {
    return groups.stream().filter(group -> !group.isDeleted());
  }

  /** Restarts a server, with an empty disk if its disk is lost. */
  public void revive(Server<C, R, S> server) {
    crash(server, 1);
    if (server.isDiskLost()) {
      wipe(server);
    }
    start(server);
  }

  /** Returns an id that no server has had. */
  public NodeId unusedId() {
    int number = 1;
    while (servers.containsKey(Settings.server(number))) {
      number++;
    }
    return Settings.server(number);
  }

  /** Adds a server and starts it. */
  public void add(NodeId id, StartMode startMode) {
    Clock clock = new Clock(time, WallClock.drawn(time, settings.seed(), id));
    Server<C, R, S> server = new Server<>(id, clock, emptyDisk(id), startMode, config);
    if (mended) {
      server.upgrade(NEWEST_RELEASE);
    } else if (settings.has(RunFeature.AUTOMATIC_VERSION)) {
      server.configure(config.toBuilder().automaticVersion(true).build());
    }
    servers.put(id, server);
    start(server);
  }

  /**
   * Starts a server with the contents of its disk. The server refuses to start if these are
   * damaged.
   */
  public void start(Server<C, R, S> server) {
    NodeId id = server.id();
    SimulatedDisk disk = server.disk();
    long seed = settings.seed() * 31 + id.toString().hashCode() * 1_000_003L + server.lifeNumber();
    SimulatedWorkers workers =
        new SimulatedWorkers(time, server.clock(), new SplittableRandom(seed));
    server.beginLife(workers);
    workers.slow("log-writer", settings.diskMicros() * 1000);
    workers.slow("log-reader", settings.diskMicros() * 1000);
    workers.slow("apply", settings.applyMicros() * 1000);
    if (!mended) {
      workers.slow("snapshot-writer", settings.snapshotMicros() * 1000);
      workers.slow("snapshot-streams", settings.snapshotMicros() * 1000);
    }
    if (settings.has(RunFeature.SHARED_THREADS)) {
      shareThreads(workers);
    }
    try {
      ServerRuntime runtime = open(server, workers, new SplittableRandom(seed + 1));
      ServerProcess process = new ServerProcess(runtime, workers, seed);
      server.setProcess(process);
      for (Group<C, R, S> group : groups) {
        if (group.isOn(id)) {
          group.start(server, process);
        } else if (group.isDeleted()) {
          removals.resume(group, server);
        }
      }
    } catch (SimulatedCrash _) {
      crashed(server);
    } catch (PlannedReadFailure _) {
      tally.outcome("start repeated");
      disk.crash(1);
      crashed(server);
      start(server);
    } catch (IOException | RuntimeException e) {
      disk.crash(1);
      crashed(server);
      boolean isOld = CannotApplyException.isReason(String.valueOf(e.getMessage()));
      if (isOld
          || PlannedSyncFailure.isCauseOf(e)
          || (server.isDiskLost() && e instanceof IOException)) {
        tally.outcome("start refused");
      } else {
        violations.report(
            new InvariantViolation(Property.NO_UNEXPECTED_STOP, id + " does not start: " + e));
      }
    }
  }

  /** The drills know how long a healthy server takes, so calls are slow only before them. */
  private void shareThreads(SimulatedWorkers workers) {
    workers.share("apply", settings.applyThreads());
    workers.share("log-reader", 1);
    if (!mended) {
      workers.slowCalls("apply", settings.callNanos());
      workers.slowCalls("log-reader", settings.callNanos());
    }
  }

  private ServerRuntime open(
      Server<C, R, S> server, SimulatedWorkers workers, SplittableRandom random)
      throws IOException {
    LogStorage storage = server.disk().openLog();
    server.onLogOpened(storage.tornWriteAt().orElse(Instant.EPOCH));
    SnapshotStore snapshots = server.disk().openSnapshots();
    ServerResources resources =
        new ServerResources(network.transport(server.id()), storage, snapshots);
    return settings.groups() == 0
        ? ServerRuntime.forOneNode(resources, workers)
        : ServerRuntime.start(
            resources,
            workers,
            server.config(),
            null,
            random,
            EntryMemoryCheck.serverBytes(settings));
  }

  private SimulatedDisk emptyDisk(NodeId server) {
    return new SimulatedDisk(new DiskObserver() {
      @Override
      public void durable(LogWrite write) {
        groups.get((int) write.group().value()).wrote(server, write);
      }

      @Override
      public void reading() {
        Optional.ofNullable(servers.get(server)).ifPresent(Server::onCall);
      }

      @Override
      public long clockMillis() {
        return requireNonNull(servers.get(server)).clock().wallClock().millis();
      }

      @Override
      public void faultHappened(String kind) {
        tally.fault(kind);
      }
    });
  }

  /** Ends the process if it runs, and starts it again. */
  public void restart(Server<C, R, S> server) {
    if (!server.isDown()) {
      crash(server, 1);
    }
    start(server);
  }

  /**
   * Kills the process of a server.
   *
   * @param keep part of the unsynced bytes that survives, from 0 to 1. With 1, the machine still
   *     runs.
   */
  public void crash(Server<C, R, S> server, double keep) {
    server.disk().crash(keep);
    crashed(server);
    if (keep == 1 && settings.groups() > 0) {
      network.refuse(server.id());
    }
  }

  /** Records that the process of a server has died. */
  void crashed(Server<C, R, S> server) {
    network.silence(server.id());
    groups.forEach(group -> group.oracle().died(server.id()));
    server.endLife();
  }

  /** Gives a server that is down an empty disk. */
  public void wipe(Server<C, R, S> server) {
    server.replaceDisk(emptyDisk(server.id()));
    groups.forEach(group -> group.oracle().wiped(server.id()));
  }
}
