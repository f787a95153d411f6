// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;
import static java.util.Objects.requireNonNull;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.status.Availability;
import io.quorate.cli.status.Baseline;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.Diagnosis;
import io.quorate.cli.status.MemberState;
import io.quorate.cli.status.ServiceSummary;
import io.quorate.cli.status.SplitBrain;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.text.FindingKind;
import io.quorate.text.FindingKind.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
    List<MemberState> members,
    List<Finding> findings,
    Availability service) {
  /**
   * Judges the reports about a group.
   *
   * @param silent servers that have not answered, with the reasons
   */
  static GroupView of(
      GroupId id, List<ServerReport> reports, Map<NodeId, Unreachable> silent, Baseline baseline) {
    RaftStatus best = ClusterStatus.best(reports);
    List<MemberState> members = MemberState.allOf(reports, baseline);
    long commit = reports.stream()
        .map(ServerReport::status)
        .filter(status -> best.configuration().isMember(status.self()))
        .mapToLong(RaftStatus::commitIndex)
        .max()
        .orElse(0);
    List<Finding> diagnosed = Diagnosis.of(reports, silent);
    List<Finding> findings = new ArrayList<>();
    for (Finding finding : diagnosed) {
      if (!FindingKind.NO_ANSWER.is(finding.kind())
          || !answering(members).contains(finding.server())) {
        findings.add(finding);
      } else if (!Diagnosis.isMutedByDisk(finding.server(), reports)) {
        findings.add(cutOff(finding.server(), best));
      }
    }
    Availability service = Availability.of(reports, baseline);
    for (MemberState member : members) {
      if (findings.stream()
          .anyMatch(one -> one.server().equals(member.id()) && Level.of(one).isProblem())) {
        continue;
      }
      String whyUnfit = service.unfit().get(member.id());
      if (member.isLate()) {
        findings.add(lagging(member, best, commit));
      } else if (whyUnfit != null) {
        findings.add(new Finding(
            FindingKind.NO_SPARE.id(),
            member.id(),
            ServiceSummary.noSpare(member.id(), whyUnfit),
            "If that lasts, read its log."));
      }
    }
    NodeId leader = best.role() == RaftRole.LEADER ? best.self() : null;
    return new GroupView(id, leader, commit, members, findings, service);
  }

  private static List<NodeId> answering(List<MemberState> members) {
    return members.stream()
        .filter(member -> member.report() != null)
        .map(MemberState::id)
        .toList();
  }

  private static Finding cutOff(NodeId server, RaftStatus leader) {
    return new Finding(
        FindingKind.CUT_OFF.id(),
        server,
        server + " runs and answers this tool, but the leader does not hear it.",
        "Check that " + leader.self() + " can connect to " + server + " at "
            + leader.configuration().member(server).address() + ", and the way back.");
  }

  private static Finding lagging(MemberState member, RaftStatus best, long commit) {
    RaftStatus status = requireNonNull(member.status());
    String advice;
    if (member.unstored() == 0 && status.commitIndex() >= member.due()) {
      advice =
          "It has the entries, but has not applied them. If the lag does not shrink, look at its state machine and its CPU.";
    } else if (status.lastIndex() > best.lastIndex() - member.unstored()) {
      advice =
          "It gets the entries, but has not confirmed them. If the lag does not shrink, look at its disk first.";
    } else {
      advice =
          "It has not got the entries yet. If the lag does not shrink, look at its disk and at its link to the leader.";
    }
    return new Finding(
        FindingKind.LAG.id(),
        member.id(),
        member.id() + " is seconds behind, with a lag of "
            + ServiceSummary.count(member.lagBehind(commit), "entry", "entries") + ".",
        advice);
  }

  /**
   * Returns this group without the advice that is too early for servers that have just returned.
   */
  GroupView whileStarting(Set<NodeId> servers) {
    List<Finding> softened = findings.stream()
        .map(one -> servers.contains(one.server()) && Trait.OF_A_START.isOf(one.kind())
            ? new Finding(
                FindingKind.STARTING.id(),
                one.server(),
                one.server() + " is starting, or has just come back.",
                "Wait until it has caught up, and keep the others running.")
            : one)
        .distinct()
        .toList();
    return new GroupView(id, leader, commit, members, softened, service);
  }

  /** Returns this group when none of its servers answers any more. */
  GroupView unseen() {
    List<MemberState> silent = members.stream().map(MemberState::unseen).toList();
    return new GroupView(id, null, commit, silent, List.of(), Availability.UNSEEN);
  }

  Level level() {
    if (!service.isServing()) {
      return Level.of(service.state());
    }
    return findings.stream().map(Level::of).anyMatch(Level::isProblem) ? Level.WARN : Level.GOOD;
  }

  long lag() {
    return members.stream().mapToLong(member -> member.lagBehind(commit)).max().orElse(0);
  }

  /** Without a quorum, the missing voters are the cause, and the survivors only report it. */
  Level levelOf(Finding finding) {
    ClusterConfiguration configuration = members.get(0).members();
    List<NodeId> answering = answering(members);
    if (answering.isEmpty()) {
      return Level.BAD;
    } else if (service.state() != Availability.State.DOWN
        || SplitBrain.isQuorum(answering, configuration)) {
      return Level.of(finding);
    } else if (configuration.isVoter(finding.server()) && !answering.contains(finding.server())) {
      return Level.BAD;
    }
    return FindingKind.NO_LEADER.is(finding.kind()) ? Level.WARN : Level.of(finding);
  }

  private Level levelOfServer(NodeId server) {
    return findings.stream()
        .filter(finding -> finding.server().equals(server))
        .map(this::levelOf)
        .min(Comparator.naturalOrder())
        .orElse(service.equals(Availability.UNSEEN) ? Level.BAD : Level.GOOD);
  }

  Map<String, @Nullable Object> toJson() {
    List<Object> servers = new ArrayList<>();
    for (MemberState member : members) {
      var json = toJson(member);
      json.put("lag", member.lagBehind(commit));
      json.put("level", levelOfServer(member.id()));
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

  private static Map<String, @Nullable Object> toJson(MemberState member) {
    String address = member.members().member(member.id()).address();
    var json = object("id", member.id(), "address", address, "kind", kindOf(member));
    json.put("isUnheard", member.isUnheard());
    RaftStatus status = member.status();
    if (status != null) {
      json.put("role", status.role().name().toLowerCase(Locale.ROOT).replace('_', '-'));
      json.put("term", status.term());
      json.put("commit", status.commitIndex());
      json.put("applied", member.isWitness() ? null : status.lastApplied());
    }
    return json;
  }

  private static String kindOf(MemberState member) {
    if (!member.members().isMember(member.id())) {
      return "no member";
    } else if (!member.members().isVoter(member.id())) {
      return "learner";
    }
    return member.isWitness() ? "witness" : "voter";
  }
}
