// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.ServerReport;
import io.quorate.cli.console.GroupFormat;
import io.quorate.client.PendingChange;
import io.quorate.client.PendingChange.Joiner;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A pending membership change in all groups that have it.
 *
 * @param joiners servers that catch up
 * @param overview the answers from which the change is known
 */
public record ChangeSummary(
    String description,
    List<NodeId> joiners,
    SortedMap<GroupId, PendingChange> groups,
    Overview overview) {
  private static final int SILENT_SECONDS = 3;

  /** Returns the changes of the present leaders. */
  public static List<ChangeSummary> of(Overview overview) {
    Map<List<?>, ChangeSummary> all = new LinkedHashMap<>();
    overview.changes().forEach((group, change) -> {
      List<ServerReport> reports = overview.groups().get(group);
      if (reports != null && ClusterStatus.best(reports).term() == change.term()) {
        List<NodeId> joiners = change.joiners().stream().map(Joiner::id).toList();
        all.computeIfAbsent(
                List.of(change.description(), joiners),
                _ -> new ChangeSummary(change.description(), joiners, new TreeMap<>(), overview))
            .groups
            .put(group, change);
      }
    });
    return List.copyOf(all.values());
  }

  /** Returns the change and its progress. */
  public String progress() {
    return "A change is under way"
        + (hasOnlyFirstGroup() ? "" : " in " + GroupFormat.describe(groups.keySet())) + ": "
        + description + "." + joiners.stream().map(this::progressOf).collect(Collectors.joining());
  }

  private String progressOf(NodeId server) {
    long entries = 0;
    long stored = 0;
    long bytes = 0;
    long received = 0;
    for (PendingChange change : groups.values()) {
      Joiner joiner = change.joiners().get(joiners.indexOf(server));
      entries += change.lastIndex();
      stored += joiner.matchIndex();
      bytes += joiner.snapshotBytes();
      received += joiner.receivedBytes();
    }
    String log = String.format(Locale.ROOT, "%,d of %,d entries", stored, entries);
    String snapshots = size(received) + " of " + size(bytes) + " of snapshot data";
    return " " + server + " has "
        + (bytes == 0 ? log : stored == 0 ? snapshots : snapshots + ", and " + log)
        + (isSilent(server) ? ", and does not answer a leader." : ".");
  }

  private boolean isSilent(NodeId server) {
    return groups.keySet().stream()
        .map(
            group -> ClusterStatus.best(Objects.requireNonNull(overview.groups().get(group))))
        .flatMap(leader -> leader.followers().stream())
        .anyMatch(follower ->
            follower.id().equals(server) && follower.silentFor().toSeconds() >= SILENT_SECONDS);
  }

  private static String size(long bytes) {
    boolean isLarge = bytes >= 1 << 20;
    return String.format(
        Locale.ROOT, "%,.1f %s", bytes / 1024.0 / (isLarge ? 1024 : 1), isLarge ? "MiB" : "KiB");
  }

  /** Returns how to end the change. */
  public String advice() {
    if (joiners.isEmpty()) {
      return "Other changes are refused until it ends.";
    }
    NodeId joiner = joiners.get(0);
    String cancel =
        "To cancel it, " + (overview.groups().size() > 1 ? "stop the waiting command, and " : "")
            + "run \"quorate member remove " + joiner;
    if (hasOnlyFirstGroup()) {
      return cancel + "\".";
    } else if (groups.size() == 1) {
      return cancel + " --group " + groups.firstKey().value() + "\".";
    }
    List<GroupId> others = overview.groups().entrySet().stream()
        .filter(group -> !groups.containsKey(group.getKey())
            && ClusterStatus.best(group.getValue()).configuration().isMember(joiner))
        .map(Map.Entry::getKey)
        .toList();
    return others.isEmpty()
        ? cancel + " --all-groups\"."
        : cancel + " --group N\" for each group. --all-groups would also remove " + joiner
            + " from " + GroupFormat.describe(others) + ".";
  }

  private boolean hasOnlyFirstGroup() {
    return overview.known().equals(Set.of(GroupId.FIRST));
  }

  /** Returns a JSON object for each group. */
  public List<Map<String, ?>> toMaps() {
    List<Map<String, ?>> maps = new ArrayList<>();
    groups.forEach((group, change) -> {
      Map<String, Object> map = new LinkedHashMap<>();
      map.put("group", group.value());
      map.put("change", description);
      map.put("lastIndex", change.lastIndex());
      map.put("newVoters", change.joiners().stream().map(ChangeSummary::toMap).toList());
      maps.add(map);
    });
    return maps;
  }

  private static Map<String, ?> toMap(Joiner joiner) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("id", joiner.id());
    map.put("matchIndex", joiner.matchIndex());
    map.put("receivedBytes", joiner.receivedBytes());
    map.put("snapshotBytes", joiner.snapshotBytes());
    return map;
  }
}
