// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.status.Availability;
import io.quorate.cli.status.Diagnosis;
import io.quorate.cli.status.MemberState;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.cli.status.ServiceSummary;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable;
import io.quorate.text.FindingKind;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.RelayRound;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A finding for the page. A problem that many groups have appears once, in the words of the first.
 *
 * @param groups groups that have it, or none if it is about the tool's view of the cluster
 */
record Notice(Level level, String kind, String problem, String advice, List<GroupId> groups) {
  static final Notice REPLACED = new Notice(
      Level.BAD,
      "replaced",
      "The servers have another identity than before, so they may lack the earlier data.",
      "If you have restored or replaced the cluster, start this tool again. Otherwise check the servers' volumes.");

  private record Key(String kind, String subject) {
    /** The servers that miss a leader share a notice, unless they need different advice. */
    Key(Finding finding) {
      this(
          finding.kind(),
          FindingKind.NO_LEADER.is(finding.kind())
              ? finding.advice()
              : finding.server().value());
    }
  }

  private record Occurrence(GroupView group, Finding finding) {}

  private Notice(Level level, String kind, String problem, String advice) {
    this(level, kind, problem, advice, List.of());
  }

  /** Returns the findings of the groups, and one for each silent server that none of them names. */
  static List<Notice> ofGroups(Collection<GroupView> groups, Map<NodeId, Unreachable> silent) {
    Map<Key, List<Occurrence>> merged = new LinkedHashMap<>();
    for (GroupView group : groups) {
      List<Finding> findings = new ArrayList<>(group.findings());
      if (group.service().equals(Availability.UNSEEN)) {
        group.members().stream()
            .map(MemberState::id)
            .filter(silent::containsKey)
            .forEach(id -> findings.add(new Finding(FindingKind.NO_ANSWER.id(), id, "", "")));
      }
      for (Finding finding : findings) {
        merged
            .computeIfAbsent(new Key(finding), key -> new ArrayList<>())
            .add(new Occurrence(group, finding));
      }
    }
    return merged.values().stream().map(all -> of(all, silent)).toList();
  }

  /** Returns the notice about a given address while no member is known. */
  static Notice of(Overview.Unanswered given) {
    return new Notice(
        Level.BAD,
        FindingKind.NO_ANSWER.id(),
        given.address() + " does not answer (" + given.reason() + ").",
        Diagnosis.adviceOn(given.reason()));
  }

  /** The way in which the tool's own request has failed tells a dead server from a paused one. */
  private static Notice of(List<Occurrence> all, Map<NodeId, Unreachable> silent) {
    Finding finding = all.get(0).finding;
    Unreachable silence = silent.get(finding.server());
    long others = all.stream().map(one -> one.finding.server()).distinct().count() - 1;
    String problem = finding.problem()
        + (others == 0
            ? ""
            : " " + ServiceSummary.count(others, "other server knows", "other servers know")
                + " no leader either.");
    String advice = finding.advice();
    if (silence != null && FindingKind.NO_ANSWER.is(finding.kind())) {
      problem = finding.server() + " does not answer (" + silence + ").";
      advice = Diagnosis.adviceOn(silence);
    }
    Level level = all.stream()
        .map(one -> one.group.levelOf(one.finding))
        .min(Comparator.naturalOrder())
        .orElseThrow();
    List<GroupId> groups = all.stream().map(one -> one.group.id()).distinct().toList();
    return new Notice(level, finding.kind(), problem, advice, groups);
  }

  /** Returns what limits the tool's view, and the groups that nobody runs. */
  static List<Notice> ofView(
      RelayRound.Result round, @Nullable String disagreement, boolean allowsStopped) {
    Overview overview = round.overview();
    List<Notice> all = new ArrayList<>();
    if (disagreement != null) {
      all.add(new Notice(
          Level.BAD,
          "two-clusters",
          "Check --server, because " + disagreement + ".",
          "If you have restored or replaced the cluster, start this tool again."));
    }
    MissingGroupReasons.ofStrangers(overview)
        .forEach(gap -> all.add(new Notice(Level.WARN, "address", gap, "")));
    if (!overview.stored().isEmpty()) {
      all.add(new Notice(
          allowsStopped ? Level.INFO : Level.WARN,
          "not-running",
          "No server runs " + GroupFormat.describe(overview.stored().keySet())
              + ", of which there is data.",
          allowsStopped ? "" : "Start or delete each group, or pass --allow-stopped."));
    }
    if (!round.relays().isEmpty()) {
      all.add(new Notice(
          Level.INFO,
          "relayed",
          "This tool does not reach " + round.relays().keySet() + ".",
          "Other servers fetch their status."));
    }
    return all;
  }

  Map<String, @Nullable Object> toJson() {
    var json = object("level", level, "kind", kind, "problem", problem, "advice", advice);
    if (!groups.isEmpty()) {
      json.put("groups", GroupFormat.describe(Set.copyOf(groups)));
      json.put("firstGroup", PageJson.idOf(groups.get(0)));
    }
    return json;
  }
}
