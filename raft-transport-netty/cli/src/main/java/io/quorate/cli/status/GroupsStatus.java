// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.Table;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state of servers with many groups. A problem that many groups have appears once. */
public final class GroupsStatus {
  /** Number of groups up to which the text shows each one's own words about a problem. */
  private static final int MAX_SINGLE = 10;

  /** A kind of finding about one server. */
  private record Problem(String kind, NodeId server) {}

  /** Numbers of groups of one server. */
  private static final class Counts {
    int groups;
    int leads;
    int problems;
  }

  private final Overview overview;
  private final Map<NodeId, Counts> servers = new TreeMap<>();
  private final Map<Problem, SortedMap<GroupId, Finding>> problems = new TreeMap<>(
      Comparator.comparing((Problem problem) -> !FindingKind.TWO_CLUSTERS.is(problem.kind))
          .thenComparing(Problem::server)
          .thenComparing(Problem::kind));

  /** The addresses in the configurations, for servers that do not answer. */
  private final Map<NodeId, String> configured = new TreeMap<>();

  private final Set<GroupId> leaderless = new TreeSet<>();
  private final Set<GroupId> unhealthy = new TreeSet<>();

  /** The groups whose servers follow a leader that does not answer, by that leader. */
  private final Map<NodeId, Set<GroupId>> silentLeaders = new TreeMap<>();

  private final boolean allowsStopped;
  private final List<String> gaps;

  /** The status of group 0 or of the only group, or null if there is neither. */
  private @Nullable ClusterStatus single;

  /**
   * Puts the answers together.
   *
   * @param allowsStopped whether a group that no server runs is no problem
   */
  public GroupsStatus(Overview overview, boolean allowsStopped) {
    this.overview = overview;
    this.allowsStopped = allowsStopped;
    this.gaps = MissingGroupReasons.of(overview);
    overview.addresses().keySet().forEach(this::counts);
    overview.groups().keySet().forEach(group -> add(group, ClusterStatus.of(overview, group)));
  }

  private void add(GroupId group, ClusterStatus status) {
    if (group.equals(GroupId.FIRST)
        || (overview.groups().size() == 1 && !overview.stored().containsKey(GroupId.FIRST))) {
      single = status;
    }
    status.servers().forEach(server -> counts(server.id()).groups++);
    status.servers().stream()
        .filter(server -> !server.address().isEmpty())
        .forEach(server -> configured.putIfAbsent(server.id(), server.address()));
    NodeId followed = status.silentLeader();
    if (followed != null) {
      silentLeaders.computeIfAbsent(followed, _ -> new TreeSet<>()).add(group);
    }
    if (status.leader() == null) {
      leaderless.add(group);
    } else {
      counts(status.leader()).leads++;
    }
    if (!status.isHealthy()) {
      unhealthy.add(group);
    }
    for (Finding finding : status.findings()) {
      problems
          .computeIfAbsent(new Problem(finding.kind(), finding.server()), _ -> new TreeMap<>())
          .put(group, finding);
    }
    status.findings().stream().map(Finding::server).distinct().forEach(id -> counts(id).problems++);
  }

  private Counts counts(NodeId server) {
    return servers.computeIfAbsent(server, _ -> new Counts());
  }

  /** Returns whether every group has a leader, and no server has failed to tell all its groups. */
  public boolean isHealthy() {
    return unhealthy.isEmpty()
        && gaps.isEmpty()
        && (allowsStopped || overview.stored().isEmpty());
  }

  private boolean answers(NodeId server) {
    return overview.addresses().containsKey(server) && !overview.silent().containsKey(server);
  }

  public Map<String, ?> toMap() {
    Map<String, Object> map = new LinkedHashMap<>();
    if (single != null) {
      map.putAll(single.toMap());
    }
    map.put("healthy", isHealthy());
    map.put("groups", overview.groups().size());
    map.put("unhealthyGroups", GroupFormat.numbers(unhealthy));
    map.put("leaderlessGroups", GroupFormat.numbers(leaderless));
    map.put("storedGroups", GroupFormat.numbers(overview.stored().keySet()));
    map.put("gaps", gaps);
    List<Map<String, ?>> findings = new ArrayList<>();
    for (SortedMap<GroupId, Finding> problem : problems.values()) {
      byWords(problem).forEach((finding, groups) -> {
        Map<String, Object> one = ClusterStatus.toMap(finding);
        one.put("groups", GroupFormat.numbers(groups));
        findings.add(one);
      });
    }
    map.put("allFindings", findings);
    map.put("allServers", servers.keySet().stream().map(this::toMap).toList());
    return map;
  }

  private Map<String, ?> toMap(NodeId server) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("id", server);
    map.put("address", Objects.toString(overview.addresses().get(server), ""));
    map.put("answers", answers(server));
    map.put("groups", counts(server).groups);
    map.put("leads", counts(server).leads);
    map.put("problems", counts(server).problems);
    return map;
  }

  /** Returns the groups of a problem by the words of their findings, or all under the first. */
  private static Map<Finding, List<GroupId>> byWords(SortedMap<GroupId, Finding> problem) {
    Map<Finding, List<GroupId>> groups = new LinkedHashMap<>();
    problem.forEach((group, finding) ->
        groups.computeIfAbsent(finding, _ -> new ArrayList<>()).add(group));
    Finding first = groups.keySet().iterator().next();
    // The words about a silent server differ only in the time.
    return groups.size() <= MAX_SINGLE && !FindingKind.NO_ANSWER.is(first.kind())
        ? groups
        : Map.of(first, List.copyOf(problem.keySet()));
  }

  public StatusText text() {
    Table table = new Table("SERVER", "ADDRESS", "ANSWERS", "GROUPS", "LEADS", "PROBLEMS");
    servers.forEach((id, counts) -> table.add(
        id,
        Objects.toString(overview.addresses().get(id), configured.getOrDefault(id, "?")),
        answers(id) ? "yes" : "no",
        counts.groups,
        counts.leads,
        counts.problems));
    List<String> lines = new ArrayList<>();
    int count = overview.groups().size();
    Set<GroupId> affected = new TreeSet<>(unhealthy);
    problems.forEach((problem, groups) -> {
      if (FindingKind.DEGRADED.is(problem.kind)) {
        affected.addAll(groups.keySet());
      }
    });
    lines.add(
        count + (count == 1 ? " group, " : " groups, ") + affected.size() + " with problems.");
    for (SortedMap<GroupId, Finding> problem : problems.values()) {
      byWords(problem)
          .forEach((finding, groups) ->
              lines.add(finding.kind() + " in " + GroupFormat.describe(groups) + ": " + finding));
    }
    Set<GroupId> unled = new TreeSet<>(leaderless);
    silentLeaders.forEach((leader, groups) -> {
      unled.removeAll(groups);
      lines.add(
          "The servers that answer follow " + leader + " in " + GroupFormat.describe(groups) + ".");
    });
    if (!unled.isEmpty()) {
      lines.add("No server leads " + GroupFormat.describe(unled) + " now.");
    }
    lines.addAll(gaps);
    if (!overview.stored().isEmpty()) {
      lines.add("No server runs " + GroupFormat.describe(overview.stored().keySet())
          + ", of which there is data on " + new TreeSet<>(overview.stored().values()) + "."
          + (allowsStopped
              ? ""
              : " Start each group, or call RaftServer.delete on every server that has it."
                  + " --allow-stopped accepts groups that are stopped on purpose."));
    }
    boolean isClean = isHealthy() && affected.isEmpty();
    if (!isClean) {
      lines.add("--group N shows one group, and --json lists all numbers.");
    }
    return new StatusText(table, lines, isClean);
  }
}
