// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.MemberState;
import io.quorate.cli.status.ReportHistory;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.overview.Overview;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Follows the groups and the silent servers from one overview to the next. */
final class GroupTracker {
  /** Time after its silence in which a server may still start its groups and catch up. */
  private static final long START_MILLIS = 15_000;

  private final ReportHistory history = new ReportHistory();
  private final Map<NodeId, Long> lastSilentAt = new HashMap<>();
  private final Map<GroupId, List<NodeId>> reporters = new HashMap<>();
  private List<ClusterConfiguration> configurations = List.of();
  private ClusterSample last = new ClusterSample(0, new TreeMap<>(), Map.of());

  /** The silent servers whose last answer this tool has not seen. */
  private final Set<NodeId> silentLonger = new TreeSet<>();

  private Set<NodeId> answered = Set.of();

  /** Forgets since when servers are silent, because they may have answered meanwhile. */
  void onGap() {
    last = new ClusterSample(last.time(), last.groups(), Map.of());
    answered = Set.of();
  }

  ClusterSample next(Overview overview, long now, long endedAt) {
    history.add(overview, now, endedAt);
    last.silentSince().keySet().forEach(server -> lastSilentAt.put(server, last.time()));
    lastSilentAt.values().removeIf(time -> now - time > START_MILLIS);
    SortedMap<GroupId, GroupView> groups = new TreeMap<>();
    overview
        .groups()
        .forEach((id, reports) -> groups.put(
            id,
            GroupView.of(id, reports, overview.silent(), history.baselineOf(id))
                .whileStarting(lastSilentAt.keySet())));
    Predicate<NodeId> isSilent = server ->
        overview.silent().containsKey(server) || !overview.addresses().containsKey(server);
    // A group is gone only when all servers that last reported it answer without it.
    last.groups().forEach((id, group) -> {
      // A server listens before its groups have started, so then every member has to answer.
      boolean mayStart = overview.groups().isEmpty() || overview.stored().containsKey(id);
      List<NodeId> awaited = mayStart
          ? group.members().stream().map(MemberState::id).toList()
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
    Map<NodeId, Long> silentSince = new TreeMap<>();
    for (NodeId server : new ClusterSample(now, groups, Map.of()).servers()) {
      if (!isSilent.test(server)) {
        continue;
      }
      if (last.silentSince().containsKey(server) || answered.contains(server)) {
        silentSince.put(server, last.silentSince().getOrDefault(server, last.time()));
      } else {
        silentSince.put(server, now - silenceAtLeaders(server, overview));
        silentLonger.add(server);
      }
    }
    silentLonger.retainAll(silentSince.keySet());
    answered = overview.addresses().keySet().stream()
        .filter(isSilent.negate())
        .collect(Collectors.toSet());
    last = new ClusterSample(now, groups, silentSince);
    if (last.configurations().stream().anyMatch(members -> !members.isEmpty())) {
      configurations = last.configurations();
    }
    return last;
  }

  /** Returns the shortest time that a leader has measured. A quiescent one measures none. */
  private static long silenceAtLeaders(NodeId server, Overview overview) {
    return overview.groups().values().stream()
        .flatMap(reports -> ClusterStatus.best(reports).followers().stream())
        .filter(
            follower -> follower.id().equals(server) && !follower.silentFor().isZero())
        .mapToLong(follower -> follower.silentFor().toMillis())
        .min()
        .orElse(0);
  }

  /** Returns the servers that may have been silent for longer than the last sample says. */
  List<NodeId> silentLonger() {
    return List.copyOf(silentLonger);
  }

  /** Returns whether it is too early to tell that the waiting work gets done. */
  boolean needsAnotherLook() {
    return history.needsAnotherLook();
  }

  /** Returns the last known members, also while no server runs a group. */
  List<ClusterConfiguration> configurations() {
    return configurations;
  }
}
