// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.util.Objects.requireNonNull;

import io.quorate.StateMachine;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.testing.application.GroupView;
import io.quorate.testing.application.Links;
import io.quorate.testing.application.PortReservations;
import io.quorate.testing.application.Replica;
import io.quorate.testing.application.ServerDisks;
import io.quorate.testing.application.ServerProcess;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A cluster that runs a whole application in one JVM, with real threads and real time. The network
 * and the disks are in memory. It calls your start-up code for each start of a server:
 *
 * <pre>{@code
 * try (var cluster = ApplicationCluster.start(3, test -> Structures.start(test.builder().start(), 1))) {
 *   cluster.crash(cluster.leader());
 *   cluster.application(cluster.leader()).counter("orders").incrementAndGet();
 *   cluster.awaitEqualStates();
 * }
 * }</pre>
 *
 * <p>The application can have several groups, locks, threads and leader services that block. Runs
 * do not repeat exactly, and a pause of the machine can change a leader at any moment. For a state
 * machine alone, {@link TestCluster} is faster and repeats each run.
 *
 * <p>A wait that does not end within the {@link #timeout}, or that is interrupted, throws an
 * {@link AssertionError} with the status and the findings of all servers.
 *
 * <p>Only one thread at a time may crash, restart or close. Any thread may call the other methods.
 *
 * @param <A> type of the application on one server
 */
public final class ApplicationCluster<A> implements AutoCloseable {
  private static final SafeLogger LOG = SafeLogger.of(ApplicationCluster.class);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final StartUp<A> startUp;
  private final TransportFactory transports;
  private final Map<NodeId, String> addresses = new LinkedHashMap<>();
  private final Map<NodeId, ServerDisks> disks = new HashMap<>();
  private final Map<NodeId, ServerProcess<A>> processes = new ConcurrentSkipListMap<>();
  private final Links links = new Links();
  private final PortReservations ports = new PortReservations();
  private volatile Duration timeout = Duration.ofSeconds(30);
  private boolean isClosed;

  /**
   * The code that starts the application on one server.
   *
   * @param <A> type of the application
   */
  @FunctionalInterface
  public interface StartUp<A> {
    /**
     * Starts a server with new state machines, and returns the object through which the test uses
     * it. The cluster closes the server, and then this object if it is {@link AutoCloseable}.
     *
     * <p>The servers start at the same time, each on its own thread, so this method may wait for a
     * command.
     */
    A start(TestServer server) throws Exception;
  }

  /** The code that creates a transport for each start of a server. */
  @FunctionalInterface
  public interface TransportFactory {
    /**
     * Returns a transport that is not started.
     *
     * @param address where it must listen, as {@code host:port}
     */
    Transport create(NodeId self, String address) throws Exception;
  }

  private ApplicationCluster(TransportFactory transports, StartUp<A> startUp) {
    this.transports = requireNonNull(transports, "transports");
    this.startUp = requireNonNull(startUp, "startUp");
  }

  /**
   * Starts the servers {@code n1}, {@code n2} and so on, on a {@link MemoryNetwork}. Waits until
   * their seeds have formed the groups, so that any server can crash afterwards.
   *
   * @throws IllegalStateException if the start-up code throws; all servers are then closed
   */
  public static <A> ApplicationCluster<A> start(int size, StartUp<A> startUp) {
    MemoryNetwork network = new MemoryNetwork();
    return new ApplicationCluster<>((self, address) -> network.transport(self), startUp)
        .form(size, NodeId::value);
  }

  /**
   * Starts servers like {@link #start}, but with real transports on free ports of 127.0.0.1. With
   * the Netty transport, a {@code RaftClient} can connect to the {@link #addresses}. A partition
   * drops the messages between servers, but clients still reach all of them.
   */
  public static <A> ApplicationCluster<A> startOnLoopback(
      int size, TransportFactory transports, StartUp<A> startUp) {
    ApplicationCluster<A> cluster = new ApplicationCluster<>(transports, startUp);
    return cluster.form(size, id -> cluster.ports.reserve());
  }

  private ApplicationCluster<A> form(int size, Function<NodeId, String> addressOf) {
    if (size < 1) {
      throw new IllegalArgumentException("a cluster needs at least one server, not " + size);
    }
    try {
      for (int i = 1; i <= size; i++) {
        addresses.computeIfAbsent(NodeId.of("n" + i), addressOf);
      }
      launch(servers());
      await(
          "a group has not formed",
          () -> groups().stream().noneMatch(group -> view(group).isForming()));
      return this;
    } catch (RuntimeException | Error e) {
      try (this) {
        throw e;
      }
    }
  }

  private void launch(List<NodeId> ids) {
    List<ServerProcess<A>> launched = new ArrayList<>();
    try {
      ids.forEach(id -> launched.add(launch(id)));
      // Each one is asked, because the first may wait for another one that has failed.
      await(
          "the start-up code has not returned",
          () -> launched.stream().filter(ServerProcess::hasStarted).count() == ids.size());
    } finally {
      launched.stream().filter(process -> !process.hasApplication()).forEach(ServerProcess::crash);
    }
  }

  private ServerProcess<A> launch(NodeId id) {
    ServerDisks own = disks.computeIfAbsent(id, _ -> new ServerDisks());
    ServerProcess<A> process;
    try {
      process = own.open(transports.create(id, requireNonNull(addresses.get(id))), links);
    } catch (Exception e) {
      throw new IllegalStateException(id + " did not start: " + e, e);
    }
    processes.put(id, process);
    process.start(() -> startUp.start(new TestServer(process, addresses(), own::directory)));
    return process;
  }

  /** Sets the longest time of each later wait, and returns this cluster. Default: 30 s. */
  public ApplicationCluster<A> timeout(Duration longest) {
    if (longest.isNegative() || longest.isZero()) {
      throw new IllegalArgumentException("the timeout is " + longest + ", must be positive");
    }
    timeout = longest;
    return this;
  }

  /** Returns all servers, including those that are down. */
  public List<NodeId> servers() {
    return List.copyOf(addresses.keySet());
  }

  /** Returns the addresses of all servers, which stay the same after a restart. */
  public Map<NodeId, String> addresses() {
    return Collections.unmodifiableMap(addresses);
  }

  /**
   * Returns what the start-up code has returned for the latest start of a server.
   *
   * @throws IllegalStateException if the server is down
   */
  public A application(NodeId id) {
    return running(id).application();
  }

  /**
   * Waits for the leader of the only group; see {@link #leader(long)}.
   *
   * @throws IllegalStateException unless the servers run exactly one group
   */
  public NodeId leader() {
    List<Long> groups = groups();
    if (groups.size() != 1) {
      throw new IllegalStateException(
          "the servers run the groups " + groups + ": call leader(group)");
    }
    return leader(groups.get(0));
  }

  /** Waits until a group has a leader that a majority follows and can reach, and returns it. */
  public NodeId leader(long group) {
    return awaitValue("group " + group + " has no leader", () -> view(group).leader())
        .self();
  }

  /**
   * Waits until the running members of each group have applied the leader's whole log, and compares
   * their {@linkplain StateMachine#digest digests}. A wiped member then votes again. Heal a
   * partition and end a heavy load first. A server counts only for the groups that it has started.
   *
   * @return the groups that were not compared, because their state machines have no digest
   * @throws AssertionError if two members have different digests
   */
  public List<Long> awaitEqualStates() {
    List<Long> groups = groups();
    if (groups.isEmpty()) {
      throw new AssertionError("no server runs a group; " + this);
    }
    List<Long> notCompared = new ArrayList<>();
    for (long group : groups) {
      Map<NodeId, Long> digests = awaitValue(
          "the members of group " + group + " have not caught up with a leader",
          () -> view(group).digests());
      if (Set.copyOf(digests.values()).size() > 1) {
        throw new AssertionError(
            "the states of group " + group + " differ, with the digests " + digests + "; " + this);
      } else if (digests.containsValue(StateMachine.NO_DIGEST)) {
        LOG.warn("not compared: the states of group {} have no digest()", group);
        notCompared.add(group);
      }
    }
    return notCompared;
  }

  /**
   * Waits until a condition is true. It runs on the calling thread, and an exception ends the wait.
   */
  public void await(BooleanSupplier condition) {
    await("the condition is still false", condition);
  }

  private void await(String failure, BooleanSupplier condition) {
    awaitValue(failure, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  private <T> T awaitValue(String failure, Supplier<Optional<T>> probe) {
    long begin = System.nanoTime();
    while (true) {
      Duration waited = Duration.ofNanos(System.nanoTime() - begin);
      Optional<T> value = probe.get();
      if (value.isPresent()) {
        return value.get();
      }
      boolean isInterrupted = Thread.currentThread().isInterrupted();
      if (isInterrupted || waited.compareTo(timeout) > 0) {
        throw new AssertionError(failure + " after "
            + (isInterrupted ? "an interrupt" : timeout.toMillis() + " ms") + "; " + this);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /**
   * Kills a server. Its network and its storage are cut before anything closes, so it releases no
   * lock and hands over no leadership. Its nodes may log that their storage is closed.
   *
   * <p>A JVM cannot kill threads. So this method then closes the nodes, which waits up to ten
   * seconds for a state machine that blocks, and closes the application in the background.
   *
   * @throws IllegalStateException if the server is down
   */
  public void crash(NodeId id) {
    ServerProcess<A> process = running(id);
    LOG.warn("{}: the test crashes this server, so expect errors about its closed storage", id);
    process.crash();
  }

  /**
   * Starts crashed servers with their data, once their old applications have closed. Waits until
   * the start-up code has returned, but not until the servers have caught up.
   *
   * @throws IllegalStateException if a server is running, or if its start-up code throws. In that
   *     case the server stays down.
   */
  public void restart(NodeId... ids) {
    List<NodeId> all = Arrays.stream(ids).distinct().toList();
    all.forEach(this::awaitEnd);
    launch(all);
  }

  /**
   * Starts a crashed server with empty disks; see {@link #restart}. It does not vote until it has
   * caught up, so call {@link #awaitEqualStates} before the next fault.
   */
  public void restartWiped(NodeId id) {
    awaitEnd(id);
    Optional.ofNullable(disks.remove(id)).ifPresent(ServerDisks::deleteDirectory);
    restart(id);
  }

  private void awaitEnd(NodeId id) {
    if (isClosed || !process(id).isDown()) {
      throw new IllegalStateException(
          isClosed ? "the cluster is closed" : id + " is running: crash it first");
    }
    await("the application of " + id + " has not closed", () -> !process(id).isBusy());
  }

  /** Cuts each of these servers off from all others, until {@link #heal}. */
  public void isolate(NodeId... ids) {
    partition(List.of(ids), servers());
  }

  /**
   * Drops all later messages between the sides, until {@link #heal}.
   *
   * @param sides lists of servers; a server in none of them stays connected to all others
   */
  @SafeVarargs
  public final void partition(List<NodeId>... sides) {
    for (List<NodeId> side : sides) {
      side.forEach(this::process);
    }
    for (int i = 0; i < sides.length; i++) {
      for (int other = 0; other < i; other++) {
        links.cut(sides[i], sides[other]);
      }
    }
  }

  /** Repairs all links. */
  public void heal() {
    links.heal();
  }

  private ServerProcess<A> process(NodeId id) {
    ServerProcess<A> process = processes.get(id);
    if (process == null) {
      throw new IllegalArgumentException(id + " is none of the servers " + servers());
    }
    return process;
  }

  private ServerProcess<A> running(NodeId id) {
    ServerProcess<A> process = process(id);
    if (process.isDown()) {
      throw new IllegalStateException(id + " is down");
    }
    return process;
  }

  private Stream<Replica> replicas() {
    return processes.values().stream().flatMap(process -> process.replicas().stream());
  }

  private List<Long> groups() {
    return replicas().map(Replica::group).distinct().sorted().toList();
  }

  private GroupView view(long group) {
    return new GroupView(replicas().filter(replica -> replica.group() == group).toList(), links);
  }

  /**
   * Closes all servers and then their applications, and deletes their directories. An exception of
   * an application's {@code close} is only logged, because its requests must fail by then.
   *
   * @throws AssertionError if an application does not close within the {@link #timeout}
   */
  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    List<ServerProcess<A>> running =
        processes.values().stream().filter(process -> !process.isDown()).toList();
    try {
      running.forEach(ServerProcess::disconnect);
      running.forEach(ServerProcess::closeNodes);
      running.forEach(ServerProcess::closeApplication);
      await(
          "an application has not closed",
          () -> processes.values().stream().noneMatch(ServerProcess::isBusy));
    } finally {
      ports.release();
      disks.values().forEach(ServerDisks::deleteDirectory);
    }
  }

  /** Returns the status and the findings of each group on each server. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("the servers:");
    processes.forEach((id, process) -> {
      List<NodeId> cut =
          servers().stream().filter(other -> !links.connects(id, other)).toList();
      text.append("\n  ").append(id).append(process.isDown() ? " is down" : " runs");
      text.append(cut.isEmpty() ? "" : ", cut off from " + cut).append(process);
    });
    return text.toString();
  }
}
