// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.RaftMetrics;
import io.quorate.RaftServer;
import io.quorate.RaftUsage;
import io.quorate.StateMachine;
import io.quorate.core.api.Input;
import io.quorate.core.api.StopReason;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.runtime.backpressure.ServerMemory;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.health.AllClearLog;
import io.quorate.runtime.metrics.UsageCollector;
import io.quorate.runtime.multigroup.CoalescedHeartbeat;
import io.quorate.runtime.multigroup.GroupDataExchange;
import io.quorate.runtime.multigroup.HeartbeatExchange;
import io.quorate.runtime.multigroup.SpreadRule;
import io.quorate.runtime.multigroup.WaitingGroups;
import io.quorate.runtime.network.BusyLinkReports;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.runtime.remote.StatusRelay;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.start.StartObserver;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.LogQueue;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A running server: its nodes, the {@link ServerParts} that they share, and their life cycle. */
public sealed class ServerRuntime permits SingleNodeServer {
  private static final SafeLogger LOG = SafeLogger.limited(ServerRuntime.class);

  /** Longest time for each wait of a close, as for a hand-over or a state machine. */
  static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

  private final ServerNodes nodes = new ServerNodes();
  private final ServerParts parts;
  private final ClientRequestRouter clients;
  private final boolean isOnTrustedNetwork;
  private final WaitingGroups waiting;
  private final GroupDataExchange groupData;
  private final RaftConfig config;

  /** Way in which nodes start that have no other, or null. */
  private final @Nullable StartMode startMode;

  private final AtomicBoolean isDisconnected = new AtomicBoolean();

  /** A part that all groups share has failed. */
  private volatile boolean hasFailed;

  ServerRuntime(
      ServerResources resources,
      Workers workers,
      RaftConfig config,
      @Nullable StartMode startMode,
      CoalescedHeartbeat heartbeat,
      @Nullable ServerMemory memory) {
    this.config = config;
    this.startMode = startMode;
    this.parts = new ServerParts(resources, workers, heartbeat, memory, nodes::tellAll);
    this.waiting = new WaitingGroups(workers);
    this.groupData =
        new GroupDataExchange(parts.self(), waiting, parts.log, parts.pings, parts.sender, workers);
    this.isOnTrustedNetwork = resources.transport().isOnTrustedNetwork();
    this.clients = new ClientRequestRouter(
        resources.self(),
        workers,
        new StatusRelay(resources.self(), workers, parts.sender::send, parts.pings::answers),
        request -> heartbeat.spreadLeaders(
            request.isByPriority() ? SpreadRule.BY_PRIORITY : SpreadRule.ALL_VOTERS),
        () -> resources.storage().groups());
  }

  /** Creates a server for one node. The server begins to listen when the node has started. */
  public static ServerRuntime forOneNode(ServerResources resources, Workers workers) {
    ServerRuntime server = new SingleNodeServer(resources, workers);
    try {
      server.startWorkers();
      return server;
    } catch (Throwable e) {
      server.close();
      throw e;
    }
  }

  /**
   * Starts a server for many nodes. Closes the resources if that fails.
   *
   * @param config settings for the heartbeats of the server
   * @param startMode way in which nodes start that have no other, or null
   * @param random source of the number that tells this process from an earlier one
   * @param memoryBytes memory that all groups share, at least 16 bytes
   * @throws IOException if the transport cannot listen
   */
  public static ServerRuntime start(
      ServerResources resources,
      Workers workers,
      RaftConfig config,
      @Nullable StartMode startMode,
      RandomGenerator random,
      long memoryBytes)
      throws IOException {
    long life = random.nextLong(1, Long.MAX_VALUE);
    ServerRuntime server = new ServerRuntime(
        resources,
        workers,
        config,
        startMode,
        CoalescedHeartbeat.on(workers),
        new ServerMemory(memoryBytes));
    try {
      server.startWorkers();
      server.parts.events.start();
      server.startHeartbeat(life);
      server.parts.log.resumeDeletions();
      server.parts.log.findGroups();
      server.listen(config);
      if (resources.transport() instanceof StartObserver fixture) {
        fixture.onServerStarted(server::close);
      }
      return server;
    } catch (Throwable e) {
      server.close();
      throw e;
    }
  }

  private void startWorkers() {
    parts.log.start(this::stopAll);
    parts.pings.start(this::stopAll);
    parts.monitorPauses(this::stopAll);
    parts.health.allClear().start(this::checkForLog);
  }

  private void startHeartbeat(long life) {
    HeartbeatExchange exchange = new HeartbeatExchange(
        parts.self(),
        life,
        config,
        parts.workers,
        parts.sender,
        parts.health.contacts(),
        nodes::tell,
        rule -> nodes.running().values().forEach(node -> node.handOverToPreferred(rule)));
    parts.heartbeat.start(exchange, this::stopAll);
  }

  /**
   * Starts the transport.
   *
   * @param heartbeats settings of the common heartbeat, or null if there is none
   */
  final void listen(@Nullable RaftConfig heartbeats) throws IOException {
    BusyLinkReports busyLinks = new BusyLinkReports(
        parts.sender.busyLinks(),
        parts.health.contacts(),
        parts.workers,
        heartbeats,
        nodes::tellAll);
    parts
        .resources
        .transport()
        .start(new MessageRouter(parts, nodes, clients, busyLinks, waiting, groupData));
  }

  /** Returns the settings of nodes that have none of their own. */
  public RaftConfig config() {
    return config;
  }

  /** Returns the way in which nodes start that have no other, or null. */
  public @Nullable StartMode startMode() {
    return startMode;
  }

  /** Returns the numbers of the groups that have a log on this server. */
  public Set<Long> groups() {
    Set<Long> numbers = new TreeSet<>();
    parts.resources.storage().groups().forEach(group -> numbers.add(group.value()));
    return numbers;
  }

  /** Returns the network and the disk of this server. */
  public ServerResources resources() {
    return parts.resources;
  }

  final ServerParts parts() {
    return parts;
  }

  final WaitingGroups waiting() {
    return waiting;
  }

  /** Returns the requests of remote clients. */
  final ClientRequestRouter clients() {
    return clients;
  }

  /** Sets whether clients without a certificate are operators. Null stands for the default. */
  public final void openAdministration(@Nullable Boolean isOpen) {
    clients.openAdministration(
        isOpen != null ? node -> isOpen : node -> isOnTrustedNetwork && node.access() != null);
  }

  /** Returns the measurements of all nodes together. */
  public RaftMetrics metrics() {
    return nodes.metrics(parts.workers.nanoTime(), parts.log.syncs());
  }

  /** Returns the usage of all running nodes together. */
  public RaftUsage usage() {
    return UsageCollector.of(
        parts.resources.transport(),
        nodes.running().values().stream()
            .<StateMachine<?, ?>>map(node -> node.parts().stateMachine)
            .toList());
  }

  /** Returns the health of this server and its nodes; see {@link RaftServer#healthExcluding}. */
  public Health health(Set<Long> excludedGroups) {
    SortedMap<GroupId, Health> groups = new TreeMap<>();
    Set<GroupId> excluded = new TreeSet<>();
    nodes.running().forEach((group, node) -> {
      Health health = node.parts().health.probe();
      groups.put(group, health);
      if (health.ready()) {
        waiting.onReady(group);
      } else if (waiting.isLeftOut(group)) {
        excluded.add(group);
      }
      // Read the flag last. It is set before the nodes stop.
      if (excludedGroups.contains(group.value()) && !hasFailed) {
        excluded.add(group);
      }
    });
    Health present = parts.health.withGroups(groups, excluded);
    if (present.ready() && !groups.isEmpty()) {
      waiting.onServerReady();
    }
    return isClosing()
        ? new Health(present.live(), false, parts.self() + " is closed", present.findings())
        : present;
  }

  /** Returns whether {@link #close} has been called. */
  public final boolean isClosing() {
    return parts.log.refCount().isClosing();
  }

  /**
   * Unlike a probe, does not tell the {@link WaitingGroups} that a group or the server is ready,
   * because nobody gets the answer.
   */
  private AllClearLog.Check checkForLog() {
    SortedMap<GroupId, Health> groups = new TreeMap<>();
    Set<GroupId> excluded = new TreeSet<>();
    nodes.running().forEach((group, node) -> {
      Health health = node.parts().health.probe();
      groups.put(group, health);
      if (!health.ready() && waiting.isLeftOut(group)) {
        excluded.add(group);
      }
    });
    return new AllClearLog.Check(parts.health.withGroupsUnlogged(groups, excluded), groups.size());
  }

  /** Spreads the leaders of all groups over the servers; see {@link RaftServer#spreadLeaders}. */
  public void spreadLeaders() {
    parts.heartbeat.spreadLeaders(SpreadRule.ALL_VOTERS);
    if (nodes.running().values().stream()
        .anyMatch(
            node -> SpreadRule.prioritiesDiffer(node.coreHandle().status().configuration()))) {
      LOG.warn(
          "{}: spreadLeaders ignores the priorities of the voters, which differ."
              + " Call spreadLeadersByPriority to respect them",
          parts.self());
    }
  }

  /** See {@link RaftServer#spreadLeadersByPriority}. */
  public void spreadLeadersByPriority() {
    parts.heartbeat.spreadLeaders(SpreadRule.BY_PRIORITY);
  }

  /** See {@link RaftServer.Builder#maxSnapshotBytesPerSecond}. */
  public final void limitSnapshotTraffic(long bytesPerSecond) {
    Objects.requireNonNull(parts.memory).snapshotTraffic.limit(bytesPerSecond);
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
    parts.log.delete(group);
  }

  /**
   * Reserves a group for a node that starts.
   *
   * @throws IllegalStateException if an earlier node of the group has not ended, or the server is
   *     closed
   */
  void reserve(GroupId group) {
    awaitRestart(group);
    parts.log.refCount().reserve(group);
    try {
      // Another thread may have closed the node of this group in the meantime.
      awaitRestart(group);
    } catch (Throwable e) {
      parts.log.refCount().remove(group);
      throw e;
    }
  }

  private void awaitRestart(GroupId group) {
    NodeResources closing = nodes.closing(group);
    if (closing != null) {
      closing.awaitRestart();
    }
  }

  /** Called before a node starts that has no log yet. Throws if this server must not create one. */
  void checkNewGroup(GroupId group) {}

  /**
   * Connects a node to the network, and queues the first tick of its clock.
   *
   * @throws IllegalStateException if the server is closed
   */
  final void add(NodeRuntime<?, ?> node) throws IOException {
    CoreHandle coreHandle = node.coreHandle();
    waiting.onStarted(
        coreHandle,
        Durations.nanos(node.parts().node.config().electionTimeout()),
        parts.log.hasLog(coreHandle.id()));
    nodes.add(node);
    // The server may have been closed while the node started. Then it has not seen this node.
    parts.log.refCount().requireOpen();
    ClusterView view = coreHandle.view();
    parts.sender.update(coreHandle.id(), view);
    // Before the update, a new group would look like a stopped one, and a seed would wait for it.
    parts.log.onStarted(coreHandle.id());
    joinNetwork(coreHandle.id(), view);
    node.parts().seeds.request(parts.resources.transport());
    parts.pings.post(
        new MemberPings.Members(coreHandle.id(), view.configuration().members()));
    groupData.ask(coreHandle.id());
    parts.log.disk().tellNewGroup(coreHandle::tell);
    parts.health.allClear().watch();
  }

  /** Lets the other servers know that a group runs on this one. */
  void joinNetwork(GroupId group, ClusterView view) throws IOException {
    // A seed without data may be a member of a quiescent group on a server that is no seed.
    parts.heartbeat.onMembers(
        group, view.isNew() ? List.of() : view.configuration().members());
  }

  /** Disconnects a node from the network. It receives no further messages. */
  final void disconnect(GroupId group, NodeResources held) {
    nodes.remove(group, held);
    clients.remove(group);
    waiting.onClosed(group);
    leaveNetwork(group);
  }

  /** Removes a group from the transport and from the heartbeats to other servers. */
  void leaveNetwork(GroupId group) {
    parts.pings.post(new MemberPings.Members(group, List.of()));
    parts.heartbeat.onStopped(group);
    parts.sender.forget(group);
  }

  /** Completes the future when all writes of a group are complete. Its loop must have ended. */
  void finishWrites(GroupId group, CompletableFuture<Void> written) {
    // The last inputs of the loop may have told the transport about the group again.
    leaveNetwork(group);
    parts.log.finishWrites(written);
  }

  /** Called after a node has been closed, or has failed to start. */
  void onNodeEnded() {}

  /** Stops all nodes, because the log cannot be used any more. */
  private void stopAll(Throwable failure, List<?> tasks) {
    boolean isNews = !hasFailed || !tasks.isEmpty();
    hasFailed = true;
    StopReason reason = NodeFailure.reasonOf(failure);
    if (isNews) {
      Failures.log(LOG, parts.self() + ": " + reason.text(), failure);
    }
    nodes.tellAll(new Input.Failed(reason));
  }

  final void closeTransport() {
    if (!isDisconnected.compareAndSet(false, true)) {
      return;
    }
    try {
      parts.resources.transport().close();
    } catch (Throwable e) {
      Failures.log(LOG, "closing the transport of " + parts.self() + " failed", e);
    }
  }

  /**
   * Closes all nodes and then the resources. Leaders first transfer their leadership, all at the
   * same time. A second call only waits for the nodes.
   */
  public void close() {
    LogQueue.runAndFlush(this::closeAll);
  }

  private void closeAll() {
    boolean isFirst = parts.log.refCount().beginClose();
    parts.health.allClear().close(CLOSE_LIMIT);
    CompletableFuture<?>[] transfers = nodes.running().values().stream()
        .map(NodeRuntime::handOver)
        .toArray(CompletableFuture<?>[]::new);
    parts.workers.await(CompletableFuture.allOf(transfers), CLOSE_LIMIT.toNanos());
    closeTransport();
    NodeResources.close(nodes.resources(), parts.workers);
    if (isFirst) {
      groupData.close();
      clients.close();
      parts.close(CLOSE_LIMIT);
    }
  }
}
