// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.core.api.CoreOptions;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.apply.NoStateMachine;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Servers in virtual time that start with seeds, and each of which can be of another kind. */
final class MixedServers {
  static final NodeId N1 = NodeId.of("n1");
  static final NodeId N2 = NodeId.of("n2");
  static final NodeId N3 = NodeId.of("n3");

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A sum that can survive a restart, like a state on disk. */
  static final class Total implements StateMachine<Long, Long> {
    private final boolean isDurable;
    private long value;
    private long index;

    Total(boolean isDurable) {
      this.isDurable = isDurable;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      index = entry.index();
      return value += entry.command();
    }

    @Override
    public long lastApplied() {
      return isDurable ? index : NOT_DURABLE;
    }
  }

  /** One server. Its settings take effect at its next start. */
  final class Server {
    final NodeId id;
    RaftConfig config = RaftConfig.DEFAULT;
    Codec<Long> codec = Codec.int64();
    boolean isWitness;
    boolean hasStateOnDisk;

    /** The state machine gets one entry at a time, so that {@link #slow} delays each entry. */
    boolean appliesSingly;

    private boolean isFull;
    private @Nullable FaultyStorage storage;
    List<RaftListener> listeners = List.of();

    /** Creates the state machine of each start, or is null for a {@link Total}. */
    @Nullable
    Supplier<StateMachine<Long, Long>> release;

    private MemoryDisk disk = new MemoryDisk();
    private MemorySnapshotDisk snapshots = new MemorySnapshotDisk();
    private @Nullable Total total;
    private @Nullable Running process;

    private Server(NodeId id) {
      this.id = id;
    }

    RaftNode<Long, Long> node() {
      return requireNonNull(process).node;
    }

    void start() {
      try {
        SimulatedWorkers workers = new SimulatedWorkers(time, new Clock(time), random.split());
        MemoryLogStorage log = MemoryLogStorage.open(disk);
        storage = FaultyStorage.over(log);
        storage.setFull(isFull);
        MemorySnapshotStore store = MemorySnapshotStore.open(snapshots);
        ServerResources resources = new ServerResources(network.transport(id), storage, store);
        ServerRuntime runtime = areQuiescent
            ? ServerRuntime.start(resources, workers, config, null, random.split(), 1L << 30)
            : ServerRuntime.forOneNode(resources, workers);
        CoreOptions options = NodeStarter.coreOptions(config).with(changed -> {
          changed.quiescence = areQuiescent;
          changed.maxApplyBytes = appliesSingly ? 1 : changed.maxApplyBytes;
        });
        process = new Running(
            NodeStarter.start(runtime, settings(), options, random.split(), CoreObserver.NONE),
            workers,
            log,
            store);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private NodeSettings<Long, Long> settings() {
      if (total == null || !hasStateOnDisk) {
        total = new Total(hasStateOnDisk);
      }
      return new NodeSettings<>(
          GroupId.FIRST,
          isWitness ? new NoStateMachine<>() : release == null ? total : release.get(),
          codec,
          config,
          StartMode.Seeds.of(Map.of(N1, "n1", N2, "n2", N3, "n3")),
          listeners);
    }

    /** Sets whether the disk is full, now and after restarts. */
    void setFull(boolean isFull) {
      this.isFull = isFull;
      if (storage != null) {
        storage.setFull(isFull);
      }
    }

    void crash() {
      requireNonNull(process).workers.die();
      network.silence(id);
      process.log.close();
      process.snapshots.close();
      process = null;
    }

    void restartEmpty() {
      crash();
      disk = new MemoryDisk();
      snapshots = new MemorySnapshotDisk();
      total = null;
      start();
    }

    /** Lets a worker need this time on average for each batch. */
    void slow(String worker, Duration duration) {
      requireNonNull(process).workers.slow(worker, 2 * duration.toNanos());
    }

    /** Stops a worker, such as {@code apply} or {@code log-writer}, for this time. */
    void hang(String worker, Duration duration) {
      requireNonNull(process).workers.hang(worker, time.now() + duration.toNanos());
    }
  }

  private record Running(
      RaftNode<Long, Long> node,
      SimulatedWorkers workers,
      MemoryLogStorage log,
      MemorySnapshotStore snapshots) {}

  private final VirtualTime time = new VirtualTime();
  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<NodeId, Server> servers = new TreeMap<>();
  final SimulatedNetwork network =
      new SimulatedNetwork(time, 1, new SimulatedNetwork.Observer() {});

  /** Servers that start from now on can host many groups, so an idle group becomes quiescent. */
  boolean areQuiescent;

  Server server(NodeId id) {
    return servers.computeIfAbsent(id, Server::new);
  }

  RaftNode<Long, Long> node(NodeId id) {
    return server(id).node();
  }

  /** Starts the seeds, makes n1 the leader, and lets it apply the command 1. */
  void form() {
    List.of(N1, N2, N3).forEach(id -> server(id).start());
    pass(Duration.ofMillis(500));
    node(N1).campaign();
    await(node(N1).propose(1L));
    await(node(N1).transferLeadership(N1));
    pass(Duration.ofSeconds(1));
  }

  /** Returns the running servers that take themselves for the leader. */
  List<NodeId> leaders() {
    return servers.values().stream()
        .filter(
            server -> server.process != null && server.node().status().role() == RaftRole.LEADER)
        .map(server -> server.id)
        .toList();
  }

  void cut(NodeId one, NodeId other) {
    network.cut(List.of(one), List.of(other));
  }

  Duration now() {
    return Duration.ofNanos(time.now());
  }

  void pass(Duration duration) {
    long limit = time.now() + duration.toNanos();
    while (time.step(limit)) {
      // Each step runs one event.
    }
  }

  void runUntil(BooleanSupplier condition) {
    long limit = time.now() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (!time.step(limit)) {
        throw new AssertionError("the condition is still false after " + TIMEOUT);
      }
    }
  }

  /** Returns the result of a request, or throws its failure. */
  <T> T await(CompletableFuture<T> request) {
    runUntil(request::isDone);
    try {
      return request.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Returns whether a server is ready, after it has had the time to find that out. */
  boolean isReady(NodeId id) {
    node(id).health();
    pass(Duration.ofMillis(300));
    return node(id).health().ready();
  }
}
