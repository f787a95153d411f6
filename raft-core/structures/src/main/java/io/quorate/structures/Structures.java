// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.concurrent.Waits;
import io.quorate.model.Internal;
import io.quorate.model.RaftRole;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.LeaseExpirer;
import io.quorate.structures.listener.ConnectionMonitor;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.NodeGroup;
import io.quorate.structures.request.ThreadScheduler;
import io.quorate.structures.request.WriteTerms;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.Limits;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The locks, elections, counters and maps of one Raft group. Start it on each server:
 *
 * <pre>{@code
 * Structures structures = Structures.start(server, 1);
 * Lock lock = structures.lock("invoices");
 * long order = structures.counter("orders").incrementAndGet();
 * }</pre>
 *
 * <p>Guide: {@code docs/use/locks.md}.
 *
 * <p>Other processes use {@link RemoteStructures}. A structure needs no creation, and its name has
 * 1 to 255 bytes in UTF-8. Each kind of structure has its own names. A name of another length
 * causes an {@link IllegalArgumentException}. Logs and exceptions show a {@code ?} for each control
 * character in a name or a key.
 *
 * <h2>Failures</h2>
 *
 * All reads and writes are linearizable. One that fails throws one of these, or fails its future:
 *
 * <ul>
 *   <li>an {@link OutcomeUnknownException} if a write may or may not take effect
 *   <li>another {@link RaftException} if the cluster is unavailable, and the request has no effect
 *   <li>a {@link LimitExceededException}, or a {@link LockOwnershipLostException} for an old token
 *   <li>an {@link IllegalStateException} after {@link #close}
 * </ul>
 *
 * <h2>Threads</h2>
 *
 * All structures are safe for use by any thread. An interrupt ends only the waits that declare it.
 *
 * <p>Futures complete on a thread of the node or the client, which their stages must not block. A
 * blocking method throws an {@link IllegalStateException} there, and has no effect. Callbacks may
 * block: listeners share 16 threads, and each service and each news of a loss gets its own. Up to
 * 1,000 listeners that wait for a lock, a leadership, a lease, a watch or {@code whenReady} do not
 * count among the 16. If no thread can start, callbacks wait for three reserved threads: one for
 * listeners, one for services and grants, and one only for losses, which also stops the services of
 * deposed leaders. The log says when that happens.
 *
 * <p>A blocking method runs no other task on the calling thread, also in a
 * {@link java.util.concurrent.ForkJoinPool}. Nor do {@code join} and {@code get} of the futures.
 */
public final class Structures implements AutoCloseable {
  static final Duration DEFAULT_LEASE = Duration.ofSeconds(15);

  private final Session session;
  private final ConnectionMonitor connection;
  private final ProcessLease.Source processLeases;
  private final @Nullable RaftNode<?, ?> node;

  /** Each instance is a holder of its own, even on one thread. */
  @SuppressWarnings("ThreadLocalUsage")
  private final ThreadLocal<Map<String, FencedLock.Hold>> holds =
      ThreadLocal.withInitial(HashMap::new);

  Structures(Session session, @Nullable RaftNode<?, ?> node) {
    this.session = session;
    this.connection = new ConnectionMonitor(
        session.listeners(), session.keeper().length(), session.keeper()::inStepWithRenewals);
    this.processLeases = new ProcessLease.Source(session);
    this.node = node;
  }

  /**
   * Starts the structures as a group of a server, with the default settings. Does not wait for the
   * other servers.
   *
   * @param group the group id, the same on all servers
   */
  public static Structures start(RaftServer server, long group) throws IOException {
    return builder().start(server, group);
  }

  /** Returns a builder, for other settings or for a node without a {@link RaftServer}. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns the lock with this name. */
  public FencedLock lock(String name) {
    return new FencedLock(session, name, holds, session.label());
  }

  /** Returns the lock with this name, for callers that are not tied to a thread. */
  public LeasedLock leasedLock(String name) {
    return new LeasedLock(
        session,
        new LockName(false, name),
        session.keeper().length().toMillis(),
        LeasedLock.Renewal.WHILE_REACHABLE,
        session.label());
  }

  /** Returns the election with this name. */
  public LeaderElection election(String name) {
    return new LeaderElection(session, name);
  }

  /**
   * Asks the cluster for a page of the held locks, in the order of their names.
   *
   * @param after the last name of the previous page, or an empty string for the first page
   * @param limit the largest number of holders, 1 to 1,000
   */
  public List<LockHolder> lockHolders(String after, int limit) {
    return LockHolder.read(
        session, new Question.Holders(false, requireNonNull(after, "after"), limit));
  }

  /** Asks the cluster for a page of the leaders of elections; see {@link #lockHolders}. */
  public List<LockHolder> electionHolders(String after, int limit) {
    return LockHolder.read(
        session, new Question.Holders(true, requireNonNull(after, "after"), limit));
  }

  /**
   * Returns the lease for the ephemeral entries of this process. If it has none or has lost it, the
   * call waits for a new one, also while the cluster is unavailable.
   */
  public ProcessLease processLease() throws InterruptedException {
    session.requireMayBlock();
    CompletableFuture<ProcessLease> lease = processLeases.current();
    session.scheduler().beginWait();
    try {
      var _ = Waits.await(lease, Long.MAX_VALUE);
    } finally {
      session.scheduler().endWait();
    }
    return Failures.join(lease);
  }

  /** Returns the counter with this name. */
  public AtomicCounter counter(String name) {
    return new AtomicCounter(session, name, Command.NO_FENCE);
  }

  /** Returns the map with this name, with strings as values. */
  public ReplicatedMap<String> map(String name) {
    return map(name, Codec.utf8());
  }

  /** Returns the map with this name. Only callers use the codec: the servers store bytes. */
  public <V> ReplicatedMap<V> map(String name, Codec<V> values) {
    return new ReplicatedMap<>(session, name, values, WriteTerms.NONE);
  }

  /**
   * Asks the cluster for a page of the names of the maps that have entries, in their order.
   *
   * @param after the last name of the previous page, or an empty string for the first page
   * @param limit the largest number of names, 1 to 1,000
   */
  public List<String> mapNames(String after, int limit) {
    return session
        .read(new Question.MapNames(requireNonNull(after, "after"), limit), Result::texts)
        .await();
  }

  /**
   * Tells a listener when this process loses its contact with a quorum, so that its view of the
   * cluster may be stale, and when the contact is back. The first call tells the present state.
   * This method does not wait for the cluster, and works on a server too.
   *
   * <p>While there is such a listener, the process makes one linearizable read in each quarter of
   * its lease, within the bounds of 250 ms and 5 s. It is {@link ConnectionState#DISCONNECTED} when
   * such a read has not succeeded within the same time. With the default lease, an outage is
   * therefore reported after about 4 to 8 s, and a quick change of leader is not reported.
   *
   * <p>The state says nothing about locks and leases, which have their own {@code whenLost}. After
   * an outage, other listeners catch up by themselves, which may be shortly before or after the
   * call with {@link ConnectionState#CONNECTED}.
   *
   * <p>The calls of a listener alternate between the two states, never overlap, and may block. They
   * do not wait for other listeners. A slow listener hears of several outages as one. A long pause
   * of this process counts as an outage, and so does an overload that delays or refuses its reads.
   * {@link #close} causes no call.
   *
   * @throws LimitExceededException if these structures have too many listeners
   */
  public Subscription addConnectionListener(Consumer<ConnectionState> listener) {
    return connection.add(requireNonNull(listener, "listener"));
  }

  /**
   * Returns the node of the group, for its health, metrics, backups and membership changes.
   *
   * @throws IllegalStateException if these are {@link RemoteStructures}
   */
  public RaftNode<?, ?> node() {
    if (node == null) {
      throw new IllegalStateException("remote structures have no node");
    }
    return node;
  }

  /**
   * Closes the structures, and then their node or client. Call this method before you close the
   * {@link RaftServer}, or the locks stay until their leases expire.
   *
   * <p>It refuses new locks, ends all waits for locks, all listeners, all registrations and the
   * {@link ProcessLease}, stops the services of leaders, and releases the locks of the calling
   * thread, which loses them and is told so first. Other holders and the services get ten seconds,
   * in which their renewals, requests and {@code unlock} work. A holder that remains is told of its
   * loss, and a service is interrupted. It may still run, so its lock passes on only when its lease
   * has run out, as after a crash. The same holds for each {@link LockHandle}, for which it does
   * not wait.
   *
   * <p>It then waits up to three seconds for the stages of {@link FencedLock#whenLost}, and three
   * for the releases, so it takes at most 16 s plus the time to close the node or the client. An
   * interrupt does not shorten these times. In a callback or a stage of a future, it returns at
   * once and goes on in the background. A further call releases the locks of its own thread, and
   * returns at once.
   */
  @Override
  public void close() {
    session.close();
  }

  /**
   * Announces that the calling thread lets the tasks of this process finish, and then calls
   * {@link #close}. From now on, a wait for a lock or a leadership ends as at the close if another
   * process keeps it for two seconds, or if the cluster does not answer for ten. A thread that
   * holds a lock goes on waiting for others, and so does one that waits for a holder in this
   * process.
   *
   * @hidden
   */
  @Internal
  public void limitWaits() {
    session.limitWaits(Thread.currentThread(), Acquisition.Wish::waits);
  }

  /**
   * Works like {@link #limitWaits}, but lets a wait for a lock that has a timeout go on.
   *
   * @hidden
   */
  @Internal
  public void limitUntimedWaits() {
    session.limitWaits(Thread.currentThread(), Acquisition.Wish::waitsForEver);
  }

  static Duration requireLease(Duration lease) {
    Bounds.lease(TimeUnit.MILLISECONDS.convert(requireNonNull(lease, "lease")));
    return lease;
  }

  static long requireFence(long fence) {
    if (fence <= 0) {
      throw new IllegalArgumentException(fence + " is not a fencing token: was the lock taken?");
    }
    return fence;
  }

  /**
   * The settings of the structures on one server. Not safe for use by several threads.
   *
   * <p>The limits hold for the whole group. A server on which you set any of them writes all five
   * to the log when it starts. They hold until another server does so, also if you remove the
   * setting. A request beyond a limit throws a {@link LimitExceededException}. Each setter throws
   * an {@link IllegalArgumentException} for a negative limit.
   */
  public static final class Builder {
    private Duration lease = DEFAULT_LEASE;
    private boolean allowsClients;
    private @Nullable Limits limits;

    private Builder() {}

    /**
     * Sets the lease of the locks and leaderships of this process, 100 ms to an hour. Default: 15
     * s.
     *
     * <p>The locks of a dead process are free after at most this time. A live one keeps them
     * through a pause or an outage of half this time, so choose several election timeouts.
     */
    public Builder lease(Duration lease) {
      this.lease = requireLease(lease);
      return this;
    }

    /**
     * Allows {@link RemoteStructures}, with the consequences of {@link RaftNode.Builder#clients}.
     * Call this method on all servers. By default, remote clients are refused.
     */
    public Builder clients() {
      allowsClients = true;
      return this;
    }

    /** Limits the holders and waiters of all locks and elections. Default: 100,000. */
    public Builder maxLockRequests(int max) {
      return limit(
          old -> new Limits(max, old.waiters(), old.counters(), old.mapEntries(), old.mapBytes()));
    }

    /** Limits the waiters of one lock or election. Default: 10,000. */
    public Builder maxWaiters(int max) {
      return limit(old ->
          new Limits(old.lockRequests(), max, old.counters(), old.mapEntries(), old.mapBytes()));
    }

    /** Limits the counters that are not 0. Default: 100,000. */
    public Builder maxCounters(int max) {
      return limit(old ->
          new Limits(old.lockRequests(), old.waiters(), max, old.mapEntries(), old.mapBytes()));
    }

    /** Limits the entries of all maps together. Default: 250,000. */
    public Builder maxMapEntries(int max) {
      return limit(old ->
          new Limits(old.lockRequests(), old.waiters(), old.counters(), max, old.mapBytes()));
    }

    /**
     * Limits the bytes of all maps together, which each server keeps in its heap. An entry counts
     * the name of its map, its key, its value and 300 bytes. Default: 128 MiB.
     *
     * <p>A server that receives a snapshot drops its old state first, so it needs no room for two.
     */
    public Builder maxMapBytes(long max) {
      return limit(old ->
          new Limits(old.lockRequests(), old.waiters(), old.counters(), old.mapEntries(), max));
    }

    /** Starts the structures as a group of a server; see {@link Structures#start}. */
    public Structures start(RaftServer server, long group) throws IOException {
      return start(server, group, node -> {});
    }

    /**
     * Starts the structures as a group of a server.
     *
     * @param node sets what the node has of its own, such as seeds, a config or a listener
     */
    public Structures start(RaftServer server, long group, Consumer<RaftNode.Builder<?, ?>> node)
        throws IOException {
      requireNonNull(server, "server");
      return startNode(machine -> server.node(group, machine, Formats.COMMANDS), node);
    }

    /**
     * Starts the structures on a node of their own:
     *
     * <pre>{@code
     * Structures.builder()
     *     .start(node -> node.transport(transport).dataDirectory(directory).seeds(addresses));
     * }</pre>
     *
     * @param node describes the node, without starting it
     */
    public Structures start(Consumer<RaftNode.Builder<?, ?>> node) throws IOException {
      return startNode(machine -> RaftNode.builder(machine, Formats.COMMANDS), node);
    }

    private Builder limit(UnaryOperator<Limits> change) {
      limits = change.apply(limits == null ? Limits.DEFAULT : limits);
      return this;
    }

    private Structures startNode(
        Function<StructuresMachine, RaftNode.Builder<Command, Result>> builders,
        Consumer<RaftNode.Builder<?, ?>> settings)
        throws IOException {
      requireNonNull(settings, "node");
      ThreadScheduler scheduler = new ThreadScheduler();
      try {
        return startNode(builders, settings, scheduler);
      } catch (Throwable e) {
        scheduler.close();
        throw e;
      }
    }

    private Structures startNode(
        Function<StructuresMachine, RaftNode.Builder<Command, Result>> builders,
        Consumer<RaftNode.Builder<?, ?>> settings,
        ThreadScheduler scheduler)
        throws IOException {
      LeaseExpirer expirer = new LeaseExpirer(scheduler);
      StructuresMachine machine = new StructuresMachine(limits, expirer);
      RaftNode.Builder<Command, Result> builder = builders.apply(machine);
      if (allowsClients) {
        builder
            .clients(Formats.RESULTS)
            .query(Formats.READ, machine::answer)
            .watch(Formats.WATCH, machine::answerIfChanged);
      }
      settings.accept(builder);
      RaftNode<Command, Result> node = builder.start();
      expirer.start(
          new LeaseExpirer.Server(node::propose, () -> node.status().role() == RaftRole.LEADER));
      NodeGroup group = new NodeGroup(node, machine, limits);
      Session session = new Session(group, scheduler, lease);
      publishLimits(group, session);
      scheduler.keepThreadsWhile(() -> node.status().role() != RaftRole.STOPPED
          || session.keeper().hasHolders()
          || !session.handles().heldLocks().isEmpty());
      return new Structures(session, node);
    }

    /** Publishes the limits even if this server itself never sends a command. */
    private static void publishLimits(NodeGroup group, Session session) {
      CompletableFuture<?> _ = group.publishLimits().whenComplete((done, failure) -> {
        if (failure != null && Failures.isTransient(failure)) {
          session.scope().retryLater(() -> publishLimits(group, session));
        }
      });
    }
  }
}
