// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.RaftConfig;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.message.types.ServerHeartbeat.Change;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.network.ServerContacts;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The other servers that have groups in common with this one. Sends them heartbeats, and notices
 * which ones are lost. Quiescent groups rely on this.
 *
 * <p>Design: {@code docs/design/network.md}.
 */
public final class HeartbeatExchange implements Workers.Handler<HeartbeatExchange.Task> {
  /** A task for this worker. */
  sealed interface Task permits Heard, Ended, Members, Stopped, Spread {}

  /** A heartbeat has arrived. */
  record Heard(ServerHeartbeat heartbeat) implements Task {}

  /** The process of a server has ended. */
  record Ended(NodeId server) implements Task {}

  /** A group has these members now. */
  record Members(GroupId group, Collection<NodeId> members) implements Task {}

  /** This server does not run a group any more. */
  record Stopped(GroupId group) implements Task {}

  /** The application wants all servers to spread their leaders. */
  record Spread(SpreadRule rule) implements Task {}

  private static final int MAX_FOLLOWED_REQUESTS = 100;

  private final NodeId self;
  private final long life;
  private final long interval;
  private final long timeout;
  private final Workers workers;
  private final MessageSender sender;
  private final ServerContacts contacts;
  private final BiConsumer<GroupId, Input> groups;
  private final Consumer<SpreadRule> spreader;
  private final Map<NodeId, HeartbeatPeer> neighbours = new TreeMap<>();

  /** Groups of this server whose members it does not know yet. Any neighbour may be one of them. */
  private final Set<GroupId> joining = new HashSet<>();

  private long nextHeartbeat;

  /** Number of requests of this server's application to spread the leaders. */
  private long ownRequests;

  /** Number of the newest request to spread the leaders, or 0. */
  private long spreadRequest;

  private boolean spreadsByPriority;

  /** Requests that this server has followed, the oldest first. */
  private final SequencedSet<Long> followedRequests = new LinkedHashSet<>();

  /**
   * Creates a worker without neighbours.
   *
   * @param life random number of this process
   * @param config settings with the interval of the heartbeats and the time after which a silent
   *     server is lost
   * @param contacts receives the newest heartbeats of the other servers
   * @param groups passes an input to a group
   */
  public HeartbeatExchange(
      NodeId self,
      long life,
      RaftConfig config,
      Workers workers,
      MessageSender sender,
      ServerContacts contacts,
      BiConsumer<GroupId, Input> groups,
      Consumer<SpreadRule> spreader) {
    this.self = self;
    this.life = life;
    this.interval = Durations.nanos(config.heartbeatInterval());
    this.timeout = Durations.nanos(config.electionTimeout());
    this.workers = workers;
    this.sender = sender;
    this.contacts = contacts;
    this.groups = groups;
    this.spreader = spreader;
  }

  @Override
  public long handle(List<Task> tasks) {
    long now = workers.nanoTime();
    for (Task task : tasks) {
      switch (task) {
        case Heard heard -> onHeartbeat(heard.heartbeat, now);
        case Ended ended -> {
          HeartbeatPeer heartbeatPeer = neighbours.get(ended.server);
          if (heartbeatPeer != null) {
            lose(heartbeatPeer);
          }
        }
        case Members members -> onMembers(members, now);
        case Stopped stopped -> {
          joining.remove(stopped.group);
          neighbours.values().forEach(heartbeatPeer -> heartbeatPeer.stopGroup(stopped.group));
        }
        case Spread spread -> {
          ownRequests++;
          follow((life + ownRequests) & Long.MAX_VALUE, spread.rule == SpreadRule.BY_PRIORITY, now);
        }
      }
    }
    if (neighbours.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long late = now - nextHeartbeat;
    if (late >= 0) {
      nextHeartbeat = now + interval;
      findLost(now, late);
      contacts.retain(neighbours.keySet());
      sendHeartbeats();
    }
    return nextHeartbeat;
  }

  private void onHeartbeat(ServerHeartbeat heartbeat, long now) {
    if (!joining.isEmpty()) {
      addNeighbour(heartbeat.from(), now);
    }
    HeartbeatPeer heartbeatPeer = neighbours.get(heartbeat.from());
    if (heartbeatPeer == null) {
      return;
    }
    contacts.add(heartbeat.from(), now, heartbeat.clockMillis() - workers.clockMillis());
    if (heartbeatPeer.hasRestarted(heartbeat)) {
      lose(heartbeatPeer);
    } else if (heartbeatPeer.hasForgotten(heartbeat)) {
      // Its followers have given up the leaders on this server, which may be quiescent.
      Input forgotten = new Input.ForgetLeader(self);
      heartbeatPeer.groups.stream()
          .filter(heartbeatPeer.running::contains)
          .forEach(group -> groups.accept(group, forgotten));
    }
    for (Change change : heartbeatPeer.take(heartbeat, now)) {
      GroupId group = change.group();
      if (change.runs()) {
        heartbeatPeer.running.add(group);
      } else {
        heartbeatPeer.running.remove(group);
        groups.accept(group, new Input.ForgetLeader(heartbeatPeer.id));
      }
      groups.accept(group, lostMembers(group));
    }
    if (heartbeat.spreadRequest() != 0) {
      follow(heartbeat.spreadRequest(), heartbeat.byPriority(), now);
    }
  }

  /**
   * Spreads the leaders of this server and passes the request on, unless it is known. So a request
   * also reaches servers that have no group in common with the first one.
   */
  private void follow(long request, boolean byPriority, long now) {
    if (!followedRequests.add(request)) {
      return;
    }
    if (followedRequests.size() > MAX_FOLLOWED_REQUESTS) {
      followedRequests.removeFirst();
    }
    spreadRequest = request;
    spreadsByPriority = byPriority;
    nextHeartbeat = now;
    spreader.accept(byPriority ? SpreadRule.BY_PRIORITY : SpreadRule.ALL_VOTERS);
  }

  private void onMembers(Members members, long now) {
    GroupId group = members.group;
    boolean isJoining = members.members.isEmpty();
    if (isJoining) {
      joining.add(group);
    } else {
      joining.remove(group);
    }
    members.members.stream()
        .filter(member -> !member.equals(self))
        .forEach(member -> addNeighbour(member, now));
    for (HeartbeatPeer heartbeatPeer : neighbours.values()) {
      if (isJoining || members.members.contains(heartbeatPeer.id)) {
        heartbeatPeer.addGroup(group);
      } else {
        // A removed member may be quiescent, and would otherwise rely on this server for ever.
        heartbeatPeer.stopGroup(group);
      }
    }
    // A new member may have been lost when the group last heard of it.
    groups.accept(group, lostMembers(group));
  }

  private void addNeighbour(NodeId server, long now) {
    if (!neighbours.containsKey(server)) {
      HeartbeatPeer heartbeatPeer = new HeartbeatPeer(server, life, now);
      joining.forEach(heartbeatPeer::addGroup);
      neighbours.put(server, heartbeatPeer);
      contacts.add(server, now, 0);
    }
  }

  /**
   * Finds the servers that have been silent for too long.
   *
   * @param pause time for which this server was unable to hear anything, because this worker did
   *     not run
   */
  private void findLost(long now, long pause) {
    neighbours.values().removeIf(HeartbeatPeer::isObsolete);
    for (HeartbeatPeer heartbeatPeer : List.copyOf(neighbours.values())) {
      heartbeatPeer.heardAt = Math.min(now, heartbeatPeer.heardAt + pause);
      // Heartbeats may wait behind a large message whose bytes still arrive.
      if (now - heartbeatPeer.heardAt >= timeout
          && !sender.busyLinks().isArriving(heartbeatPeer.id, timeout)) {
        lose(heartbeatPeer);
        if (joining.containsAll(heartbeatPeer.groups)) {
          neighbours.remove(heartbeatPeer.id);
        }
      }
    }
  }

  /** Notes that a server runs no groups, as far as this server knows. */
  private void lose(HeartbeatPeer heartbeatPeer) {
    List<GroupId> lost = List.copyOf(heartbeatPeer.running);
    heartbeatPeer.forget();
    lost.forEach(group -> groups.accept(group, lostMembers(group)));
  }

  private Input lostMembers(GroupId group) {
    return new Input.MembersLost(neighbours.values().stream()
        .filter(heartbeatPeer ->
            heartbeatPeer.groups.contains(group) && !heartbeatPeer.running.contains(group))
        .map(heartbeatPeer -> heartbeatPeer.id)
        .toList());
  }

  private void sendHeartbeats() {
    List<Message> heartbeats = new ArrayList<>(neighbours.size());
    for (HeartbeatPeer heartbeatPeer : neighbours.values()) {
      heartbeats.add(
          heartbeatPeer.heartbeat(self, spreadRequest, workers.clockMillis(), spreadsByPriority));
    }
    sender.send(heartbeats);
  }
}
