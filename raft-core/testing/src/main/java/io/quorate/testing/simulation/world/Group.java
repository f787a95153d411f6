// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.apply.NoStateMachine;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.spi.LogWrite;
import io.quorate.testing.Workload;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.simulation.client.Clients;
import io.quorate.testing.simulation.client.OpenRequests;
import io.quorate.testing.simulation.client.RemoteClient;
import io.quorate.testing.simulation.client.RemoteResults;
import io.quorate.testing.simulation.client.SimulatedLeaderService;
import io.quorate.testing.simulation.disk.SimulatedDisk;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.machine.ObservedDatabase;
import io.quorate.testing.simulation.machine.ObservedMachine;
import io.quorate.testing.simulation.machine.StateDirectories;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.oracle.Oracle;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.EntryTimeCheck;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A group of replicas on the simulated servers, with its clients and its oracle.
 *
 * <p>Most events of a plan concern the first group. If there are further groups, all of them share
 * the processes, disks and connections of the servers. They have few commands, so they are often
 * quiescent. Their members are the servers that the cluster begins with.
 */
public final class Group<C, R, S extends StateMachine<C, R>> {
  private final Run run;
  private final Workload<C, R, S> workload;
  private final Map<NodeId, Server<C, R, S>> servers;
  private final EntryTimeCheck times;
  private final ServerObservers<C, R, S> observers;
  private final OpenRequests requests;
  private final Clients<C, R, S> clients;
  private final Map<Integer, RemoteClient<C, R>> remoteClients = new TreeMap<>();
  private final RemoteResults<R> results = new RemoteResults<>();
  private final DiskLossBudget diskLossBudget;
  private final EntryMemoryCheck memory;
  private final Replicas<C, R, S> replicas;

  /** Disks of the first voters when this group was created. Empty if it exists from the start. */
  private final Map<NodeId, SimulatedDisk> firstDisks = new TreeMap<>();

  private long quiescentHeartbeats;
  private boolean isDeleted;

  /**
   * Creates a group without replicas.
   *
   * @param directories the real files of the states, or null if the workload has none
   * @param servers all servers, including those that are added later
   * @param changing returns whether a membership change is under way that may not be in any log yet
   */
  Group(
      Run run,
      Workload<C, R, S> workload,
      @Nullable StateDirectories directories,
      Map<NodeId, Server<C, R, S>> servers,
      WaitingEvents waitingEvents,
      BooleanSupplier changing) {
    this.run = run;
    this.workload = workload;
    this.servers = servers;
    this.times = new EntryTimeCheck(this::clockOf);
    this.observers = new ServerObservers<>(run, waitingEvents, times);
    this.requests = new OpenRequests(run);
    this.clients = new Clients<>(run, workload, requests, this::acceptsAll, this::deposed);
    this.replicas = new Replicas<>(run, workload, directories);
    this.memory = new EntryMemoryCheck(run);
    servers.values().forEach(server -> firstDisks.put(server.id(), server.disk()));
    this.diskLossBudget =
        new DiskLossBudget(run.oracle(), this::isDiskLost, run.settings()::isWitness, changing);
  }

  public GroupId id() {
    return run.group();
  }

  public Oracle oracle() {
    return run.oracle();
  }

  public Clients<C, R, S> clients() {
    return clients;
  }

  /** Returns the remote client with this number. */
  public RemoteClient<C, R> remoteClient(int number, SimulatedNetwork network) {
    return remoteClients.computeIfAbsent(
        number,
        _ -> new RemoteClient<>(
            run, network, requests, NumberedCommand.codec(workload.codec()), results, number));
  }

  /** Returns the check of the time of new entries. */
  public EntryTimeCheck times() {
    return times;
  }

  public DiskLossBudget diskLossBudget() {
    return diskLossBudget;
  }

  private boolean isFirst() {
    return id().equals(GroupId.FIRST);
  }

  /** Returns whether a server has a replica of this group whenever it runs. */
  boolean isOn(NodeId server) {
    return isFirst() || (!isDeleted && run.settings().firstVoters().contains(server));
  }

  /** Returns whether the application has deleted this group. Some servers may still run it. */
  public boolean isDeleted() {
    return isDeleted;
  }

  /** Keeps the replicas from starting again. */
  void markDeleted() {
    isDeleted = true;
  }

  /** Returns whether this group tolerates the loss of a disk. */
  boolean mayLose(NodeId server) {
    // The first voters of a new group may have stored nothing yet, from which the budget could
    // tell.
    boolean isNew = !firstDisks.isEmpty() && !isDeleted && run.oracle().committed() == 0;
    return !isNew && diskLossBudget.mayLose(server);
  }

  /** Returns the check of the entries in memory. */
  public EntryMemoryCheck memory() {
    return memory;
  }

  /** Returns how a replica starts. A disk that was replaced before the creation is a first one. */
  private StartMode startMode(Server<C, R, S> server) {
    StartMode startMode = server.startMode(id());
    return startMode instanceof StartMode.Join && server.disk().equals(firstDisks.get(server.id()))
        ? new StartMode.Bootstrap(ClusterConfiguration.ofVoters(run.settings().firstVoters()))
        : startMode;
  }

  /** Returns the attributes of a server. In some runs, they are new at each start. */
  public Map<String, String> attributes(Server<C, R, S> server) {
    return run.settings().seed() % 3 == 0
        ? Map.of("life", String.valueOf(server.lifeNumber()))
        : Map.of();
  }

  /** Starts the replica on a server with the contents of its disk. */
  void start(Server<C, R, S> server, ServerProcess process) throws IOException {
    SimulatedWorkers workers = process.workers();
    recordStart(server);
    boolean isWitness = run.settings().isWitness(server.id());
    Replicas.Replica<C, R, S> replica = replicas.open(server, process.seed(), isWitness);
    ObservedMachine<C, R, S> machine = replica.machine();
    ObservedDatabase<C, R, S> database = replica.database();
    Codec<R> resultCodec = results.codec(machine::applied);
    Settings settings = run.settings();
    boolean hasKeys = settings.has(RunFeature.IDEMPOTENCY_KEYS) && !isWitness;
    NodeSettings<NumberedCommand<C>, R> node = new NodeSettings<>(
        id(),
        new Application<>(
            isWitness ? new NoStateMachine<>() : database != null ? database : machine,
            NumberedCommand.codec(workload.codec()),
            new ClientAccess<>(
                resultCodec,
                Map.of(),
                Map.of(),
                false,
                settings.sessionLimits(),
                Map.of(
                    RemoteClient.WATCH,
                    RemoteClient.condition(machine::applied),
                    RemoteClient.RESIDENT_WATCH,
                    ResidentHost.condition(workload, machine.machine()))),
            hasKeys ? KeySettings.of(resultCodec, settings.keyTime(), settings.maxKeys()) : null),
        server.config(),
        startMode(server),
        List.of(),
        new TreeMap<>(attributes(server)));
    RaftNode<NumberedCommand<C>, R> started = NodeStarter.start(
        process.runtime(),
        node,
        options(server),
        new SplittableRandom(~process.seed() - id().value()),
        observe(server.id(), observers.ofCore(server, workers)));
    if (workers.areAlive()) {
      Incarnation<C, R, S> incarnation =
          new Incarnation<>(started, machine, database, workers, isWitness);
      server.setLife(id(), incarnation);
      if (!isWitness) {
        SimulatedLeaderService.register(incarnation, clients, run.violations());
      }
    }
  }

  /** Returns an observer that passes on all steps until the deletion, and checks the memory. */
  private CoreObserver observe(NodeId server, CoreObserver other) {
    return new CoreObserver() {
      @Override
      public void stepped(long now, Input input, RaftCore core) {
        other.stepped(now, input, core);
      }

      @Override
      public void flushed(long now, List<Effect> effects, RaftCore core) {
        if (!isDeleted || !"closed".equals(core.status().stopReason())) {
          other.flushed(now, effects, core);
          memory.check(server, core.cachedBytes());
        }
      }
    };
  }

  /** Tells the oracle what the disk contains before the server writes to it. */
  private void recordStart(Server<C, R, S> server) {
    RecoveredLog found = server
        .disk()
        .image(id())
        .orElseGet(() -> RecoveredLog.bootstrap(ClusterConfiguration.EMPTY));
    LogImage log = new LogImage(found.base());
    log.append(server.disk().durableEntries(id()));
    long timeout = server.config().electionTimeout().toNanos();
    run.violations().check(() -> run.oracle().began(server.id(), found.hardState(), log, timeout));
  }

  /**
   * Returns the options of a core. The first group is never quiescent, so that all checks of its
   * heartbeats hold. The others have the options that users get.
   */
  private CoreOptions options(Server<C, R, S> server) {
    CoreOptions options = run.settings()
        .coreOptions(server.config())
        .with(changed -> changed.relayFrom = run.settings().copyFrom(server.id()));
    return isFirst()
        ? options
        : options.with(changed -> {
          changed.preVote = true;
          changed.stickiness = true;
          changed.checkQuorum = true;
          changed.quiescence = true;
        });
  }

  /** Records a write that is durable. */
  void wrote(NodeId server, LogWrite write) {
    run.violations().check(() -> run.oracle().wrote(server, write));
  }

  /** Checks a message that a server sends. */
  void sent(Message message) {
    if (message instanceof AppendEntries append && append.silence()) {
      quiescentHeartbeats++;
    }
    run.violations().check(() -> run.oracle().sent(message));
  }

  /** Returns how many heartbeats have asked a follower for quiescence. */
  public long quiescentHeartbeats() {
    return quiescentHeartbeats;
  }

  /** Runs a check of this group, and keeps its violation. */
  public void check(Runnable check) {
    run.violations().check(check);
  }

  /**
   * Returns the running leader with the highest term, or null. Also returns null if that leader is
   * a witness, because it is about to hand over.
   */
  public @Nullable Incarnation<C, R, S> leader() {
    Incarnation<C, R, S> leader = latestLeader();
    return leader == null || leader.isWitness() ? null : leader;
  }

  /** Returns the leader of the latest term if it is a witness, and otherwise null. */
  public @Nullable Incarnation<C, R, S> leadingWitness() {
    Incarnation<C, R, S> leader = latestLeader();
    return leader != null && leader.isWitness() ? leader : null;
  }

  private @Nullable Incarnation<C, R, S> latestLeader() {
    Incarnation<C, R, S> leader = null;
    long latest = -1;
    for (Server<C, R, S> server : servers.values()) {
      Incarnation<C, R, S> incarnation = server.incarnation(id());
      CoreStatus status = run.oracle().stateOf(server.id()).status();
      if (incarnation != null
          && status != null
          && status.role() == RaftRole.LEADER
          && status.term() > latest) {
        leader = incarnation;
        latest = status.term();
      }
    }
    return leader;
  }

  /**
   * Returns the running servers that still believe that they are leader, although another server
   * leads a later term.
   */
  public List<Incarnation<C, R, S>> deposed() {
    List<Incarnation<C, R, S>> deposed = new ArrayList<>();
    Incarnation<C, R, S> leader = leader();
    for (Server<C, R, S> server : servers.values()) {
      Incarnation<C, R, S> incarnation = server.incarnation(id());
      if (incarnation != null
          && !incarnation.equals(leader)
          && !incarnation.isWitness()
          && run.oracle().stateOf(server.id()).leads()) {
        deposed.add(incarnation);
      }
    }
    return deposed;
  }

  /** Returns whether a server accepts every command of the simulation. */
  public boolean acceptsAll(Incarnation<C, R, S> incarnation) {
    Server<C, R, S> server = servers.get(incarnation.node().id());
    return server == null || Settings.acceptsAll(server.config());
  }

  private @Nullable Clock clockOf(NodeId id) {
    Server<C, R, S> server = servers.get(id);
    return server == null ? null : server.clock();
  }

  private boolean isDiskLost(NodeId id) {
    Server<C, R, S> server = servers.get(id);
    return server == null || server.isDiskLost();
  }
}
