// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.RaftConfig;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.time.VirtualTime;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A cluster of real servers in one JVM, for testing a state machine and the code around it:
 *
 * <pre>{@code
 * TestCluster<Long, Long, Counter> cluster =
 *     TestCluster.start(3, 42, Counter::new, Codec.int64());
 * cluster.propose(5L);
 * cluster.crash(cluster.leader());
 * cluster.propose(7L);
 * assert cluster.read(Counter::value) == 12;
 * }</pre>
 *
 * <p>Guide: {@code docs/use/testing.md}.
 *
 * <p>The network is simulated, and the disks are in memory. The cluster uses no sockets or threads,
 * and no files except after {@link #startOnDisk}. The same seed always gives the same run.
 *
 * <p>Time is virtual. It passes only in {@link #advance} and {@link #skip}, in methods that wait
 * for something, and while the test waits for a future of a {@link #node} or in a blocking call. An
 * asynchronous stage of such a future and a listener of events may wait too. Other code that the
 * cluster calls, such as a state machine or a callback, gets an {@link IllegalStateException}. So a
 * leader service that blocks needs an {@link ApplicationCluster}. Not thread-safe.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 * @param <S> type of the state machine
 */
public final class TestCluster<C, R, S extends StateMachine<C, R>> implements AutoCloseable {
  private static final SafeLogger LOG = SafeLogger.of(TestCluster.class);
  static final Duration WAIT_TIMEOUT = Duration.ofMinutes(1);

  private final VirtualTime time;
  private final long seed;
  private final SimulatedNetwork network;
  private final ServerSettings<C, R, S> settings;
  private final TestServers<C, R, S> servers;
  private final BlockingServices services = new BlockingServices();

  private TestCluster(VirtualTime time, int size, long seed, ServerSettings<C, R, S> settings) {
    this.time = time;
    this.seed = seed;
    this.settings = settings;
    SplittableRandom random = new SplittableRandom(seed);
    this.network =
        new SimulatedNetwork(time, random.nextLong(), new SimulatedNetwork.Observer() {});
    this.servers = new TestServers<>(time, network, random, settings);
    for (int i = 0; i < size; i++) {
      servers.add();
    }
  }

  /**
   * Starts a new cluster with the voters {@code n1}, {@code n2}, and so on. Its commands begin with
   * the {@linkplain StateMachine#version version} that the state machines support.
   *
   * @param size the number of servers
   * @param seed decides everything random, such as latencies and election timeouts
   * @param stateMachines creates an empty state machine for each start of a server
   * @param codec the codec of the commands
   */
  public static <C, R, S extends StateMachine<C, R>> TestCluster<C, R, S> start(
      int size, long seed, Supplier<S> stateMachines, Codec<C> codec) {
    return start(size, seed, RaftConfig.DEFAULT, stateMachines, codec);
  }

  /**
   * Starts a new cluster with other settings than {@link RaftConfig#DEFAULT}.
   *
   * @param config the settings of all servers
   */
  public static <C, R, S extends StateMachine<C, R>> TestCluster<C, R, S> start(
      int size, long seed, RaftConfig config, Supplier<S> stateMachines, Codec<C> codec) {
    return start(size, seed, config, stateMachines, codec, id -> CoreObserver.NONE);
  }

  /**
   * Starts a new cluster whose state machines have real files. A {@linkplain #crash crash} leaves
   * them as {@link DurableWorkload} describes. With a small
   * {@link io.quorate.SnapshotPolicy#everyEntries}, the servers often sync and compact their logs.
   *
   * @param directory gets a directory for each server, whose old content is deleted
   * @param opener opens the state machine for each start of a server
   */
  public static <C, R, S extends DurableStateMachine<C, R>> TestCluster<C, R, S> startOnDisk(
      int size,
      long seed,
      RaftConfig config,
      Path directory,
      StateOpener<S> opener,
      Codec<C> codec) {
    Supplier<S> none = () -> {
      throw new IllegalStateException("the state machines need directories");
    };
    ServerSettings.OnDisk<S> onDisk = new ServerSettings.OnDisk<>(directory, opener);
    return start(
        size, seed, new ServerSettings<>(config, none, codec, id -> CoreObserver.NONE, onDisk));
  }

  /** Starts a new cluster whose servers have observers, a new one for each start of a server. */
  static <C, R, S extends StateMachine<C, R>> TestCluster<C, R, S> start(
      int size,
      long seed,
      RaftConfig config,
      Supplier<S> stateMachines,
      Codec<C> codec,
      Function<NodeId, CoreObserver> observers) {
    return start(size, seed, new ServerSettings<>(config, stateMachines, codec, observers));
  }

  private static <C, R, S extends StateMachine<C, R>> TestCluster<C, R, S> start(
      int size, long seed, ServerSettings<C, R, S> settings) {
    if (size < 1) {
      throw new IllegalArgumentException("a cluster needs at least one server, not " + size);
    }
    TestCluster<C, R, S> cluster = new TestCluster<>(new VirtualTime(), size, seed, settings);
    cluster.bootstrap();
    return cluster;
  }

  /**
   * Starts another cluster with the same server names, in the same virtual time. Each message also
   * reaches the server of the same name in the other cluster, as if addresses were mixed up.
   */
  TestCluster<C, R, S> startNamesakes(long otherSeed) {
    TestCluster<C, R, S> other = new TestCluster<>(time, servers().size(), otherSeed, settings);
    network.overlap(other.network);
    other.bootstrap();
    return other;
  }

  private void bootstrap() {
    Map<NodeId, TestServers.State<C, R, S>> first = new LinkedHashMap<>();
    servers().forEach(id -> first.put(id, servers.newState(id)));
    int version =
        first.values().stream().mapToInt(state -> state.calls().version()).min().orElseThrow();
    StartMode startMode =
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(servers()).withVersion(version));
    first.forEach((id, stateMachine) -> servers.start(id, startMode, stateMachine));
  }

  /**
   * Switches on idempotency keys, as {@link RaftNode.Builder#keys(Codec, Duration)} does, and
   * returns this cluster. It restarts all running servers, so call it before you use their nodes.
   */
  public TestCluster<C, R, S> keys(Codec<R> results, Duration keep) {
    return keys(results, keep, KeySettings.DEFAULT_KEYS);
  }

  /** Switches on at most so many idempotency keys; see {@link #keys(Codec, Duration)}. */
  public TestCluster<C, R, S> keys(Codec<R> results, Duration keep, int maxKeys) {
    servers.useKeys(KeySettings.of(results, keep, maxKeys));
    return this;
  }

  /** Returns all servers, including those that are down or not members of the cluster. */
  public List<NodeId> servers() {
    return servers.ids();
  }

  /** Starts a new server that waits to be added to the cluster, and returns its id. */
  public NodeId join() {
    NodeId id = servers.add();
    servers.start(id, new StartMode.Join());
    return id;
  }

  /** Starts a crashed server with empty disks. It waits to be added to the cluster. */
  public void restartWiped(NodeId id) {
    servers.wipe(id);
    servers.start(id, new StartMode.Join());
  }

  /** Changes the membership on the leader, and lets time pass until that has ended. */
  public ClusterConfiguration change(UnaryOperator<MembershipChange> description) {
    return await(node(leader()).change(description));
  }

  /** Returns the node of a running server. */
  public RaftNode<C, R> node(NodeId id) {
    return new TestNode<>(servers.node(id), this);
  }

  /** Runs a task once this much virtual time has passed. */
  void schedule(long nanos, Runnable task) {
    time.at(time.now() + nanos, task);
  }

  /** Runs a task soon, and outside of all servers, so that it may wait for the cluster. */
  void runAside(Runnable task) {
    time.aside(task);
  }

  /** Throws if the cluster has called the calling code. */
  void requireMayWait() {
    time.requireMayWait();
  }

  /** Returns the state machine of a running server. */
  public S stateMachine(NodeId id) {
    return servers.stateMachine(id);
  }

  /** Waits until a server leads and can reach a quorum, and returns it. */
  public NodeId leader() {
    runUntil(() -> servers.leader().isPresent());
    return servers.leader().orElseThrow();
  }

  /**
   * Proposes a command to the leader, and waits for the result.
   *
   * @throws RaftException if the command fails
   */
  public Applied<R> propose(C command) {
    return await(node(leader()).propose(command));
  }

  /** Runs a linearizable query on the leader's state machine, and waits for the answer. */
  public <T> T read(Function<S, T> query) {
    NodeId leader = leader();
    S stateMachine = stateMachine(leader);
    return await(node(leader).read(() -> query.apply(stateMachine)));
  }

  /** Waits until a future completes, and returns its result or throws its exception. */
  public <T> T await(CompletableFuture<T> future) {
    runUntil(future::isDone);
    try {
      return future.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw RaftException.forCaller(cause);
      }
      throw e;
    }
  }

  /** Lets this much time pass, with every heartbeat. For hours or more, use {@link #skip}. */
  public void advance(Duration duration) {
    long limit = time.now() + duration.toNanos();
    boolean more = true;
    while (more) {
      more = step(limit);
    }
  }

  /**
   * Lets a long time pass quickly, such as a month. The time of entries moves on by this much. Each
   * deadline of a {@link io.quorate.TimedStateMachine} fires at its own time, as in
   * {@link #advance}, and idempotency keys expire. The cost grows with the number of deadlines.
   *
   * <p>Only the wall clocks jump over the idle time, so the timeouts of requests and watches do not
   * count it. If no leader is elected, the timers fire late, when there is one again.
   */
  public void skip(Duration duration) {
    new TimeSkip(this, servers).run(duration);
  }

  /**
   * Waits until a condition is true.
   *
   * @throws AssertionError if the condition is still false after a minute of virtual time; the
   *     message contains the seed and the status of each server
   */
  public void runUntil(BooleanSupplier condition) {
    require(condition, WAIT_TIMEOUT);
  }

  /** Waits until a condition is true, and fails the test after this time. */
  void require(BooleanSupplier condition, Duration longest) {
    if (!runUntil(condition, longest)) {
      throw new AssertionError(
          "the condition is still false after " + longest.toSeconds() + " s; " + this);
    }
  }

  /** Waits until a condition is true, but not longer than this. Returns whether it is true. */
  boolean runUntil(BooleanSupplier condition, Duration longest) {
    long limit = time.now() + longest.toNanos();
    while (!condition.getAsBoolean()) {
      if (!step(limit)) {
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  /** Waits until all running members have applied the whole log of the leader. */
  public void settle() {
    runUntil(() -> {
      Optional<RaftStatus> leader = servers.leader().map(id -> node(id).status());
      if (leader.isEmpty()) {
        return false;
      }
      long last = leader.get().lastIndex();
      return servers.statuses().stream()
          .filter(status -> leader.get().configuration().isMember(status.self()))
          .allMatch(status -> status.lastApplied() == last);
    });
  }

  /**
   * Searches for the usual bugs of a state machine. Call it after commands that use each field of
   * the state. It {@linkplain #settle settles} the cluster, compares the servers, and replays the
   * commands on new state machines, with snapshots between them. It finds
   *
   * <ul>
   *   <li>a state or a result that depends on the wall clock or on random numbers,
   *   <li>a field that the snapshot lacks, or that {@code restore} does not clear,
   *   <li>a command that changes the state and then throws,
   *   <li>a capture that later commands change.
   * </ul>
   *
   * <p>States are compared by their {@linkplain StateMachine#digest digests}. A state in memory
   * without a digest is compared by all fields that are neither static nor transient. The order of
   * maps and sets does not count. Protobuf messages are compared with {@code equals}, and a
   * difference inside a library's mapper or connection is only returned.
   *
   * <p>The replay calls your supplier or opener, and repeats the side effects of {@code apply}. Its
   * last run waits for the next second of the wall clock, so it misses a clock that is coarser or
   * only compared with a deadline. In a loop or a parameterized test, that run is left out once it
   * has passed five times for a class of state machine. It tries snapshots at up to 200 commands,
   * or 8 for a state on disk. If the log is compacted, it checks only the present state.
   *
   * @return what could not be compared and why, such as a field that differs although the digests
   *     are equal. Each line is also logged as a warning. The texts are for people, and can change.
   * @throws AssertionError for the first bug; the message names the field if it can
   */
  public List<String> checkStateMachine() {
    settle();
    List<String> notCompared = new ClusterCheck<>(this, servers).run();
    notCompared.forEach(line -> LOG.warn("not compared: {}", line));
    return notCompared;
  }

  /** Kills a server. It loses its memory and everything that its disks have not yet persisted. */
  public void crash(NodeId id) {
    servers.crash(id);
  }

  /**
   * Installs another release of the application on a server. The server uses it from its next start
   * on; see {@link #crash} and {@link #restart}.
   *
   * @param stateMachines creates an empty state machine of this release for each start
   */
  public void install(NodeId id, Supplier<S> stateMachines, Codec<C> codec) {
    servers.install(id, stateMachines, codec);
  }

  /** Starts a crashed server with the data on its disks. */
  public void restart(NodeId id) {
    servers.start(id, new StartMode.Restart());
  }

  /**
   * Forces a configuration on a crashed server, as an operator does after a permanent quorum loss.
   * See {@link Recovery#forceConfiguration}.
   *
   * @param voters the remaining servers, including this one
   */
  public ClusterConfiguration forceConfiguration(NodeId id, Collection<NodeId> voters) {
    try (MemoryLogStorage log = servers.openLog(id)) {
      return Recovery.forceConfiguration(log, id, voters);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Cuts these servers off from the rest, not from each other. Messages in flight are lost. */
  public void isolate(NodeId... ids) {
    network.cut(List.of(ids), servers());
  }

  /**
   * Partitions the network between the sides. Messages in flight are lost, too. Connections that
   * are already cut stay cut.
   *
   * @param sides groups of servers; a server in no group stays connected to all others
   */
  @SafeVarargs
  public final void partition(List<NodeId>... sides) {
    for (List<NodeId> side : sides) {
      for (List<NodeId> other : sides) {
        network.cut(side, other);
      }
    }
  }

  /** Loses all messages from one server to another, but not those in the opposite direction. */
  public void cut(NodeId from, NodeId to) {
    network.cut(from, to);
  }

  /** Makes each message between two servers take this much longer, until {@link #heal}. */
  void slow(Duration latency) {
    for (NodeId from : servers()) {
      servers().forEach(to -> network.slow(from, to, latency.toNanos()));
    }
  }

  /** Returns the network, for tests that limit its bandwidth. */
  SimulatedNetwork network() {
    return network;
  }

  BlockingServices services() {
    return services;
  }

  /** Repairs all connections. */
  public void heal() {
    network.mend();
  }

  private boolean step(long limit) {
    boolean hasRun = time.step(limit);
    servers.checks().afterStep();
    return hasRun;
  }

  /**
   * Stops all servers, and closes their leader services. If their digests differ, it only logs a
   * warning; see {@link #checkStateMachine}.
   *
   * @throws AssertionError if a {@code JsonStateMachine} has had a state that a snapshot cannot
   *     store. The message names the first such entry.
   */
  @Override
  public void close() {
    servers.close();
    advance(Duration.ZERO);
    servers.closeFiles();
    servers.checks().report();
  }

  /** Returns the virtual time. */
  Duration now() {
    return Duration.ofNanos(time.now());
  }

  /** Returns the latest term that has a running leader, or 0 if there is none. */
  long latestTermLed() {
    return servers.statuses().stream()
        .filter(status -> status.role() == RaftRole.LEADER)
        .mapToLong(RaftStatus::term)
        .max()
        .orElse(0);
  }

  /** Returns the seed, the virtual time and a line for each server. */
  @Override
  public String toString() {
    return "seed " + seed + ", " + time.now() / 1_000_000 + " ms" + servers + services.hint();
  }
}
