// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.RaftStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.text.FindingKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Finds two leaders that can both commit. After a forced configuration, the servers that were left
 * out can still form a quorum of the old one. Both sides have the same cluster number, so no server
 * reports that, and only the answers of all servers together show it.
 */
public final class SplitBrain {
  private static final String KIND = FindingKind.TWO_CLUSTERS.id();
  private static final Set<String> SYMPTOMS = Set.of("no-answer", "disk-lost", "unreachable");

  private SplitBrain() {}

  /** Returns the findings of the servers, preceded by a split brain if the statuses show one. */
  static List<Finding> addTo(List<Finding> findings, List<RaftStatus> statuses) {
    List<RaftStatus> leaders =
        statuses.stream().filter(status -> leadsQuorum(status, statuses)).toList();
    List<Finding> all = new ArrayList<>(findings);
    if (leaders.size() >= 2 && findings.stream().noneMatch(SplitBrain::isSplit)) {
      all.add(between(leaders, statuses));
    }
    if (all.stream().anyMatch(SplitBrain::isSplit)) {
      // A leader takes the servers of the other side for dead or empty, and advises to wait.
      all.removeIf(finding -> SYMPTOMS.contains(finding.kind())
          && statuses.stream().map(RaftStatus::self).anyMatch(finding.server()::equals));
      all.sort(Comparator.comparing(finding -> !isSplit(finding)));
    }
    return all;
  }

  static boolean isSplit(Finding finding) {
    return finding.kind().equals(KIND);
  }

  private static Finding between(List<RaftStatus> leaders, List<RaftStatus> statuses) {
    List<String> sides = leaders.stream()
        .map(leader -> leader.self() + " leads " + side(leader, statuses))
        .toList();
    return new Finding(
        KIND,
        leaders.get(0).self(),
        "The cluster has split, and each side accepts writes: " + String.join(", and ", sides)
            + ".",
        "Servers that a forced configuration or a restore left out may run with their old data. Stop"
            + " the servers of the unwanted side, and follow \"Split brain\" in docs/operate/recovery.md.");
  }

  /** Returns whether a server leads and a quorum follows it, which a deposed leader lacks. */
  public static boolean leadsQuorum(RaftStatus server, List<RaftStatus> statuses) {
    List<NodeId> side = side(server, statuses);
    ClusterConfiguration members = server.configuration();
    return server.role() == RaftRole.LEADER && isQuorum(side, members);
  }

  /** Returns whether these servers are a quorum of a configuration. */
  public static boolean isQuorum(List<NodeId> servers, ClusterConfiguration members) {
    return isMajority(servers, members.voters())
        && (!members.isJoint() || isMajority(servers, members.outgoingVoters()));
  }

  /** Returns the servers that name this leader in its term, including the leader. */
  private static List<NodeId> side(RaftStatus leader, List<RaftStatus> statuses) {
    return statuses.stream()
        .filter(status -> leader.self().equals(status.leader()) && status.term() == leader.term())
        .map(RaftStatus::self)
        .sorted()
        .toList();
  }

  private static boolean isMajority(List<NodeId> servers, List<NodeId> voters) {
    return voters.stream().filter(servers::contains).count() > voters.size() / 2;
  }
}
