// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import io.quorate.ServerReport;
import io.quorate.client.PendingChange;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What all servers of a cluster have just said about their groups.
 *
 * @param groups reports about each group that a server runs, sorted by the ids of the servers
 * @param addresses address at which each server has answered
 * @param silent members that have not answered, with the reasons
 * @param stored groups of which a server has data, but which no answering server runs
 * @param unanswered given addresses that have failed, unless their server has answered elsewhere
 * @param changes membership changes that leaders carry out
 * @param releases release of each server that has named it
 * @param closed servers that have said that nobody may administer them without a certificate
 */
public record Overview(
    SortedMap<GroupId, List<ServerReport>> groups,
    SortedMap<NodeId, NodeAddress> addresses,
    SortedMap<NodeId, Unreachable> silent,
    SortedMap<GroupId, NodeId> stored,
    List<Unanswered> unanswered,
    SortedMap<GroupId, PendingChange> changes,
    SortedMap<NodeId, String> releases,
    SortedSet<NodeId> closed) {
  /**
   * A given address without an answer.
   *
   * @param member member that a configuration has at this address, or null if none has
   */
  public record Unanswered(NodeAddress address, @Nullable NodeId member, Unreachable reason) {}

  /** Returns a copy with further answers. */
  Overview with(
      SortedMap<GroupId, List<ServerReport>> groups,
      SortedMap<NodeId, NodeAddress> addresses,
      SortedMap<NodeId, Unreachable> silent,
      SortedMap<GroupId, NodeId> stored,
      SortedMap<GroupId, PendingChange> changes,
      SortedMap<NodeId, String> releases) {
    return new Overview(groups, addresses, silent, stored, unanswered, changes, releases, closed);
  }

  /** Returns the groups that an answering server runs or stores. */
  public SortedSet<GroupId> known() {
    SortedSet<GroupId> known = new TreeSet<>(groups.keySet());
    known.addAll(stored.keySet());
    return known;
  }

  /** Returns the addresses of the servers that have reported on a group, beginning with leaders. */
  public List<NodeAddress> addressesOf(GroupId group) {
    return groups.getOrDefault(group, List.of()).stream()
        .map(ServerReport::status)
        .sorted(Comparator.comparing(status -> status.role() != RaftRole.LEADER))
        .map(status -> Objects.requireNonNull(addresses.get(status.self())))
        .toList();
  }
}
