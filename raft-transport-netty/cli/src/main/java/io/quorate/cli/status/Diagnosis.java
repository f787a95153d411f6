// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.Finding;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The findings about one group, corrected by what all its servers have just said. Each server
 * advises from its own view, in which a cut link looks like a dead server or a lost majority.
 */
public final class Diagnosis {
  /** The advice if a server answers at a member's address, but not with the expected identity. */
  public static final String WRONG_SERVER =
      "A server runs at its address, but lacks the identity. Check --server, --identity and the member's address.";

  private static final String NO_ANSWER = "no-answer";

  private final List<RaftStatus> statuses;
  private final RaftStatus best;
  private final List<NodeId> running;
  private final List<Finding> reported;

  private Diagnosis(List<ServerReport> answers) {
    statuses = answers.stream().map(ServerReport::status).toList();
    best = ClusterStatus.best(answers);
    running = statuses.stream()
        .filter(status -> status.stopReason() == null)
        .map(RaftStatus::self)
        .toList();
    reported = SplitBrain.addTo(
        Health.findings(answers.stream().map(ServerReport::health).toList()), statuses);
  }

  /**
   * Returns the findings.
   *
   * @param silent servers that have not answered at all, with the reasons
   */
  public static List<Finding> of(List<ServerReport> answers, Map<NodeId, String> silent) {
    Diagnosis diagnosis = new Diagnosis(answers);
    List<Finding> findings = new ArrayList<>();
    diagnosis.reported.forEach(
        finding -> diagnosis.correct(finding, silent).ifPresent(findings::add));
    for (NodeId member : diagnosis.best.configuration().members()) {
      String why = silent.get(member);
      if (diagnosis.statusOf(member).isEmpty()
          && (why == null || !diagnosis.has(NO_ANSWER, member))) {
        findings.add(why == null ? notRunning(member) : noAnswer(member, why));
      }
    }
    return findings;
  }

  private static Finding noAnswer(NodeId member, String why) {
    return new Finding(
        NO_ANSWER,
        member,
        member + " does not answer this command (" + why + "), so its health is unknown.",
        MissingGroupReasons.isWrongServer(why)
            ? WRONG_SERVER
            : "Start it, or check its network. If it runs, check that --server has its address for clients.");
  }

  private static Finding notRunning(NodeId member) {
    return new Finding(
        "not-running",
        member,
        member + " answers, but does not run the group, although it is a member.",
        "Start the group on " + member + ", or remove " + member + " from the group.");
  }

  private Optional<Finding> correct(Finding finding, Map<NodeId, String> silent) {
    NodeId server = finding.server();
    if (finding.kind().equals(NO_ANSWER) && running.contains(server)) {
      return isLinkReported(server)
          ? Optional.empty()
          : advise(
              finding,
              server + " runs. Check the network between it and the leader, and its address.");
    }
    if (finding.kind().equals(NO_ANSWER)
        && !silent.containsKey(server)
        && statusOf(server).isEmpty()
        && best.configuration().isMember(server)) {
      return Optional.empty(); // The finding not-running has the cause.
    }
    if (!finding.kind().equals("no-leader")
        || statusOf(server).filter(Diagnosis::hasData).isEmpty()) {
      return Optional.of(finding);
    }
    if (SplitBrain.leadsQuorum(best, statuses) && !server.equals(best.self())) {
      if (!best.configuration().isMember(server)) {
        return advise(
            finding,
            best.self() + " leads, and " + server + " is no member. Stop it, or add it again.");
      }
      return isLinkReported(server) || has(NO_ANSWER, server)
          ? Optional.empty()
          : advise(
              finding,
              best.self() + " leads a quorum. Check the network between it and " + server + ".");
    }
    List<NodeId> voting = statuses.stream()
        .filter(status -> running.contains(status.self()) && hasData(status))
        .map(RaftStatus::self)
        .toList();
    return SplitBrain.isQuorum(voting, best.configuration())
        ? advise(
            finding,
            "A quorum runs: " + voting
                + ". Check the network between these servers, and their addresses.")
        : Optional.of(finding);
  }

  private static boolean hasData(RaftStatus status) {
    return !status.lostDisk()
        && !status.configuration().isEmpty()
        && status.configuration().member(status.self()).diskId() != Member.RETURNING;
  }

  /** Returns whether either end reports a cut link between this server and the leader. */
  private boolean isLinkReported(NodeId server) {
    return has("unreachable", server) || has("unreachable", best.self());
  }

  private boolean has(String kind, NodeId server) {
    return reported.stream()
        .anyMatch(finding -> finding.kind().equals(kind) && finding.server().equals(server));
  }

  private Optional<RaftStatus> statusOf(NodeId server) {
    return statuses.stream().filter(status -> status.self().equals(server)).findFirst();
  }

  private static Optional<Finding> advise(Finding finding, String advice) {
    return Optional.of(new Finding(finding.kind(), finding.server(), finding.problem(), advice));
  }
}
