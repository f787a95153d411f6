// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterView;
import io.quorate.model.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The evidence whether a group without data on this server is new, or has lost its data here.
 *
 * <p>The two look alike. If an emptied server were ready without such a group, a rollout would
 * empty the next one, and the group would lose its quorum and then its data. So a group counts as
 * new only if another seed has confirmed that it has no data of it, and nobody reports it as
 * formed. A confirmation does not expire, because a new group cannot form without its seeds.
 */
final class WaitingGroup {
  /** Time in which all running servers can report a group as formed, or repeat their report. */
  private static final long LISTEN_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Number of election timeouts in which a group that has just formed should become ready. */
  private static final int PATIENCE = 5;

  private final NodeId self;
  private final long diskId;
  private final List<NodeId> otherSeeds;
  private final long electionTimeout;
  private final long startedAt;

  /** Whether each other seed has last reported the group as formed. */
  private final Map<NodeId, Boolean> reports = new HashMap<>();

  /** End of the time in which the call of a server that is no seed casts doubt on the reports. */
  private long calledUntil;

  /** This disk is in the first configuration, so it has lost nothing. */
  private boolean isFounder;

  /** Last time at which the group was seen to wait for its seeds. */
  private long waitedAt;

  private boolean hasHadLeader;
  private boolean wasLeftOut;

  WaitingGroup(ClusterView view, long electionTimeout, long now) {
    this.self = view.self();
    this.diskId = view.diskId();
    this.otherSeeds = view.configuration().voters().stream()
        .filter(seed -> !seed.equals(self))
        .toList();
    this.electionTimeout = electionTimeout;
    this.startedAt = now;
    this.calledUntil = now;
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

  void onReport(NodeId from, boolean isFormed, long now) {
    if (otherSeeds.contains(from)) {
      reports.put(from, isFormed);
    } else if (isFormed) {
      calledUntil = now + LISTEN_NANOS;
    }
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
    return (now - waitedAt) / PATIENCE < electionTimeout;
  }

  /**
   * Returns whether the server may be ready although this group is not.
   *
   * @param isFormed whether the node on this server knows that the group has formed
   * @param wasServerReady whether the server has been ready before
   */
  boolean isLeftOut(boolean isFormed, boolean wasServerReady, long now) {
    if (isFormed || reports.containsValue(true)) {
      // The first election would otherwise take all servers from a load balancer at once.
      return isFounder && wasServerReady && hasJustFormed(now);
    }
    waitedAt = now;
    // The transport also reports a call if a server is only slow to deny the group, as during its
    // restart. A real member goes on to tell the secret. So a call takes no decision back.
    wasLeftOut |= !reports.isEmpty()
        && now - calledUntil >= 0
        && (wasServerReady || now - startedAt >= LISTEN_NANOS);
    return wasLeftOut;
  }
}
