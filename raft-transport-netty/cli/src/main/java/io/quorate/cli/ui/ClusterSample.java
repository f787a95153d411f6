// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * All groups after one round. Times are milliseconds since the start of the tool.
 *
 * @param silentSince time of the last round with an answer of each silent server
 */
record ClusterSample(
    long time, SortedMap<GroupId, GroupView> groups, Map<NodeId, Long> silentSince) {
  /**
   * Returns the number of entries that were committed since an earlier moment. Without a leader,
   * the known commit index can fall, and its return would look like a burst of writes.
   */
  long commitsSince(ClusterSample earlier) {
    long sum = 0;
    for (GroupView group : groups.values()) {
      GroupView before = earlier.groups.get(group.id());
      if (before != null && before.leader() != null) {
        sum += Math.max(0, group.commit() - before.commit());
      }
    }
    return sum;
  }

  List<ClusterConfiguration> configurations() {
    return groups.values().stream()
        .map(group -> group.members().get(0).members())
        .toList();
  }

  Set<NodeId> members() {
    Set<NodeId> members = new TreeSet<>();
    configurations().forEach(configuration -> members.addAll(configuration.members()));
    return members;
  }

  /** Returns the members, and the other servers that answer. */
  Set<NodeId> servers() {
    Set<NodeId> servers = new TreeSet<>();
    groups.values().forEach(group -> group.members().forEach(member -> servers.add(member.id())));
    return servers;
  }

  /** Returns the groups that are not known to accept writes. */
  List<GroupView> paused() {
    return groups.values().stream()
        .filter(group -> !group.service().isServing())
        .toList();
  }
}
