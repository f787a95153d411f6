// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.Codec;
import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.core.api.CoreOptions;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.spi.LogStorage;
import io.quorate.testing.simulation.gray.Episode.Report;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** A simulated server with a log in memory, whose state machines do nothing but take time. */
final class GrayServer implements AutoCloseable {
  /**
   * The resources of each server.
   *
   * @param sync longest write of a healthy disk
   */
  record Setup(long memoryBytes, int applyThreads, Keys keys, Duration sync, RaftConfig config) {
    static final Setup DEFAULT = of(CallerProfile.DEFAULT);

    Setup(long memoryBytes, int applyThreads, Keys keys, Duration sync) {
      this(memoryBytes, applyThreads, keys, sync, RaftConfig.DEFAULT);
    }

    static Setup of(CallerProfile callers) {
      return new Setup(
          1L << 30, 6, callers.keyedPercent() > 0 ? Keys.USED : Keys.UNUSED, callers.sync());
    }

    Setup with(Keys other) {
      return new Setup(memoryBytes, applyThreads, other, sync, config);
    }

    Setup with(RaftConfig other) {
      return new Setup(memoryBytes, applyThreads, keys, sync, other);
    }
  }

  /** Whether the servers want idempotency keys. */
  enum Keys {
    UNUSED,
    USED,

    /** The group is bootstrapped, so it serves before the last member runs. */
    LATE
  }

  /** Name of a watch whose condition never holds. */
  static final String NEVER = "never";

  private static final ClientAccess<Long> CLIENTS = new ClientAccess<>(
      Codec.int64(), Map.of(), Map.of(), true, Map.of(NEVER, _ -> Optional.empty()));
  private static final KeySettings<Long> KEYS =
      KeySettings.of(Codec.int64(), Duration.ofHours(1), 100_000);
  private static final List<String> WORKERS =
      List.of("loop", "apply", "log-writer", "log-reader", "events", "heartbeats");

  private final NodeId id;
  private final Setup setup;
  private final List<NodeId> voters;
  private final SimulatedNetwork network;
  private final SplittableRandom random;
  private final LogStorage log;
  private final BlockingWriter writer;
  private final SimulatedWorkers workers;
  private final ServerRuntime runtime;
  private final boolean isForOneNode;
  private final List<RaftNode<Bytes, Long>> nodes = new ArrayList<>();
  private long commandNanos;
  private double pace = 1;
  private boolean isPaused;

  /** Starts a process with this log, and the nodes of so many groups. */
  GrayServer(GrayCluster cluster, NodeId id, LogStorage log, int groups) throws IOException {
    this.id = id;
    this.log = log;
    setup = cluster.setup();
    voters = cluster.voters();
    VirtualTime time = cluster.time();
    network = cluster.network();
    random = cluster.newRandom();
    isForOneNode = groups == 1;
    writer = new BlockingWriter(time);
    workers = new SimulatedWorkers(time, new Clock(time), random.split());
    workers.share("apply", setup.applyThreads);
    workers.wrap("log-writer", writer::around);
    heal();
    ServerResources resources =
        new ServerResources(network.transport(id), writer.around(log), null);
    runtime = isForOneNode
        ? ServerRuntime.forOneNode(resources, workers)
        : ServerRuntime.start(
            resources, workers, setup.config, null, random.split(), setup.memoryBytes);
    while (nodes.size() < groups) {
      startNextGroup();
    }
  }

  void startNextGroup() throws IOException {
    StateMachine<Bytes, Long> machine = entry -> {
      workers.spend(about(commandNanos) + atOwnPace(entry.command().getLong(0)));
      return entry.index();
    };
    ClusterConfiguration members = ClusterConfiguration.ofVoters(voters);
    // Without a store, a snapshot that becomes due would be a finding for the rest of the run.
    RaftConfig config =
        setup.config.toBuilder().snapshots(SnapshotPolicy.ON_DEMAND).build();
    NodeSettings<Bytes, Long> settings = new NodeSettings<>(
        new GroupId(nodes.size()),
        new Application<>(machine, Codec.bytes(), CLIENTS, setup.keys == Keys.UNUSED ? null : KEYS),
        config,
        setup.keys == Keys.LATE ? new StartMode.Bootstrap(members) : new StartMode.Seeds(members),
        List.of(),
        Collections.emptyNavigableMap());
    CoreOptions options =
        NodeStarter.coreOptions(config).with(changed -> changed.quiescence = !isForOneNode);
    nodes.add(NodeStarter.start(runtime, settings, options, random.split(), CoreObserver.NONE));
  }

  /** Returns a command of at least eight bytes for which each state machine needs this time. */
  static Bytes command(int bytes, long nanos) {
    return Bytes.wrap(ByteBuffer.allocate(bytes).putLong(nanos).array());
  }

  /** Blocks the thread of the listeners until this time. */
  void blockListeners(long until) {
    workers.hang("events", until);
  }

  /** Begins a fault, which the caller heals at the given time. */
  void plant(GrayFault fault, long until) {
    long nanos = fault.nanos();
    switch (fault.kind()) {
      case SLOW_DISK -> {
        writer.slow(
            () -> fault.isUneven() ? random.nextLong(nanos / 10, nanos) : about(nanos), until);
        workers.slow("log-reader", nanos);
      }
      case HUNG_DISK -> {
        writer.slow(() -> Long.MAX_VALUE, until);
        workers.hang("log-reader", until);
      }
      case SLOW_MACHINE -> commandNanos = nanos;
      case HUNG_MACHINE -> workers.hang("apply", until);
      case SLOW_CPU -> WORKERS.forEach(worker -> workers.slow(worker, nanos / 2, nanos));
      case HUNG_CPU -> {
        isPaused = true;
        workers.standStill(until);
      }
      case THIN_LINK -> onLinks(fault, (from, to) -> network.throttle(from, to, fault.amount()));
      case LATE_LINK -> onLinks(fault, (from, to) -> network.slow(from, to, nanos));
      case HUNG_LINK -> onLinks(fault, network::cut);
      case LOSSY_LINK -> onLinks(fault, (from, to) -> network.loseAbove(from, to, fault.amount()));
      case MISSING_SEED -> {
        workers.die();
        network.refuse(id);
      }
    }
  }

  /**
   * Varies a command's own time in long phases, so that the servers drift apart as real ones do.
   */
  private long atOwnPace(long nanos) {
    if (nanos > 0 && random.nextInt(100) == 0) {
      pace = random.nextDouble(0.9, 1.1);
    }
    return (long) (nanos * pace);
  }

  private long about(long nanos) {
    return (long) (nanos * random.nextDouble(0.9, 1));
  }

  private void onLinks(GrayFault fault, BiConsumer<NodeId, NodeId> damage) {
    for (NodeId other : voters) {
      if (!other.equals(id) && fault.direction() != GrayFault.Direction.IN) {
        damage.accept(id, other);
      }
      if (!other.equals(id) && fault.direction() != GrayFault.Direction.OUT) {
        damage.accept(other, id);
      }
    }
  }

  /** Ends the faults of the process. */
  void heal() {
    commandNanos = 0;
    isPaused = false;
    workers.release();
    workers.slow("log-writer", setup.sync.toNanos());
  }

  void crash() {
    workers.die();
  }

  boolean isAlive() {
    return workers.areAlive();
  }

  /** Returns whether the process can run a caller, or answer a probe. */
  boolean answers() {
    return workers.areAlive() && !isPaused;
  }

  Report report() {
    Health ofLast = nodes.getLast().health();
    return new Report(
        isForOneNode ? ofLast : runtime.health(Set.of()),
        ofLast,
        nodes.stream().map(RaftNode::status).toList());
  }

  NodeId id() {
    return id;
  }

  LogStorage log() {
    return log;
  }

  RaftNode<Bytes, Long> node(int group) {
    return nodes.get(group);
  }

  @Override
  public void close() {
    writer.close();
  }
}
