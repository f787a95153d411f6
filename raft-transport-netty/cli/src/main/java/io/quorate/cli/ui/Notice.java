// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.status.Diagnosis;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.RelayRound;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A finding for the page. A problem that many groups have appears once, in the words of the first.
 *
 * @param groups groups that have it, or none if it is about the tool's view of the cluster
 */
record Notice(Level level, String kind, String problem, String advice, List<GroupId> groups) {
  private record Key(String kind, NodeId server) {}

  private Notice(Level level, String kind, String problem, String advice) {
    this(level, kind, problem, advice, List.of());
  }

  /** Returns the findings of the groups, and one for each silent server that none of them names. */
  static List<Notice> ofGroups(Collection<GroupView> groups, Map<NodeId, String> silent) {
    Map<Key, Notice> merged = new LinkedHashMap<>();
    for (GroupView group : groups) {
      List<Finding> findings = new ArrayList<>(group.findings());
      if (group.service().equals(GroupAvailability.UNSEEN)) {
        group.members().stream()
            .map(MemberView::id)
            .filter(silent::containsKey)
            .forEach(id -> findings.add(new Finding("no-answer", id, "", "")));
      }
      for (Finding finding : findings) {
        merged
            .computeIfAbsent(
                new Key(finding.kind(), finding.server()),
                key -> of(finding, silent.get(key.server)))
            .groups
            .add(group.id());
      }
    }
    return List.copyOf(merged.values());
  }

  /** The way in which the tool's own request has failed tells a dead server from a paused one. */
  private static Notice of(Finding finding, @Nullable String silence) {
    String problem = finding.problem();
    String advice = finding.advice();
    if (silence != null && finding.kind().equals("no-answer")) {
      problem = finding.server() + " does not answer (" + silence + ").";
      advice = adviceOn(silence);
    }
    return new Notice(Level.of(finding), finding.kind(), problem, advice, new ArrayList<>());
  }

  private static String adviceOn(String silence) {
    String words = silence.toLowerCase(Locale.ROOT);
    if (MissingGroupReasons.isWrongServer(silence)) {
      return Diagnosis.WRONG_SERVER;
    } else if (words.contains("connection refused") || words.contains("refuses connections")) {
      return "Nothing listens at its address, so its process has probably ended. Read its log and start it, or replace it if it is gone for good.";
    } else if (words.contains("no handshake in time")) {
      return "Its port accepts connections, but nothing answers. Its process is probably paused or overloaded, or a proxy in front of it leads nowhere. Resume or restart it, and keep the others running.";
    }
    return "Its process may be paused or overloaded, or its machine or the network may be down. Look at the process first.";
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
    if (!overview.older().isEmpty()) {
      all.add(new Notice(
          Level.INFO,
          "older-release",
          "The release of " + overview.older() + " cannot list groups.",
          "Groups that only these servers run are not shown."));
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
