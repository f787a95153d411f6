// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.Health;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind.Trait;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Merges the findings of a server's groups, so that each problem appears once with its groups. */
final class GroupFindings {

  /** A time, an index or the id of a group, in which the texts of one reason differ. */
  private static final Pattern NUMBER = Pattern.compile("\\bg?\\d[\\d.]*");

  /** What makes two findings the same. */
  record Problem(String kind, NodeId server) {}

  /**
   * The finding of the first group, all groups with this problem, and up to two of their reasons.
   */
  private record Merged(
      Finding first, GroupId firstGroup, GroupIdSummary groups, Set<String> reasons) {
    void add(GroupId group, Finding finding) {
      groups.add(group);
      if (reasons.size() < 2) {
        reasons.add(NUMBER.matcher(finding.toString()).replaceAll(""));
      }
    }

    Finding toFinding() {
      boolean isNamed = groups.size() == 1
          && !firstGroup.equals(GroupId.FIRST)
          && Trait.NAMES_GROUP.isOf(first.kind());
      String problem = first.problem() + (isNamed ? "" : " This problem affects " + groups + ".");
      return new Finding(first.kind(), first.server(), problem, advice());
    }

    private String advice() {
      return reasons.size() == 1 || Trait.ONE_REASON.isOf(first.kind())
          ? first.advice()
          : first.advice() + " This reason and advice are those of group " + firstGroup.value()
              + ". Some other groups have their own reasons: see \"quorate status --group N\", or"
              + " health() of their nodes.";
    }
  }

  private GroupFindings() {}

  static List<Finding> merge(SortedMap<GroupId, Health> groups) {
    Map<Problem, Merged> problems = new LinkedHashMap<>();
    groups.forEach((group, health) -> {
      for (Finding finding : health.findings()) {
        problems
            .computeIfAbsent(
                new Problem(finding.kind(), finding.server()),
                _ -> new Merged(finding, group, new GroupIdSummary(), new HashSet<>()))
            .add(group, finding);
      }
    });
    return problems.values().stream()
        .map(isOnlyFirst(groups) ? Merged::first : Merged::toFinding)
        .toList();
  }

  /** Returns a reason for not being ready, with the groups that have this reason. */
  static String waitsFor(String reason, SortedMap<GroupId, Health> groups) {
    if (reason.isEmpty() || isOnlyFirst(groups)) {
      return reason;
    }
    String cause = withoutProgress(reason);
    GroupIdSummary waiting = new GroupIdSummary();
    String progress = "";
    for (Map.Entry<GroupId, Health> group : groups.entrySet()) {
      String own = group.getValue().waitsFor();
      if (withoutProgress(own).equals(cause)) {
        waiting.add(group.getKey());
        if (progress.isEmpty() && !own.equals(cause)) {
          progress =
              own.substring(cause.length()) + " of group " + group.getKey().value();
        }
      }
    }
    return cause + " (" + waiting + ")" + progress;
  }

  private static String withoutProgress(String reason) {
    int end = reason.indexOf(NodeHealth.PROGRESS);
    return end < 0 ? reason : reason.substring(0, end);
  }

  /** Returns whether the server runs only the default group, which its users need not know. */
  private static boolean isOnlyFirst(SortedMap<GroupId, Health> groups) {
    return groups.size() == 1 && groups.containsKey(GroupId.FIRST);
  }
}
