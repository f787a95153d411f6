// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.Preview10Texts;
import io.quorate.model.Finding;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.FindingKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The findings about one group, corrected by what all its servers have just said. Each server
 * advises from its own view, in which a cut link looks like a dead server or a lost majority.
 */
public final class Diagnosis {

  private static final String NO_ANSWER = "no-answer";

  private final List<ServerReport> answers;
  private final List<RaftStatus> statuses;
  private final RaftStatus best;
  private final List<NodeId> running;
  private final List<Finding> reported;

  private Diagnosis(List<ServerReport> answers) {
    this.answers = answers;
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
  public static List<Finding> of(List<ServerReport> answers, Map<NodeId, Unreachable> silent) {
    Diagnosis diagnosis = new Diagnosis(answers);
    List<Finding> findings = new ArrayList<>();
    diagnosis.reported.forEach(
        finding -> diagnosis.correct(finding, silent).ifPresent(findings::add));
    for (NodeId member : diagnosis.best.configuration().members()) {
      Unreachable why = silent.get(member);
      if (diagnosis.statusOf(member).isEmpty()
          && (why == null || !diagnosis.has(NO_ANSWER, member))) {
        findings.add(why == null ? notRunning(member) : noAnswer(member, why));
      }
    }
    return findings;
  }

  /** Returns the advice about a server that does not answer this tool. */
  public static String adviceOn(Unreachable silence) {
    return switch (silence.cause()) {
      case WRONG_SERVER ->
        "A server runs at its address, but lacks the identity. Check --server, --identity and the member's address.";
      case PAUSED ->
        "Its port accepts connections, but nothing answers. Its process is probably paused or overloaded, or a proxy in front of it leads nowhere. Resume or restart it, and keep the others running.";
      case CERTIFICATE ->
        "Its port is open, but TLS fails. If that lasts, compare its certificate and its ca.crt with those of this command, and restart no server before they fit.";
      case PORT_CLOSED ->
        "Nothing listens at its address. Read its log and start it, or replace it if it is gone for good. If it runs, check that --server has its address for clients.";
      case BROKEN_LINK, REFUSED, HANG_UP, TIMEOUT, OTHER ->
        "Check its process, its machine and the network. If it runs, check that --server has its address for clients.";
    };
  }

  /**
   * Returns whether a server's disk explains why the leader does not hear it. A server sends
   * nothing in a term that it has not stored. If it knows the leader, the leader's messages arrive.
   */
  public static boolean isMutedByDisk(NodeId server, List<ServerReport> answers) {
    NodeId leader = ClusterStatus.best(answers).self();
    return answers.stream()
        .filter(answer -> answer.status().self().equals(server)
            && leader.equals(answer.status().leader()))
        .flatMap(answer -> answer.health().findings().stream())
        .anyMatch(finding -> FindingKind.DISK_SLOW.is(finding.kind()));
  }

  private static Finding noAnswer(NodeId member, Unreachable why) {
    return new Finding(
        NO_ANSWER,
        member,
        member + " does not answer this command (" + why + "), so its health is unknown.",
        adviceOn(why));
  }

  private static Finding notRunning(NodeId member) {
    return new Finding(
        FindingKind.NOT_RUNNING.id(),
        member,
        member + " answers, but does not run the group, although it is a member.",
        "Start the group on " + member + ", or remove " + member
            + " from the group. If it is just starting, wait.");
  }

  private Optional<Finding> correct(Finding finding, Map<NodeId, Unreachable> silent) {
    return switch (finding.kind()) {
      case NO_ANSWER -> correctNoAnswer(finding, silent.get(finding.server()));
      case "no-leader" -> correctNoLeader(finding);
      case "state-machine" -> correctStuck(finding);
      default -> Optional.of(finding);
    };
  }

  private Optional<Finding> correctNoAnswer(Finding finding, @Nullable Unreachable silence) {
    NodeId server = finding.server();
    if (running.contains(server)) {
      return isLinkReported(server)
          ? Optional.empty()
          : advise(
              finding,
              isMutedByDisk(server, answers)
                  ? server + " runs, but waits for its disk. Repair that disk."
                  : server
                      + " runs. Check the network between it and the leader, and its address.");
    } else if (silence != null
        && (silence.cause() == Cause.PAUSED || silence.cause() == Cause.CERTIFICATE)) {
      return advise(finding, adviceOn(silence) + risk());
    } else if (silence == null
        && statusOf(server).isEmpty()
        && best.configuration().isMember(server)) {
      return Optional.empty(); // The finding not-running has the cause.
    }
    return Optional.of(finding);
  }

  private String risk() {
    if (Availability.of(answers, Baseline.NONE).spare() > 0) {
      return "";
    }
    boolean isOnlyCopy = best.configuration().members().stream()
        .allMatch(id -> id.equals(best.self())
            || best.configuration().member(id).diskId() == Member.RETURNING
            || best.followers().stream()
                .anyMatch(other -> other.id().equals(id) && other.lostDisk()));
    return " No further server may fail"
        + (isOnlyCopy ? ": only " + best.self() + " has all data." : ".");
  }

  private Optional<Finding> correctStuck(Finding finding) {
    if (!running.containsAll(best.configuration().members())) {
      return Optional.of(finding);
    }
    boolean areAllStuck = statuses.size() > 1
        && statuses.stream()
            .allMatch(status ->
                status.stalledIndex() != 0 || has(FindingKind.STATE_MACHINE.id(), status.self()));
    return areAllStuck
        ? advise(
            finding,
            "All servers are stuck, so suspect the command or the code of apply: a restart or a new leader is unlikely to help. Find the blocked thread with jstack. Stored writes can still take effect. If the stack shows that apply never ends, follow \"A poison command stops a server\" in docs/operate/recovery.md.")
        : advise(finding, Preview10Texts.adviceWhileAllRun(finding.advice()));
  }

  private Optional<Finding> correctNoLeader(Finding finding) {
    NodeId server = finding.server();
    if (statusOf(server).filter(Diagnosis::hasData).isEmpty()) {
      return Optional.of(finding);
    }
    if (SplitBrain.leadsQuorum(best, statuses) && !server.equals(best.self())) {
      if (!best.configuration().isMember(server)) {
        return advise(
            finding,
            best.self() + " leads, and " + server
                + " is no member. Add it again, or stop it once no other group has it as a member.");
      }
      return isLinkReported(server) || has(NO_ANSWER, server)
          ? Optional.empty()
          : advise(
              finding,
              best.self() + " leads a quorum. "
                  + (has(FindingKind.DISK_SLOW.id(), server)
                      ? "Repair the disk of "
                      : "Check the network between it and ")
                  + server + ".");
    }
    List<NodeId> voting = statuses.stream()
        .filter(status -> running.contains(status.self()) && hasData(status))
        .map(RaftStatus::self)
        .toList();
    if (!SplitBrain.isQuorum(voting, best.configuration())) {
      return Optional.of(finding);
    }
    if (reported.stream().map(Finding::kind).anyMatch(FindingKind.WAITING_FOR_VOTERS::is)) {
      return advise(
          finding, "A quorum runs: " + voting + ". Its election waits for absent voters.");
    }
    List<NodeId> slow =
        voting.stream().filter(id -> has(FindingKind.DISK_SLOW.id(), id)).toList();
    List<NodeId> prompt = voting.stream().filter(id -> !slow.contains(id)).toList();
    return advise(
        finding,
        "A quorum runs: " + voting + ". "
            + (SplitBrain.isQuorum(prompt, best.configuration())
                ? "Check the network between these servers, and their addresses."
                : "A vote must be stored, so repair the disks of " + slow + "."));
  }

  private static boolean hasData(RaftStatus status) {
    return !status.lostDisk()
        && !status.configuration().isEmpty()
        && status.configuration().member(status.self()).diskId() != Member.RETURNING;
  }

  /** Returns whether either end reports a cut link between this server and the leader. */
  private boolean isLinkReported(NodeId server) {
    return has(FindingKind.UNREACHABLE.id(), server)
        || has(FindingKind.UNREACHABLE.id(), best.self());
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
