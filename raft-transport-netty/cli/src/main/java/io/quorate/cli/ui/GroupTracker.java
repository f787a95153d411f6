// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Follows the groups and the silent servers from one overview to the next. */
final class GroupTracker {
  /** A member lags if it lacks what was committed this long ago. No count fits every load. */
  private static final long LAG_MILLIS = 4_000;

  private record Commits(long time, Map<GroupId, Long> indexes) {}

  private final Deque<Commits> history = new ArrayDeque<>();
  private final Map<GroupId, List<NodeId>> reporters = new HashMap<>();
  private Map<GroupId, Long> due = Map.of();
  private List<ClusterConfiguration> configurations = List.of();
  private ClusterSample last = new ClusterSample(0, new TreeMap<>(), Map.of());

  ClusterSample next(Overview overview, long now) {
    while (!history.isEmpty() && now - history.getFirst().time >= LAG_MILLIS) {
      due = history.removeFirst().indexes;
    }
    SortedMap<GroupId, GroupView> groups = new TreeMap<>();
    overview
        .groups()
        .forEach((id, reports) ->
            groups.put(id, GroupView.of(id, reports, overview.silent(), due.getOrDefault(id, 0L))));
    Predicate<NodeId> isSilent = server ->
        overview.silent().containsKey(server) || !overview.addresses().containsKey(server);
    // A group is gone only when all servers that last reported it answer without it.
    last.groups().forEach((id, group) -> {
      // A server listens before its groups have started, so then every member has to answer.
      boolean mayStart = overview.groups().isEmpty() || overview.stored().containsKey(id);
      List<NodeId> awaited = mayStart
          ? group.members().stream().map(MemberView::id).toList()
          : reporters.getOrDefault(id, List.of());
      if (!groups.containsKey(id) && awaited.stream().anyMatch(isSilent)) {
        groups.put(id, group.unseen());
      }
    });
    reporters.keySet().retainAll(groups.keySet());
    overview
        .groups()
        .forEach((id, reports) -> reporters.put(
            id, reports.stream().map(report -> report.status().self()).toList()));
    Map<GroupId, Long> commits = new HashMap<>();
    Map<NodeId, Long> silentSince = new TreeMap<>();
    for (GroupView group : groups.values()) {
      commits.put(group.id(), group.commit());
      group.members().stream()
          .map(MemberView::id)
          .filter(isSilent)
          .forEach(server ->
              silentSince.put(server, last.silentSince().getOrDefault(server, last.time())));
    }
    history.add(new Commits(now, commits));
    last = new ClusterSample(now, groups, silentSince);
    if (last.configurations().stream().anyMatch(members -> !members.isEmpty())) {
      configurations = last.configurations();
    }
    return last;
  }

  /** Returns the last known members, also while no server runs a group. */
  List<ClusterConfiguration> configurations() {
    return configurations;
  }
}
