// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.RaftMetrics;
import io.quorate.RaftServer;
import io.quorate.core.Input;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.apply.ResultCache;
import io.quorate.runtime.backpressure.ServerMemory;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.feature.Feature;
import io.quorate.runtime.feature.MemberSupport;
import io.quorate.runtime.health.ServerHealth;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.multigroup.ElectionLimiter;
import io.quorate.runtime.multigroup.HeartbeatExchange;
import io.quorate.runtime.network.BusyLinkReports;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.DiskWatch;
import io.quorate.runtime.storage.EntryLoader;
import io.quorate.runtime.storage.GroupDeletion;
import io.quorate.runtime.storage.LogWriter;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.storage.StartWrites;
import io.quorate.runtime.storage.StorageUsers;
import io.quorate.runtime.worker.Failures;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.RedirectableLogger;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogWrite;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The parts that all nodes of a server share: the transport, the log and its threads. A node that
 * the application starts without a server has a {@code ServerRuntime} for itself, and closes it.
 */
public final class ServerRuntime {
  private static final RedirectableLogger LOG = RedirectableLogger.of(ServerRuntime.class);
  static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

  private final ServerResources resources;
  private final RaftConfig config;

  /** Way in which nodes start that have no other, or null. */
  private final @Nullable StartMode genesis;

  private final Workers workers;

  /** Memory that the groups share, or null if this server is for one node. */
  private final @Nullable ServerMemory memory;

  /** Worker for the heartbeats to other servers, or null if this server is for one node. */
  private final Workers.@Nullable Worker<HeartbeatExchange.Task> neighbours;

  private final ElectionLimiter electionTurns = new ElectionLimiter();
  private final MessageSender sender;
  private final MemberSupport support;
  private final DiskWatch disk;
  private final SyncMeter syncs;
  private final ServerHealth health;
  private final LogWriter logWriter;
  private final StartWrites startWrites;
  private final GroupDeletion deletion;
  private final Workers.Worker<LogWriter.Task> writer;
  private final Workers.Worker<EntryLoader.Task> loader;
  private final ServerNodes nodes = new ServerNodes();
  private final ClientRequestRouter clients;
  private final ResultCache results = ResultCache.ofServer();
  private final StorageUsers storageUsers;
  private final AtomicBoolean isDisconnected = new AtomicBoolean();

  /** A part that all groups share has failed. */
  private volatile boolean hasFailed;

  private ServerRuntime(
      ServerResources resources,
      Workers workers,
      RaftConfig config,
      @Nullable StartMode genesis,
      @Nullable ServerMemory memory,
      long life) {
    boolean isShared = memory != null;
    this.resources = resources;
    this.memory = memory;
    this.storageUsers = new StorageUsers(resources);
    this.config = config;
    this.genesis = genesis;
    this.workers = workers;
    this.neighbours = isShared ? workers.worker("heartbeats") : null;
    this.sender = new MessageSender(resources.transport(), workers);
    this.support = new MemberSupport(
        resources.self(), Feature.of(resources.transport(), resources.storage()), workers, sender);
    SnapshotStore store = resources.snapshots();
    this.disk = new DiskWatch(
        resources.storage(),
        store == null ? Optional::empty : store::missingFile,
        workers,
        nodes::tellAll);
    this.clients =
        new ClientRequestRouter(resources.self(), workers, isShared ? this::spreadLeaders : null);
    this.syncs = new SyncMeter(resources.self().value(), workers);
    this.health = new ServerHealth(resources.transport(), disk, syncs);
    this.logWriter = new LogWriter(resources.storage(), sender, disk, syncs, workers);
    this.startWrites = new StartWrites(logWriter);
    this.deletion = new GroupDeletion(resources, logWriter);
    this.writer = workers.worker("log-writer");
    this.loader = workers.worker("log-reader");
    try {
      resources
          .storage()
          .onDamage(
              damage -> stopAll(new NodeFailure("the log is damaged", damage), List.of(damage)));
      writer.start(logWriter, (failure, tasks) -> {
        stopAll(failure, tasks);
        LogWriter.passBarriers(tasks);
      });
      // The writer watches the disk from its first task on, and an idle server may write nothing.
      writer.post(new LogWriter.Barrier(new CompletableFuture<>()));
      loader.start(new EntryLoader(resources.storage()), this::stopAll);
      support.start(this::stopAll);
      if (neighbours != null) {
        neighbours.start(
            new HeartbeatExchange(
                resources,
                life,
                config,
                workers,
                sender,
                health.contacts(),
                nodes::tell,
                this::spreadOwnLeaders),
            this::stopAll);
      }
    } catch (Throwable e) {
      close();
      throw e;
    }
  }

  /** Creates a server for one node. The server begins to listen when the node has started. */
  public static ServerRuntime forOneNode(ServerResources resources, Workers workers) {
    return new ServerRuntime(resources, workers, RaftConfig.DEFAULT, null, null, 0);
  }

  /** Starts a server for many nodes whose memory does not depend on the size of the heap. */
  public static ServerRuntime start(
      ServerResources resources,
      Workers workers,
      RaftConfig config,
      @Nullable StartMode genesis,
      RandomGenerator random)
      throws IOException {
    return start(resources, workers, config, genesis, random, 1L << 30);
  }

  /**
   * Starts a server for many nodes. Closes the resources if that fails.
   *
   * @param config settings for the heartbeats of the server
   * @param genesis way in which nodes start that have no other, or null
   * @param random source of the number that tells this process from an earlier one
   * @param memoryBytes memory that all groups share, at least 16 bytes
   * @throws IOException if the transport cannot listen
   */
  public static ServerRuntime start(
      ServerResources resources,
      Workers workers,
      RaftConfig config,
      @Nullable StartMode genesis,
      RandomGenerator random,
      long memoryBytes)
      throws IOException {
    long life = random.nextLong(1, Long.MAX_VALUE);
    ServerRuntime server =
        new ServerRuntime(resources, workers, config, genesis, new ServerMemory(memoryBytes), life);
    try {
      server.deletion.resume();
      server.listen();
      return server;
    } catch (Throwable e) {
      server.close();
      throw e;
    }
  }

  boolean isForOneNode() {
    return neighbours == null;
  }

  private void listen() throws IOException {
    BusyLinkReports busyLinks = new BusyLinkReports(
        sender.busyLinks(),
        health.contacts(),
        workers,
        isForOneNode() ? null : config,
        nodes::tellAll);
    resources
        .transport()
        .start(new MessageRouter(resources, nodes, support, clients, busyLinks, neighbours));
  }

  /** Returns the settings of nodes that have none of their own. */
  public RaftConfig config() {
    return config;
  }

  /** Returns the way in which nodes start that have no other, or null. */
  public @Nullable StartMode genesis() {
    return genesis;
  }

  /** Returns the numbers of the groups that have a log on this server. */
  public Set<Long> groups() {
    Set<Long> numbers = new TreeSet<>();
    resources.storage().groups().forEach(group -> numbers.add(group.value()));
    return numbers;
  }

  /** Closes the node of a group, and deletes its log and its snapshots. */
  public void delete(GroupId group) throws IOException {
    NodeRuntime<?, ?> node = nodes.get(group);
    if (node != null) {
      // No transfer of the leadership: on the last servers of a group, it would wait in vain.
      node.close();
    }
    NodeResources closing = nodes.closing(group);
    if (closing != null) {
      closing.awaitFiles();
    }
    storageUsers.reserve(group);
    try {
      deletion.delete(group);
    } finally {
      storageUsers.remove(group);
    }
  }

  /** Returns the network and the disk of this server. */
  public ServerResources resources() {
    return resources;
  }

  NodeId self() {
    return resources.self();
  }

  Workers workers() {
    return workers;
  }

  MessageSender sender() {
    return sender;
  }

  /** Returns the features of the members. */
  public MemberSupport support() {
    return support;
  }

  /** Returns the measurements of all nodes together. */
  public RaftMetrics metrics() {
    return nodes.metrics(workers.nanoTime(), syncs);
  }

  /** Returns the measurements of the log's syncs. */
  SyncMeter syncs() {
    return syncs;
  }

  /** Returns the health of the network and the disk. */
  ServerHealth ownHealth() {
    return health;
  }

  /** Returns the health of this server and its nodes; see {@link RaftServer#healthExcluding}. */
  public Health health(Set<Long> excludedGroups) {
    List<Health> counted = new ArrayList<>();
    List<Health> excluded = new ArrayList<>();
    nodes.running().forEach((group, node) -> {
      Health ofNode = node.health().check();
      // Read the flag last. It is set before the nodes stop.
      boolean isExcluded = excludedGroups.contains(group.value()) && !hasFailed;
      (isExcluded ? excluded : counted).add(ofNode);
    });
    Health present = health.with(counted, excluded);
    return storageUsers.isClosing()
        ? new Health(present.live(), false, self() + " is closed", present.findings())
        : present;
  }

  /** Returns the memory that the groups share, or null if this server is for one node. */
  @Nullable
  ServerMemory memory() {
    return memory;
  }

  ElectionLimiter electionTurns() {
    return electionTurns;
  }

  /** Creates the queues of a node. */
  Queues queues() {
    return new Queues(workers, writer, loader);
  }

  /** Writes to the log on the caller's thread. */
  void write(List<LogWrite> batch) throws IOException {
    startWrites.write(batch);
  }

  /** Returns the requests of remote clients. */
  ClientRequestRouter clients() {
    return clients;
  }

  /** Returns the results of clients' commands that do not fit into their sessions. */
  ResultCache results() {
    return results;
  }

  /** Returns the users of the log and the snapshots. */
  StorageUsers storageUsers() {
    return storageUsers;
  }

  /**
   * Reserves a group for a node that starts.
   *
   * @throws IllegalStateException if an earlier node of the group has not ended, or the server is
   *     closed
   */
  void reserve(GroupId group) {
    awaitRestart(group);
    storageUsers.reserve(group);
    try {
      // Another thread may have closed the node of this group in the meantime.
      awaitRestart(group);
    } catch (Throwable e) {
      storageUsers.remove(group);
      throw e;
    }
  }

  private void awaitRestart(GroupId group) {
    NodeResources closing = nodes.closing(group);
    if (closing != null) {
      closing.awaitRestart();
    }
  }

  /**
   * Connects a node to the network, and starts its clock.
   *
   * @throws IllegalStateException if the server is closed
   */
  void add(NodeRuntime<?, ?> node) throws IOException {
    CoreHandle group = node.group();
    nodes.add(node);
    // The server may have been closed while the node started. Then it has not seen this node.
    storageUsers.requireOpen();
    ClusterView view = group.view();
    sender.update(group.id(), view);
    if (neighbours == null) {
      listen();
    } else {
      // A seed without data may be a member of a quiescent group on a server that is no seed.
      List<NodeId> members = view.isNew() ? List.of() : view.configuration().members();
      neighbours.post(new HeartbeatExchange.Members(group.id(), members));
    }
    support.post(new MemberSupport.Members(group.id(), view.configuration().members()));
    group.tell(disk.isFull() ? new Input.DiskFull(true) : new Input.TimePassed());
  }

  /** Disconnects a node from the network. It receives no further messages. */
  void disconnect(GroupId group, NodeResources held) {
    nodes.remove(group, held);
    clients.remove(group);
    if (isForOneNode()) {
      closeTransport();
    } else {
      forget(group);
    }
  }

  /** Removes a group from the transport and from the heartbeats to other servers. */
  private void forget(GroupId group) {
    support.post(new MemberSupport.Members(group, List.of()));
    if (neighbours != null) {
      neighbours.post(new HeartbeatExchange.Stopped(group));
      sender.forget(group);
    }
  }

  private void closeTransport() {
    if (!isDisconnected.compareAndSet(false, true)) {
      return;
    }
    try {
      resources.transport().close();
    } catch (Throwable e) {
      Failures.log(LOG, "closing the transport of " + self() + " failed", e);
    }
  }

  /** Completes the future when all writes of a group are complete. Its loop must have ended. */
  void finishWrites(GroupId group, CompletableFuture<Void> written) {
    // The last inputs of the loop may have told the transport about the group again.
    forget(group);
    // A server that is being closed completes all writes before it closes the log.
    if (isForOneNode()
        || storageUsers.isClosing()
        || !writer.post(new LogWriter.Barrier(written))) {
      written.complete(null);
    }
  }

  /** Returns an observer that tells the neighbours about changes of a group. */
  NodeObserver observerOf(GroupId group) {
    return event -> {
      if (event instanceof NodeEvent.ConfigurationChanged changed) {
        support.post(new MemberSupport.Members(group, changed.configuration().members()));
      }
      if (neighbours == null) {
        return;
      }
      if (event instanceof NodeEvent.ConfigurationChanged changed) {
        neighbours.post(
            new HeartbeatExchange.Members(group, changed.configuration().members()));
      } else if (event instanceof NodeEvent.Failed) {
        neighbours.post(new HeartbeatExchange.Stopped(group));
      }
    };
  }

  /** Spreads the leaders of all groups over the servers; see {@link RaftServer#spreadLeaders}. */
  public void spreadLeaders() {
    if (neighbours != null) {
      neighbours.post(new HeartbeatExchange.Spread());
    }
  }

  private void spreadOwnLeaders() {
    nodes.running().values().forEach(NodeRuntime::handOverToPreferred);
  }

  /** Stops all nodes, because the log cannot be used any more. */
  private void stopAll(Throwable failure, List<?> tasks) {
    hasFailed = true;
    String reason = NodeFailure.reasonOf(failure);
    if (!tasks.isEmpty()) {
      Failures.log(LOG, self() + ": " + reason, failure);
    }
    nodes.tellAll(new Input.Failed(reason));
  }

  /**
   * Notes that a node has been closed. If the server is only there for this node, closes it too.
   */
  void onClosed() {
    if (isForOneNode()) {
      close();
    }
  }

  /**
   * Closes all nodes and then the resources. Leaders first transfer their leadership, all at the
   * same time. A second call only waits for the nodes.
   */
  public void close() {
    boolean isFirst = storageUsers.beginClose();
    CompletableFuture<?>[] transfers = nodes.running().values().stream()
        .map(NodeRuntime::handOver)
        .toArray(CompletableFuture<?>[]::new);
    workers.await(CompletableFuture.allOf(transfers), CLOSE_LIMIT.toNanos());
    closeTransport();
    NodeResources.close(nodes.resources(), workers);
    if (isFirst) {
      closeSharedWorkers();
    }
  }

  private void closeSharedWorkers() {
    if (neighbours != null) {
      neighbours.close(CLOSE_LIMIT);
    }
    support.close(CLOSE_LIMIT);
    boolean isWriterClosed = writer.close(CLOSE_LIMIT);
    boolean isLoaderClosed = loader.close(CLOSE_LIMIT);
    if (!isWriterClosed || !isLoaderClosed) {
      LOG.warn("{}: the disk is still busy; the log will be closed afterwards", self());
    }
    writer.whenEnded(storageUsers::removeOther);
    loader.whenEnded(storageUsers::removeOther);
    storageUsers.removeOther();
  }
}
