// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.core.api.CoreOptions;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Servers with many groups and few threads. A command is the nanoseconds that it takes. */
final class CrowdedCluster {
  /**
   * The size of a cluster.
   *
   * @param threads number of threads for the state machines of each server
   * @param read time for each read of the log
   */
  record Shape(int servers, int groups, int threads, Duration read) {}

  /** A server, and its nodes in the order of their groups. */
  record Host(
      NodeId id,
      ServerRuntime runtime,
      SimulatedWorkers workers,
      List<RaftNode<Long, Long>> nodes) {
    boolean isReady() {
      return runtime.health(Set.of()).ready();
    }
  }

  private static final long MEMORY_BYTES = 1L << 30;

  /** Time between two looks at a condition, which may ask all nodes. */
  private static final long LOOK_NANOS = Duration.ofMillis(100).toNanos();

  private final Object drill;
  private final Shape shape;
  private final VirtualTime time = new VirtualTime();
  private final SplittableRandom random;
  private final SimulatedNetwork network;
  private final List<Host> hosts = new ArrayList<>();

  /**
   * Creates a cluster that does not run yet.
   *
   * @param drill what the messages of violations name
   */
  CrowdedCluster(Object drill, long seed, Shape shape) {
    this.drill = drill;
    this.shape = shape;
    this.random = new SplittableRandom(seed);
    this.network = new SimulatedNetwork(time, seed, new SimulatedNetwork.Observer() {});
  }

  void start(RaftConfig config) {
    start(config, quiescent(config));
  }

  /** Starts all servers with empty logs. */
  void start(RaftConfig config, CoreOptions options) {
    List<NodeId> ids =
        IntStream.rangeClosed(1, shape.servers).mapToObj(Settings::server).toList();
    StartMode mode = new StartMode.Bootstrap(ClusterConfiguration.ofVoters(ids));
    try {
      for (NodeId id : ids) {
        hosts.add(start(id, mode, config, options));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a further server, which waits to be added. */
  Host join(RaftConfig config) {
    try {
      Host host = start(
          Settings.server(shape.servers + 1), new StartMode.Join(), config, quiescent(config));
      hosts.add(host);
      return host;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static CoreOptions quiescent(RaftConfig config) {
    return NodeStarter.coreOptions(config).with(options -> options.quiescence = true);
  }

  private Host start(NodeId id, StartMode mode, RaftConfig config, CoreOptions options)
      throws IOException {
    SimulatedWorkers workers = new SimulatedWorkers(time, new Clock(time), random.split());
    workers.share("apply", shape.threads);
    workers.share("log-reader", 1);
    SlowReads log =
        new SlowReads(MemoryLogStorage.create(), () -> workers.spend(shape.read.toNanos()));
    ServerResources resources = new ServerResources(network.transport(id), log, null);
    ServerRuntime runtime =
        ServerRuntime.start(resources, workers, config, null, random.split(), MEMORY_BYTES);
    StateMachine<Long, Long> machine = entry -> {
      workers.spend(entry.command());
      workers.onCall();
      return entry.index();
    };
    List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    for (int group = 0; group < shape.groups; group++) {
      NodeSettings<Long, Long> settings =
          new NodeSettings<>(new GroupId(group), machine, Codec.int64(), config, mode, List.of());
      nodes.add(NodeStarter.start(runtime, settings, options, random.split(), CoreObserver.NONE));
    }
    return new Host(id, runtime, workers, nodes);
  }

  /** Elects the leaders, so that the first so many servers lead equal shares of the groups. */
  void elect(int leaders) {
    List<CompletableFuture<?>> commands = new ArrayList<>();
    for (int group = 0; group < shape.groups; group++) {
      RaftNode<Long, Long> node = hosts.get(group % leaders).nodes.get(group);
      node.campaign();
      commands.add(node.propose(0L));
    }
    require(
        runUntil(
            () -> commands.stream().allMatch(CrowdedCluster::hasSucceeded), Duration.ofMinutes(1)),
        Property.LEADER_AFTER_HEALING,
        "the groups do not begin to work");
  }

  /** Returns the servers that run. */
  List<Host> hosts() {
    return hosts;
  }

  SimulatedNetwork network() {
    return network;
  }

  void kill(Host host) {
    host.workers.die();
    network.silence(host.id);
    hosts.remove(host);
  }

  /** Returns the running node that leads the latest term of a group, or null. */
  @Nullable
  RaftNode<Long, Long> leader(int group) {
    return hosts.stream()
        .map(host -> host.nodes.get(group))
        .filter(node -> node.status().role() == RaftRole.LEADER)
        .max(Comparator.comparingLong(node -> node.status().term()))
        .orElse(null);
  }

  /** Returns the highest term of a group. */
  long term(int group) {
    return statuses(group).stream().mapToLong(RaftStatus::term).max().orElse(0);
  }

  /** Returns whether all servers have applied the whole logs of all groups. */
  boolean isSettled() {
    return IntStream.range(0, shape.groups).mapToObj(this::statuses).allMatch(statuses -> {
      long last = statuses.stream().mapToLong(RaftStatus::lastIndex).max().orElse(0);
      return statuses.stream().allMatch(status -> status.lastApplied() == last);
    });
  }

  private List<RaftStatus> statuses(int group) {
    return hosts.stream().map(host -> host.nodes.get(group).status()).toList();
  }

  static boolean hasSucceeded(CompletableFuture<?> request) {
    return request.isDone() && !request.isCompletedExceptionally();
  }

  /** Returns the virtual time in nanoseconds. */
  long now() {
    return time.now();
  }

  /** Runs an action now and then after each interval, as long as the condition holds. */
  void repeat(long intervalNanos, BooleanSupplier condition, Runnable action) {
    if (condition.getAsBoolean()) {
      action.run();
      time.at(time.now() + intervalNanos, () -> repeat(intervalNanos, condition, action));
    }
  }

  void runFor(long nanos) {
    long limit = time.now() + nanos;
    while (time.step(limit)) {
      // Each step runs one event.
    }
  }

  /** Lets time pass until the condition holds. Returns false if it does not hold in time. */
  boolean runUntil(BooleanSupplier condition, Duration maxWait) {
    long limit = time.now() + maxWait.toNanos();
    while (!condition.getAsBoolean()) {
      if (time.now() >= limit) {
        return false;
      }
      runFor(Math.min(LOOK_NANOS, limit - time.now()));
    }
    return true;
  }

  /** Checks that a request succeeds within this time. */
  void requireAnswer(CompletableFuture<?> request, Duration bound, String what) {
    require(
        runUntil(request::isDone, bound) && hasSucceeded(request),
        Property.FAIR_TURNS,
        what + " has not succeeded after " + bound.toMillis() + " ms");
  }

  void require(boolean condition, Property property, String otherwise) {
    if (!condition) {
      throw new InvariantViolation(
          property, otherwise + ", at " + time.now() / 1_000_000 + " ms of " + drill);
    }
  }
}
