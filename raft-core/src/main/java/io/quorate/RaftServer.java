// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.log.SegmentLog;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.PoolSize;
import io.quorate.runtime.worker.ThreadWorkers;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A Multi-Raft server, which runs any number of Raft groups (shards). They share one port, one
 * directory and a bounded number of threads.
 *
 * <pre>{@code
 * RaftServer server = RaftServer.builder()
 *     .transport(transport)
 *     .dataDirectory(Path.of("data"))
 *     .seeds(addresses)
 *     .start();
 * RaftNode<Long, Long> counter = server.node(1, new Counter(), Codec.int64()).start();
 * RaftNode<Put, String> map = server.node(2, new KeyValues(), puts).start();
 * }</pre>
 *
 * <p>Guide: {@code docs/use/groups.md}.
 *
 * <p>Each group replicates one state machine, and has a group id. The group has its own members
 * among the servers, its own leader and its own log. Use the same group id on all of its members.
 * An idle group becomes quiescent and sends no messages.
 *
 * <p>If an application has only one state machine, {@link RaftNode#builder} is enough.
 *
 * <h2>Threads</h2>
 *
 * All methods are safe for use by any thread. Only {@link #awaitReady}, {@link #delete},
 * {@link #close} and the start of a node block. The state machines take turns on
 * {@value #STATE_MACHINE_THREADS} threads, and a slow call keeps only one of them. Up to
 * {@value #STATE_MACHINE_THREADS} further threads write snapshots, and up to
 * {@value #CALLBACK_THREADS} call listeners and complete change feeds and operators' requests. If
 * all threads of one kind are blocked, that work waits in all groups.
 *
 * <h2>Commit coalescing</h2>
 *
 * A server coalesces commits while many of its groups write entries at the same time. In a group on
 * which no request waits, a follower then learns of commits together with the next entries. You can
 * notice these delays:
 *
 * <ul>
 *   <li>A {@code LOCAL} read on a healthy follower can miss the commands of the last 50 ms instead
 *       of 5 ms, plus the time on the network. Before the read, the follower applies the commits
 *       that it knows.
 *   <li>The follower's state machine can apply a command up to 100 ms after the commit, and the
 *       indexes in {@code status} and in the metrics can be a further 50 ms behind.
 *   <li>If {@code apply} throws, the group can take up to 50 ms longer to agree that the command
 *       has failed.
 * </ul>
 *
 * <p>Any other read, a command, a watch or a reader of the change feed on that follower ends the
 * delay for its group. The follower asks the leader to report commits at once again, which takes
 * one round trip. If that message is lost, the delay ends within 2 s. A {@code heartbeatInterval}
 * below 100 ms shortens these delays in proportion, and a server that is short of CPU time can
 * exceed them.
 *
 * @implNote A server coalesces commits for a second when at least 16 of its groups write entries
 *     within the same 20 ms.
 */
public final class RaftServer implements AutoCloseable {
  private static final int STATE_MACHINE_THREADS = 6;
  private static final int CALLBACK_THREADS = 16;
  private static final long MIN_MEMORY_BYTES = 1 << 20;
  private static final Duration CALLBACK_POOL_GROWS_AFTER = Duration.ofMillis(250);

  /** Healthy snapshots are slow too, and each concurrent one needs disk space and bandwidth. */
  private static final Duration SNAPSHOT_POOL_GROWS_AFTER = Duration.ofSeconds(30);

  private final ServerRuntime runtime;

  private RaftServer(ServerRuntime runtime) {
    this.runtime = runtime;
  }

  /** Returns a builder for a server. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns the id of this server. */
  public NodeId id() {
    return runtime.resources().transport().self();
  }

  /**
   * Returns a builder for a node of this server. The node has the seeds of the server, unless you
   * call {@link RaftNode.Builder#seeds} with others.
   *
   * <p>A new group accepts its first command after an election, up to two election timeouts later.
   * To write at once, call {@link RaftNode#campaign} on one member. A group with seeds holds that
   * election as soon as all seeds have started it.
   *
   * @param group the group id, at least 0. Always use the same type of state machine for a group
   *     id.
   */
  public <C, R> RaftNode.Builder<C, R> node(
      long group, StateMachine<C, R> stateMachine, Codec<C> codec) {
    return new RaftNode.Builder<>(stateMachine, codec, runtime, new GroupId(group));
  }

  /**
   * Returns a builder for a witness of a group; see {@link RaftNode#witness}. Other servers must
   * run the state machine of the group.
   *
   * @param group the group id, at least 0
   */
  public RaftNode.Builder<Void, Void> witness(long group) {
    return RaftNode.Builder.ofWitness(runtime, new GroupId(group));
  }

  /** Returns the ids of the groups that have data on this server, also without a node. */
  public Set<Long> groups() {
    return runtime.groups();
  }

  /**
   * Closes the node of a group and deletes all its data on this server. First remove this server
   * from the group with {@link RaftNode#change}, or delete the group on all servers. Does nothing
   * if there are no data.
   *
   * <p>If the process dies during this call, the next start finds either the whole group, which
   * {@link #groups} lists, or nothing of it. After an exception, call this method again.
   *
   * <p>Late messages do not bring the group back. Afterwards, this server can join the same group
   * again: call {@code join()}, and add the server with {@link RaftNode#change}. If all members
   * have deleted the group, its id can belong to a new one. A stopped server may still have the
   * data of the old group, and fencing tokens and indexes start again, so prefer a new group id.
   *
   * @throws IOException if the data may not be deleted
   * @throws IllegalStateException if the server is closed, or the node has not stopped writing its
   *     files within ten seconds
   */
  public void delete(long group) throws IOException {
    runtime.delete(new GroupId(group));
  }

  /**
   * Balances the leaders of all groups evenly over their members. The servers pass the request on,
   * so one call also reaches servers that have no group in common with this one. Call it after you
   * have created many groups, and after a server has started again, because until then the others
   * lead its groups. Returns at once; each group transfers its leadership as
   * {@link RaftNode#transferLeadership()} does.
   *
   * <p>This method ignores priorities, and logs a warning if they differ in a group of this server.
   * {@link #spreadLeadersByPriority} respects them.
   */
  public void spreadLeaders() {
    runtime.spreadLeaders();
  }

  /**
   * Balances the leaders like {@link #spreadLeaders}, but in each group only over the running
   * voters with the highest priority. If all preferred voters are down, those with the next
   * priority lead.
   *
   * <p>A witness and a voter with a full or lost disk are left out.
   */
  public void spreadLeadersByPriority() {
    runtime.spreadLeadersByPriority();
  }

  /**
   * Returns the metrics of all nodes on this server together. {@link RaftNode#metrics} returns
   * those of one.
   */
  public RaftMetrics metrics() {
    return runtime.metrics();
  }

  /** Returns the connected clients of this server, and what the structures on it use. */
  public RaftUsage usage() {
    return runtime.usage();
  }

  /**
   * Returns the health of this server and all its nodes. The server is live or ready if all of them
   * are. Groups that have removed this server do not count, unless there are no others. The server
   * reports each problem once, even if many groups have it.
   *
   * <p>A group that is created after the first start of the cluster does not count while it waits
   * for its seeds and its first leader, so wait for such a group on its own
   * {@link RaftNode#health}. It counts nevertheless if no other group serves here, or if this
   * server may have lost its data: until another seed confirms that it has none, and while a member
   * reports the group as formed.
   */
  public Health health() {
    return runtime.health(Set.of());
  }

  /**
   * Waits until the {@link #health} of this server is ready. Start its nodes first. At the first
   * start of a cluster, the wait lasts until all seeds run. Do not call this method in a listener
   * or a state machine.
   *
   * @throws NodeStoppedException if the server is closed, or if a failure has stopped a node
   */
  public void awaitReady() throws InterruptedException {
    Readiness.of(runtime).await();
  }

  /**
   * Waits for at most this time; see {@link #awaitReady()}.
   *
   * @throws TimeoutException with what the server waits for. The server goes on running.
   */
  public void awaitReady(Duration timeout) throws InterruptedException, TimeoutException {
    Readiness.of(runtime).await(timeout);
  }

  /**
   * Returns the {@link #health} of this server, without letting these groups decide whether it is
   * live and ready. Use it for the probes while a group has stopped and waits for its repair, so
   * that the other groups go on serving:
   *
   * <pre>{@code
   * Set<Long> excluded = ConcurrentHashMap.newKeySet();
   * HealthEndpoint.start(() -> server.healthExcluding(excluded), 8081);
   * }</pre>
   *
   * <p>Exclude a group on all its servers. Those on which it has not stopped may have no leader for
   * it, and would not be ready either. The findings of the excluded groups remain. A server with
   * only excluded groups is live, but ready only if they are. If a part fails that all groups
   * share, such as the log, no group is excluded.
   *
   * @param groups ids of the excluded groups. Ids without a node have no effect.
   */
  public Health healthExcluding(Set<Long> groups) {
    return runtime.health(requireNonNull(groups, "groups"));
  }

  /**
   * Closes all nodes, and then the transport, the log and the snapshots. Leaders first transfer
   * their leadership.
   *
   * <p>The nodes close as {@link RaftNode#close} describes, all at the same time. So this method
   * waits up to ten seconds for the calls of all state machines together. If a call hangs, the
   * directory stays locked until it ends. A second call only waits in the same way.
   */
  @Override
  public void close() {
    runtime.close();
  }

  /** The description of a server. Set a transport and a data directory. */
  public static final class Builder {
    private RaftConfig config = RaftConfig.DEFAULT;
    private final ResourcesBuilder resources = new ResourcesBuilder();
    private @Nullable StartMode startMode;
    private long memoryBytes = Runtime.getRuntime().maxMemory() / 3;
    private long maxSnapshotBytesPerSecond;
    private @Nullable Boolean openAdministration;
    private Duration snapshotPoolGrowsAfter = SNAPSHOT_POOL_GROWS_AFTER;

    private Builder() {}

    /** Sets the transport, which also determines the id of the server. The server closes it. */
    public Builder transport(Transport transport) {
      resources.transport = requireNonNull(transport, "transport");
      return this;
    }

    /**
     * Sets the directory for all data of the server; see {@link RaftNode.Builder#dataDirectory}.
     */
    public Builder dataDirectory(Path directory) {
      resources.dataDirectory = requireNonNull(directory, "directory");
      return this;
    }

    /** Sets the storage of the logs, instead of a {@link #dataDirectory}. The server closes it. */
    public Builder storage(LogStorage storage) {
      resources.storage = requireNonNull(storage, "storage");
      return this;
    }

    /**
     * Sets the store for snapshots; see {@link RaftNode.Builder#snapshots}. The server closes the
     * store.
     */
    public Builder snapshots(SnapshotStore store) {
      resources.snapshots = requireNonNull(store, "store");
      return this;
    }

    /**
     * Sets the settings of the server: the interval of its heartbeats to other servers, and the
     * time after which a silent server counts as lost. Nodes without settings of their own use them
     * too. The default is {@link RaftConfig#DEFAULT}.
     */
    public Builder config(RaftConfig config) {
      this.config = requireNonNull(config, "config");
      return this;
    }

    /**
     * Sets the memory that all groups together may use for waiting requests, received messages and
     * log entries. It does not include the state machines and the buffers of the transport.
     * Default: a third of the maximum heap. Set less if several servers share a process.
     *
     * <p>The limits of {@link RaftConfig} still hold for each group. If the memory is short,
     * requests fail with an {@link OverloadedException}, and groups read more entries from the
     * disk. The requests of this application get a quarter of it, and those of remote clients an
     * eighth. Groups in which many requests wait leave room for the others. The index of a
     * {@link SegmentLog} gets a further sixteenth.
     *
     * <p>An idle group caches no entries, and a witness caches at most 64 KiB. The budget counts
     * the encoded size of each command, and each busy group may exceed the budget by one entry.
     * Small entries that a state machine gets from the disk can take a further sixteenth of the
     * budget. Watches take more than they count, so they can take up to a further quarter of the
     * budget. Plan further memory for what the budget does not cover: your state machines,
     * sessions, the transport's buffers, entries that were just read from disk for a follower, and
     * timed-out commands that wait for the next leader.
     *
     * @throws IllegalArgumentException if the value is below 1 MiB
     */
    public Builder memoryBytes(long bytes) {
      if (bytes < MIN_MEMORY_BYTES) {
        throw new IllegalArgumentException(
            "memoryBytes is " + bytes + ", must be at least " + MIN_MEMORY_BYTES);
      }
      memoryBytes = bytes;
      return this;
    }

    /**
     * Sets the rate limit for all snapshots that this server sends to other servers together, in
     * bytes per second, or 0 for no limit. Default: no limit. Set it if commands become slow while
     * a new server receives the snapshots of many groups.
     *
     * <p>The transfers share the rate equally, and {@link SnapshotPolicy.Builder#maxBytesPerSecond}
     * still limits each of them. A server can receive this rate from each server that leads some of
     * its groups. Log entries, backups and the headers of messages do not count.
     *
     * @throws IllegalArgumentException if the value is negative
     */
    public Builder maxSnapshotBytesPerSecond(long value) {
      if (value < 0) {
        throw new IllegalArgumentException(
            "maxSnapshotBytesPerSecond is " + value + ", must be at least 0");
      }
      maxSnapshotBytesPerSecond = value;
      return this;
    }

    /**
     * Sets whether clients without TLS may administer all groups of this server. Everybody who
     * reaches the port can then change the members, raise the version, force a configuration,
     * decide an undecided command, and read all data in a backup. By default they may only in the
     * groups that serve {@linkplain RaftNode.Builder#clients clients} on a
     * {@linkplain Transport#isOnTrustedNetwork trusted network}. This method allows no commands and
     * queries. A client with a certificate keeps the role that its certificate gives it.
     */
    public Builder openAdministration(boolean isOpen) {
      openAdministration = isOpen;
      return this;
    }

    /** Sets the first members of every group; see {@link RaftNode.Builder#seeds}. */
    public Builder seeds(Map<NodeId, String> addresses) {
      startMode = StartMode.Seeds.of(addresses);
      return this;
    }

    /**
     * Starts the server. If this method fails, it closes the transport and the storage.
     *
     * @throws IllegalStateException if a required call is missing
     * @throws IOException if the stored data cannot be read or the transport cannot listen
     */
    public RaftServer start() throws IOException {
      ServerResources opened = resources.open();
      if (opened.storage() instanceof SegmentLog log) {
        log.limitIndex(memoryBytes / 16);
      }
      ThreadWorkers workers = new ThreadWorkers("quorate-" + opened.transport().self(), threads());
      ServerRuntime runtime =
          ServerRuntime.start(opened, workers, config, startMode, new SecureRandom(), memoryBytes);
      runtime.limitSnapshotTraffic(maxSnapshotBytesPerSecond);
      runtime.openAdministration(openAdministration);
      return new RaftServer(runtime);
    }

    /** Sets the time after which snapshots count as blocked, for tests. */
    Builder snapshotPoolGrowsAfter(Duration delay) {
      this.snapshotPoolGrowsAfter = delay;
      return this;
    }

    /** Returns the number of threads for work of which one group must not delay the others. */
    private Map<String, PoolSize> threads() {
      return Map.of(
          "loop",
          PoolSize.fixed(2),
          "apply",
          PoolSize.fixed(STATE_MACHINE_THREADS),
          "events",
          new PoolSize(2, CALLBACK_THREADS, CALLBACK_POOL_GROWS_AFTER),
          "snapshot-writer",
          new PoolSize(2, STATE_MACHINE_THREADS, snapshotPoolGrowsAfter));
    }
  }
}
