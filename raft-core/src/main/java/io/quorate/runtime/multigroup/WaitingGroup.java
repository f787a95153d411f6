// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.message.types.ServerMessage.GroupDataResponse.State;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterView;
import io.quorate.model.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The evidence whether a group without data on this server is new, or has lost its data here.
 *
 * <p>The two look alike. If an emptied server were ready without such a group, a rollout would
 * empty the next one, and the group would lose its quorum and then its data. So a group counts as
 * new only if another seed has confirmed that it has no data of it, and nobody reports it as
 * formed. A confirmation does not expire, because a new group cannot form without its seeds.
 *
 * <p>A seed also has no data if the group has moved to other servers, and the seed has deleted it.
 * So a server that may just have been emptied believes only a seed that waits for the group itself.
 */
final class WaitingGroup {
  /** Time in which all running servers can report a group as formed, or repeat their report. */
  private static final long LISTEN_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Number of election timeouts in which a group that has just formed should become ready. */
  private static final int TIMEOUTS_UNTIL_READY = 5;

  /** Time in which members find a server that has moved. It outlasts the default DNS cache. */
  private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(35);

  /**
   * The history of the server since its start.
   *
   * @param readySince time at which it has first reported that it is ready, or null
   * @param hasJoined whether it has got a group from other servers, as an emptied server does
   */
  record Server(@Nullable Long readySince, boolean hasJoined) {}

  private final NodeId self;
  private final long diskId;
  private final List<NodeId> otherSeeds;
  private final long electionTimeout;
  private final long startedAt;

  /** An earlier node has waited too, perhaps on an emptied server that has restarted halfway. */
  private final boolean hasRunBefore;

  /** Seeds that have last reported the group as formed. */
  private final Set<NodeId> formedOn = new HashSet<>();

  /** Time at which a seed has first confirmed that it has no data, or null. */
  private @Nullable Long confirmedAt;

  /** Time at which a seed has first reported that it waits too, or null. */
  private @Nullable Long sharedAt;

  // The latest series of calls by servers that are no seeds.
  private long firstCallAt;
  private long lastCallAt;

  /** This disk is in the first configuration, so it has lost nothing. */
  private boolean isFounder;

  /** Last time at which the group was seen to wait for its seeds. */
  private long waitedAt;

  private boolean hasHadLeader;
  private boolean wasLeftOut;

  WaitingGroup(ClusterView view, long electionTimeout, boolean hasRunBefore, long now) {
    this.self = view.self();
    this.diskId = view.diskId();
    this.otherSeeds = view.configuration().voters().stream()
        .filter(seed -> !seed.equals(self))
        .toList();
    this.electionTimeout = electionTimeout;
    this.startedAt = now;
    this.hasRunBefore = hasRunBefore;
    this.lastCallAt = now - LISTEN_NANOS;
    onFirstConfiguration(view.configuration(), now);
  }

  /** Notes a configuration that comes before all entries. An empty one voids the former. */
  void onFirstConfiguration(ClusterConfiguration first, long now) {
    isFounder = first.member(self).diskId() == diskId;
    waitedAt = now;
  }

  void onLeader() {
    hasHadLeader = true;
  }

  void onReport(NodeId from, State state, long now) {
    if (!otherSeeds.contains(from)) {
      if (state == State.FORMED) {
        firstCallAt = isCalled(now) ? firstCallAt : now;
        lastCallAt = now;
      }
    } else if (state == State.FORMED) {
      formedOn.add(from);
    } else {
      formedOn.remove(from);
      if (confirmedAt == null) {
        confirmedAt = now;
      }
      if (sharedAt == null && state == State.WAITING) {
        sharedAt = now;
      }
    }
  }

  private boolean isCalled(long now) {
    return now - lastCallAt < LISTEN_NANOS;
  }

  boolean isFounder() {
    return isFounder;
  }

  List<NodeId> seedsToAsk() {
    return hasHadLeader ? List.of() : otherSeeds;
  }

  /** Returns whether this server has founded the group, which can never be left out again. */
  boolean isEstablished(long now) {
    return isFounder && hasHadLeader && !hasJustFormed(now);
  }

  private boolean hasJustFormed(long now) {
    return (now - waitedAt) / TIMEOUTS_UNTIL_READY < electionTimeout;
  }

  /**
   * Returns whether the server may be ready although this group is not.
   *
   * @param isFormed whether the node on this server knows that the group has formed
   */
  boolean isLeftOut(boolean isFormed, Server server, long now) {
    boolean staysReady = isFounder && server.readySince != null;
    if (isFormed || !formedOn.isEmpty()) {
      // The first election would otherwise take all servers from a load balancer at once.
      return staysReady && hasJustFormed(now);
    }
    waitedAt = now;
    // The transport also reports a call if a server is only slow to deny the group, as during its
    // restart. So a short series of calls takes no decision back, unless data may be missing.
    boolean ignoresCalls =
        wasLeftOut && !mayBeEmptied(server) && lastCallAt - firstCallAt < LISTEN_NANOS;
    wasLeftOut = (staysReady || isConfirmed(server, now)) && (ignoresCalls || !isCalled(now));
    return wasLeftOut;
  }

  private boolean isConfirmed(Server server, long now) {
    if (hasPassed(LISTEN_NANOS, sharedAt, now)) {
      return true;
    } else if (mayBeEmptied(server)) {
      return false;
    } else if (hasRunBefore) {
      return hasPassed(SEARCH_NANOS, confirmedAt, now);
    }
    return hasPassed(server.readySince == null ? LISTEN_NANOS : 0, confirmedAt, now);
  }

  /** Returns false also if the server has long been ready without this group: no rollout waits. */
  private boolean mayBeEmptied(Server server) {
    return server.hasJoined && !hasPassed(SEARCH_NANOS, server.readySince, startedAt);
  }

  private static boolean hasPassed(long nanos, @Nullable Long since, long now) {
    return since != null && now - since >= nanos;
  }
}
