// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.spi.Transport;
import io.quorate.testing.files.CrashingFiles;
import io.quorate.testing.files.SteppedState;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import io.quorate.testing.simulation.time.WallClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The servers of a {@link TestCluster}: starts and crashes them, and keeps their disks. */
final class TestServers<C, R, S extends StateMachine<C, R>> {
  /** A server that is running. */
  private record Running<C, R, S>(
      RaftNode<C, R> node,
      S stateMachine,
      SimulatedWorkers workers,
      MemoryLogStorage storage,
      MemorySnapshotStore snapshots) {}

  /** A state machine, and the object through which its node calls it. */
  record State<C, R, S>(S stateMachine, StateMachine<C, R> calls) {}

  /** The disks of a server, which survive a crash. */
  private record Disks(MemoryDisk log, MemorySnapshotDisk snapshots) {
    Disks() {
      this(new MemoryDisk(), new MemorySnapshotDisk());
    }
  }

  private final VirtualTime time;
  private final WallClock wallClock;
  private final SimulatedNetwork network;
  private final SplittableRandom random;
  private final ServerSettings<C, R, S> settings;
  private final List<NodeId> ids = new ArrayList<>();
  private final Map<NodeId, Disks> disks = new TreeMap<>();
  private final Map<NodeId, CrashingFiles> stateFiles = new TreeMap<>();

  /** Settings of the servers that have another release than the others. */
  private final Map<NodeId, ServerSettings<C, R, S>> releases = new TreeMap<>();

  private final Map<NodeId, Running<C, R, S>> running = new TreeMap<>();
  private final StateChecks checks = new StateChecks();
  private @Nullable KeySettings<R> keys;

  TestServers(
      VirtualTime time,
      SimulatedNetwork network,
      SplittableRandom random,
      ServerSettings<C, R, S> settings) {
    this.time = time;
    this.wallClock = WallClock.exact(time);
    this.network = network;
    this.random = random;
    this.settings = settings;
  }

  /** Adds a server that has not started yet, and returns its id. */
  NodeId add() {
    NodeId id = NodeId.of("n" + (ids.size() + 1));
    ids.add(id);
    return id;
  }

  /** Returns the ids of all servers, including those that are not running. */
  List<NodeId> ids() {
    return List.copyOf(ids);
  }

  /** Sets the release that a server uses from its next start on. */
  void install(NodeId id, Supplier<S> stateMachines, Codec<C> codec) {
    releases.put(
        id, new ServerSettings<>(settings.config(), stateMachines, codec, settings.observers()));
  }

  /** Sets the idempotency keys of all servers, and restarts those that run. */
  void useKeys(KeySettings<R> newKeys) {
    keys = newKeys;
    for (NodeId id : List.copyOf(running.keySet())) {
      boolean hasJoined = !node(id).status().configuration().isEmpty();
      crash(id);
      start(id, hasJoined ? new StartMode.Restart() : new StartMode.Join());
    }
  }

  void start(NodeId id, StartMode startMode) {
    requireDown(id);
    start(id, startMode, newState(id));
  }

  /** Creates the state machine for the next start of a server. */
  State<C, R, S> newState(NodeId id) {
    ServerSettings.OnDisk<S> onDisk = release(id).onDisk();
    if (onDisk == null) {
      S stateMachine = release(id).stateMachines().get();
      return new State<>(stateMachine, stateMachine);
    }
    SteppedState<C, R, S> opened = stateFiles
        .computeIfAbsent(
            id, _ -> new CrashingFiles(onDisk.directory().resolve(id.value()), random.split()))
        .open(onDisk.opener());
    return new State<>(opened.machine(), opened);
  }

  void start(NodeId id, StartMode startMode, State<C, R, S> state) {
    requireDown(id);
    Transport transport = network.transport(id);
    SimulatedWorkers workers =
        new SimulatedWorkers(time, new Clock(time, wallClock), random.split());
    try {
      MemoryLogStorage storage = openLog(id);
      MemorySnapshotStore snapshots = MemorySnapshotStore.open(disks(id).snapshots);
      ServerResources resources = new ServerResources(transport, storage, snapshots);
      NodeSettings<C, R> nodeSettings = new NodeSettings<>(
          GroupId.FIRST,
          new Application<>(state.calls, release(id).codec(), null, keys),
          settings.config(),
          startMode,
          List.of(),
          new TreeMap<>());
      RaftNode<C, R> node = NodeStarter.start(
          resources, nodeSettings, workers, random.split(), settings.observers().apply(id));
      running.put(id, new Running<>(node, state.stateMachine, workers, storage, snapshots));
      checks.onStarted(node, state.stateMachine);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ServerSettings<C, R, S> release(NodeId id) {
    return releases.getOrDefault(id, settings);
  }

  void crash(NodeId id) {
    Running<C, R, S> server = running(id);
    server.workers.die();
    network.silence(id);
    server.storage.close();
    server.snapshots.close();
    disks(id).snapshots.crash();
    running.remove(id);
    checks.onCrashed(id);
    Optional.ofNullable(stateFiles.get(id)).ifPresent(CrashingFiles::crash);
  }

  /** Replaces the disks of a server that is not running by empty ones. */
  void wipe(NodeId id) {
    requireDown(id);
    disks.remove(id);
    Optional.ofNullable(stateFiles.remove(id)).ifPresent(CrashingFiles::close);
  }

  /** Opens the log of a server that is not running. */
  MemoryLogStorage openLog(NodeId id) throws IOException {
    requireDown(id);
    return MemoryLogStorage.open(disks(id).log);
  }

  private void requireDown(NodeId id) {
    if (running.containsKey(id)) {
      throw new IllegalStateException(id + " is running");
    }
  }

  private Disks disks(NodeId id) {
    return disks.computeIfAbsent(id, _ -> new Disks());
  }

  /** Returns the wall clock that all servers share. */
  WallClock wallClock() {
    return wallClock;
  }

  RaftConfig config() {
    return settings.config();
  }

  StateChecks checks() {
    return checks;
  }

  void close() {
    checks.beforeClosing();
    StateChecks.warnOfDivergence(statuses(), this::stateMachine);
    running.values().forEach(server -> server.node.close());
    running.clear();
  }

  /** Closes the state machines with files that their nodes have not closed. */
  void closeFiles() {
    stateFiles.values().forEach(CrashingFiles::close);
  }

  RaftNode<C, R> node(NodeId id) {
    return running(id).node;
  }

  /** Returns the log of a running server, only for reading. */
  MemoryLogStorage log(NodeId id) {
    return running(id).storage;
  }

  S stateMachine(NodeId id) {
    return running(id).stateMachine;
  }

  private Running<C, R, S> running(NodeId id) {
    @Nullable Running<C, R, S> server = running.get(id);
    if (server == null) {
      throw new IllegalStateException(id + " is not running; running are " + running.keySet());
    }
    return server;
  }

  /** Returns the status of each running server. */
  List<RaftStatus> statuses() {
    return running.values().stream().map(server -> server.node.status()).toList();
  }

  /** Returns the leader of the latest term, if it is running and can reach a majority. */
  Optional<NodeId> leader() {
    List<RaftStatus> all = statuses();
    long term = all.stream().mapToLong(RaftStatus::term).max().orElse(0);
    return all.stream()
        .filter(status -> status.role() == RaftRole.LEADER && status.term() == term)
        .filter(this::reachesMajority)
        .map(RaftStatus::self)
        .findFirst();
  }

  private boolean reachesMajority(RaftStatus leader) {
    NodeId id = leader.self();
    List<NodeId> voters = leader.configuration().voters();
    long reached = running.keySet().stream()
        .filter(voters::contains)
        .filter(other -> network.connects(id, other) && network.connects(other, id))
        .count();
    return reached > voters.size() / 2;
  }

  /** Returns a line for each server. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    statuses().forEach(status -> text.append("\n  ").append(status));
    ids.stream()
        .filter(id -> !running.containsKey(id))
        .forEach(id -> text.append("\n  ").append(id).append(" is down"));
    return text.toString();
  }
}
