// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.message.types.ServerHeartbeat;
import io.quorate.message.types.ServerHeartbeat.Change;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Another server that has groups in common with this one. Only {@link HeartbeatExchange} uses it.
 *
 * <p>Each of the two servers tells the other which replicas it runs: first all of them, and then
 * the changes. The changes have numbers from 1 on. If one server has forgotten the other, it says
 * that it has heard no change, and the other one begins again. It then also chooses another
 * {@link ServerHeartbeat#life}. Otherwise a late heartbeat could contain other changes with the
 * same numbers.
 */
final class HeartbeatPeer {
  /** Maximum number of changes in one heartbeat. So thousands of groups do not wake up at once. */
  private static final int MAX_CHANGES = 1000;

  /** Maximum number of changes that wait for a server which does not answer. */
  private static final int MAX_UNHEARD = 100_000;

  final NodeId id;

  /** Groups that run on this server and have the neighbour as a member. */
  final Set<GroupId> groups = new HashSet<>();

  /** Groups that run on the neighbour, as far as it has said so. Empty if the neighbour is lost. */
  final Set<GroupId> running = new HashSet<>();

  /** Changes on this server of which the neighbour has not heard yet. */
  private final Deque<Change> unheard = new ArrayDeque<>();

  /** Number of the last change on this server that the neighbour has heard of. */
  private long toldChange;

  /** Number of the last change on this server that a heartbeat has contained. */
  private long sentChange;

  /** Random number that changes when this server begins again to number its changes. */
  private long ownLife;

  /** The same number of the neighbour, or 0 before its first heartbeat. */
  private long life;

  /** Number of the last change on the neighbour that this server has heard of. */
  private long heardChange;

  long heardAt;

  /**
   * Creates a neighbour that counts as heard now.
   *
   * @param process random number of this server's process
   */
  HeartbeatPeer(NodeId id, long process, long now) {
    this.id = id;
    this.ownLife = process + now;
    this.heardAt = now;
  }

  /** Returns whether there is nothing to tell each other any more. */
  boolean isObsolete() {
    return groups.isEmpty() && (running.isEmpty() || unheard.isEmpty());
  }

  /** Notes that a group of this server has the neighbour as a member now. */
  void addGroup(GroupId group) {
    if (groups.add(group)) {
      add(new Change(group, true));
    }
  }

  /** Notes that this server does not run a group any more. */
  void stopGroup(GroupId group) {
    if (groups.remove(group)) {
      add(new Change(group, false));
    }
  }

  private void add(Change change) {
    unheard.add(change);
    if (unheard.size() > groups.size() + MAX_UNHEARD) {
      beginAgain();
    }
  }

  /** Tells the neighbour again which replicas this server runs. */
  private void beginAgain() {
    ownLife++;
    toldChange = 0;
    sentChange = 0;
    unheard.clear();
    groups.forEach(group -> unheard.add(new Change(group, true)));
  }

  /** Forgets what the neighbour runs. It will say it again. */
  void forget() {
    heardChange = 0;
    running.clear();
  }

  /** Returns whether the neighbour began anew since its last heartbeat, and knows nothing. */
  boolean hasRestarted(ServerHeartbeat heartbeat) {
    return life != 0 && life != heartbeat.life();
  }

  /** Returns whether the neighbour has taken this server for lost since its last heartbeat. */
  boolean hasForgotten(ServerHeartbeat heartbeat) {
    return heartbeat.heardChange() < toldChange;
  }

  /** Takes a heartbeat. Returns the changes in it that are new. */
  List<Change> take(ServerHeartbeat heartbeat, long now) {
    heardAt = now;
    life = heartbeat.life();
    onHeard(heartbeat.heardChange());
    List<Change> changes = heartbeat.changes();
    long before = heartbeat.lastChange() - changes.size();
    if (before > heardChange || heartbeat.lastChange() <= heardChange) {
      return List.of();
    }
    List<Change> fresh = changes.subList((int) (heardChange - before), changes.size());
    heardChange = heartbeat.lastChange();
    return fresh;
  }

  /** Forgets the changes up to this one, because the neighbour has heard of them. */
  private void onHeard(long change) {
    if (change < toldChange) {
      beginAgain();
    }
    // The neighbour may still mean the changes of an earlier process of this server.
    while (toldChange < change && change <= sentChange) {
      unheard.remove();
      toldChange++;
    }
  }

  /** Creates the next heartbeat to the neighbour. */
  ServerHeartbeat heartbeat(NodeId self, long spreadRequest, long clockMillis, boolean byPriority) {
    List<Change> changes = unheard.stream().limit(MAX_CHANGES).toList();
    sentChange = toldChange + changes.size();
    return new ServerHeartbeat(
        self,
        id,
        ownLife,
        changes,
        sentChange,
        heardChange,
        spreadRequest,
        clockMillis,
        byPriority);
  }
}
