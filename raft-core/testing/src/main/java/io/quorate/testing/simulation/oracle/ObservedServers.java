// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.oracle;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.LogImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The observed servers, and which of their present and lost disks count in a configuration. */
final class ObservedServers {
  private final Map<NodeId, ObservedServer> servers = new TreeMap<>();

  /** Returns the observed state of a server. The first call adds the server. */
  ObservedServer stateOf(NodeId server) {
    return servers.computeIfAbsent(server, ObservedServer::new);
  }

  /** Returns the observed state of a server, or null if it has not been added. */
  @Nullable
  ObservedServer find(NodeId server) {
    return servers.get(server);
  }

  Collection<ObservedServer> all() {
    return servers.values();
  }

  /**
   * Returns whether a server became a member of the configuration with this disk.
   *
   * <p>A vote from another disk does not count. The voter may have lost committed entries, and
   * could help to elect a leader that lacks them.
   */
  boolean isOnDisk(ClusterConfiguration configuration, NodeId node, long disk) {
    Member member = configuration.member(node);
    return member.isDiskKnown()
        ? member.diskId() == disk
        : !configuration.isVoter(node) || stateOf(node).isFirstDisk(disk);
  }

  /** Returns the logs on the disks that can make the server a member of the configuration. */
  List<LogImage> logsOf(ClusterConfiguration configuration, NodeId node) {
    return stateOf(node).logs(disk -> isOnDisk(configuration, node, disk));
  }

  /**
   * Returns the last index on the disk of a follower that the leader may count, or
   * {@link Long#MAX_VALUE} if nothing can be said.
   */
  long durableOf(CoreStatus leader, NodeId follower) {
    if (stateOf(follower).hardState().term() > leader.term()) {
      // The leader was right in its term, but a later leader may have changed the log.
      return Long.MAX_VALUE;
    }
    long durable = -1;
    for (LogImage log : logsOf(leader.configuration(), follower)) {
      durable = Math.max(durable, log.last().index());
    }
    return durable < 0 ? Long.MAX_VALUE : durable;
  }
}
