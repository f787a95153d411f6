// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;
import static java.util.Objects.requireNonNull;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.Diagnosis;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One group at one moment.
 *
 * @param leader leader that has answered, or null
 * @param commit highest commit index of a member
 */
record GroupView(
    GroupId id,
    @Nullable NodeId leader,
    long commit,
    List<MemberView> members,
    List<Finding> findings,
    GroupAvailability service) {
  /**
   * Judges the reports about a group.
   *
   * @param silent servers that have not answered, with the reasons
   * @param due index that was committed seconds ago, so that a member without it lags
   */
  static GroupView of(
      GroupId id, List<ServerReport> reports, Map<NodeId, String> silent, long due) {
    RaftStatus best = ClusterStatus.best(reports);
    Map<NodeId, @Nullable ServerReport> known = new TreeMap<>();
    best.configuration().members().forEach(member -> known.put(member, null));
    reports.forEach(report -> known.put(report.status().self(), report));
    ServerReport ofBest = requireNonNull(known.get(best.self()));
    List<MemberView> members = new ArrayList<>();
    known.forEach((server, own) ->
        members.add(MemberView.of(server, own == null ? null : own.status(), ofBest)));
    long commit = reports.stream()
        .map(ServerReport::status)
        .filter(status -> best.configuration().isMember(status.self()))
        .mapToLong(RaftStatus::commitIndex)
        .max()
        .orElse(0);
    List<Finding> findings = new ArrayList<>(Diagnosis.of(reports, silent));
    for (MemberView member : members) {
      if (member.lagBehind(Math.min(due, commit)) > 0
          && !levelOf(member.id(), findings).isProblem()) {
        findings.add(lagging(member, due, commit));
      }
    }
    NodeId leader = best.role() == RaftRole.LEADER ? best.self() : null;
    boolean areAllStuck =
        members.size() > 1 && members.stream().allMatch(member -> member.isStuck(findings));
    findings.replaceAll(finding -> {
      if (areAllStuck && finding.kind().equals("state-machine")) {
        return stuckEverywhere(finding);
      }
      boolean isCutOff = finding.kind().equals("no-answer") && known.get(finding.server()) != null;
      return isCutOff ? cutOff(finding.server(), best) : finding;
    });
    return new GroupView(
        id, leader, commit, members, findings, GroupAvailability.of(best, members, findings));
  }

  private static Finding stuckEverywhere(Finding finding) {
    return new Finding(
        finding.kind(),
        finding.server(),
        finding.problem(),
        "All servers are stuck, so suspect the command or the code of apply: a restart or a new leader is unlikely to help. Find the blocked thread with jstack. Stored writes can still take effect.");
  }

  private static Finding cutOff(NodeId server, RaftStatus leader) {
    return new Finding(
        "cut-off",
        server,
        server + " runs and answers this tool, but the leader does not hear it.",
        "Check that " + leader.self() + " can connect to " + server + " at "
            + leader.configuration().member(server).address() + ", and the way back.");
  }

  private static Finding lagging(MemberView member, long due, long commit) {
    boolean hasEntries = requireNonNull(member.status()).commitIndex() >= Math.min(due, commit);
    return new Finding(
        "lag",
        member.id(),
        member.id() + " is seconds behind, with a lag of "
            + Headline.count(member.lagBehind(commit), "entry", "entries") + ".",
        (hasEntries
            ? "It has the entries, but has not applied them. If the lag does not shrink, look at its state machine and its CPU."
            : "It has not got the entries yet. If the lag does not shrink, look at its network and its disk."));
  }

  /** Returns this group when none of its servers answers any more. */
  GroupView unseen() {
    List<MemberView> silent = members.stream()
        .map(member -> new MemberView(member.id(), member.members(), null, false))
        .toList();
    return new GroupView(id, null, commit, silent, List.of(), GroupAvailability.UNSEEN);
  }

  Level level() {
    if (!service.isServing()) {
      return service.level();
    }
    return findings.stream().map(Level::of).anyMatch(Level::isProblem) ? Level.WARN : Level.GOOD;
  }

  long lag() {
    return members.stream().mapToLong(member -> member.lagBehind(commit)).max().orElse(0);
  }

  private static Level levelOf(NodeId server, List<Finding> findings) {
    return findings.stream()
        .filter(finding -> finding.server().equals(server))
        .map(Level::of)
        .min(Comparator.naturalOrder())
        .orElse(Level.GOOD);
  }

  Map<String, @Nullable Object> toJson() {
    List<Object> servers = new ArrayList<>();
    for (MemberView member : members) {
      var json = member.toJson();
      json.put("lag", member.lagBehind(commit));
      json.put("level", levelOf(member.id(), findings));
      json.put(
          "findings",
          findings.stream()
              .filter(one -> one.server().equals(member.id()) && Level.of(one).isProblem())
              .map(Finding::kind)
              .distinct()
              .toList());
      servers.add(json);
    }
    var json = object("id", PageJson.idOf(id), "leader", leader, "commit", commit);
    json.put("members", servers);
    json.put("sentence", Headline.of("It", List.of(this), List.of()).sentence());
    return json;
  }
}
