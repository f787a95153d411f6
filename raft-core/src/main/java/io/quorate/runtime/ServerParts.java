// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.api.Input;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.apply.ResultCache;
import io.quorate.runtime.backpressure.ServerMemory;
import io.quorate.runtime.coalescing.BusyGroups;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.health.ServerHealth;
import io.quorate.runtime.health.SharedWaits;
import io.quorate.runtime.multigroup.CoalescedHeartbeat;
import io.quorate.runtime.multigroup.ElectionLimiter;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.network.ServerContacts;
import io.quorate.runtime.pace.BackgroundPace;
import io.quorate.runtime.request.PauseMonitor;
import io.quorate.runtime.storage.FullDiskSnapshotBudget;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.Transport;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The parts that all nodes of a server share. */
final class ServerParts {
  final ServerResources resources;
  final Workers workers;
  final CoalescedHeartbeat heartbeat;

  /** Memory that the groups share, or null if only the limits of the node apply. */
  final @Nullable ServerMemory memory;

  final MessageSender sender;
  final MemberPings pings;
  final SharedLog log;
  final BackgroundPace pace;
  final FullDiskSnapshotBudget budget = new FullDiskSnapshotBudget();
  final ServerHealth health;
  final GroupEventAggregator events;
  final ElectionLimiter elections = new ElectionLimiter();
  final BusyGroups busyGroups = new BusyGroups();
  final SharedWaits waits = new SharedWaits();

  /** The worker of the {@link PauseMonitor}, or null in virtual time. */
  private final Workers.@Nullable Worker<Runnable> pauseTimer;

  /** Results of clients' commands that do not fit into their sessions. */
  final ResultCache results = ResultCache.ofServer();

  /**
   * Creates the parts, without starting a worker.
   *
   * @param groups passes an input to all groups of the server
   */
  ServerParts(
      ServerResources resources,
      Workers workers,
      CoalescedHeartbeat heartbeat,
      @Nullable ServerMemory memory,
      Consumer<Input> groups) {
    this.resources = resources;
    this.workers = workers;
    this.heartbeat = heartbeat;
    this.memory = memory;
    Transport transport = resources.transport();
    sender = new MessageSender(transport, workers);
    pings = new MemberPings(self(), workers, sender);
    log = new SharedLog(resources, workers, sender, groups);
    pace = new BackgroundPace(workers, log.syncs(), log.disk()::spareBytes);
    ServerContacts contacts = new ServerContacts(pings::isAbsent);
    pauseTimer = workers.startsThreads() ? workers.worker("heartbeats") : null;
    health =
        new ServerHealth(transport, pings::findings, log.disk(), log.syncs(), workers, contacts);
    events = GroupEventAggregator.on(self(), workers);
  }

  void monitorPauses(Workers.FailureHandler<Runnable> onFailure) {
    if (pauseTimer != null) {
      pauseTimer.start(new PauseMonitor(workers, health.pauses()), onFailure);
      pauseTimer.post(() -> {});
    }
  }

  NodeId self() {
    return resources.self();
  }

  /** Returns an observer that tells the workers of the server about changes of a group. */
  NodeObserver observerOf(GroupId group) {
    return event -> {
      if (event instanceof NodeEvent.ConfigurationChanged changed) {
        List<NodeId> members = changed.configuration().members();
        pings.post(new MemberPings.Members(group, members));
        heartbeat.onMembers(group, members);
      } else if (event instanceof NodeEvent.Failed) {
        heartbeat.onStopped(group);
      }
    };
  }

  /** Closes the workers, and waits at most this time for each. */
  void close(Duration limit) {
    heartbeat.close(limit);
    pings.close(limit);
    if (pauseTimer != null) {
      pauseTimer.close(limit);
    }
    log.close(limit);
    events.close();
  }
}
