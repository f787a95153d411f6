// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one server can do for one group.
 *
 * @param report its own answer, or null if there is none
 * @param isUnheard whether a leader answers, and has not heard this server for a while
 * @param unstored number of the leader's entries that it lacks, if it is seconds late with them
 * @param isStill whether it has stored none of the entries that have waited for seconds
 * @param due index that was committed seconds ago
 */
public record MemberState(
    NodeId id,
    ClusterConfiguration members,
    @Nullable ServerReport report,
    boolean isUnheard,
    long unstored,
    boolean isStill,
    long due) {
  /** Returns the members and the other servers that answer, sorted by their ids. */
  public static List<MemberState> allOf(List<ServerReport> reports, Baseline baseline) {
    RaftStatus best = ClusterStatus.best(reports);
    Map<NodeId, @Nullable ServerReport> known = new TreeMap<>();
    best.configuration().members().forEach(member -> known.put(member, null));
    reports.forEach(report -> known.put(report.status().self(), report));
    ServerReport ofBest = requireNonNull(known.get(best.self()));
    return known.keySet().stream()
        .map(id -> of(id, known.get(id), ofBest, baseline))
        .toList();
  }

  private static MemberState of(
      NodeId id, @Nullable ServerReport own, ServerReport ofBest, Baseline baseline) {
    RaftStatus best = ofBest.status();
    long due = baseline.due(best);
    RaftStatus.Follower follower = followerOf(best, id).orElse(null);
    if (follower == null) {
      return new MemberState(id, best.configuration(), own, false, 0, false, due);
    }
    // The leader of a quiescent group measures no silence, but reports the finding.
    boolean isUnheard = has(ofBest, FindingKind.NO_ANSWER.id(), id)
        || (own == null && follower.silentFor().toMillis() >= 1_000);
    boolean isStill = baseline.ofStoring(best, follower) == Baseline.Pace.STILL;
    long unstored =
        isStill || follower.matchIndex() < due ? best.lastIndex() - follower.matchIndex() : 0;
    return new MemberState(id, best.configuration(), own, isUnheard, unstored, isStill, due);
  }

  static Optional<RaftStatus.Follower> followerOf(RaftStatus leader, NodeId id) {
    return leader.followers().stream()
        .filter(follower -> follower.id().equals(id))
        .findFirst();
  }

  private static boolean has(ServerReport report, String kind, NodeId server) {
    return report.health().findings().stream()
        .anyMatch(finding -> finding.kind().equals(kind) && finding.server().equals(server));
  }

  /** Returns this member when no server answers any more. */
  public MemberState unseen() {
    return new MemberState(id, members, null, false, 0, false, 0);
  }

  public @Nullable RaftStatus status() {
    return report == null ? null : report.status();
  }

  public boolean isWitness() {
    return members.member(id).isWitness();
  }

  /** Returns whether the server reports a finding about itself. */
  boolean reports(String kind) {
    return report != null && has(report, kind, id);
  }

  /** Returns whether the server answers and has its vote. An idle group shows no more than that. */
  boolean isPresent() {
    RaftStatus status = status();
    return status != null
        && !isUnheard
        && status.stopReason() == null
        && !status.lostDisk()
        && !status.diskFull()
        && !status.configuration().isEmpty();
  }

  /** Also counts a server that the leader hears, but that does not answer this tool. */
  boolean mayBePresent() {
    return isPresent() || (report == null && !isUnheard);
  }

  boolean isStuck() {
    return (report != null && report.status().stalledIndex() != 0)
        || reports(FindingKind.STATE_MACHINE.id());
  }

  /** Returns whether the server could do the work of another one that fails. */
  boolean isFit() {
    return isPresent() && whyUnfit() == null;
  }

  /** Returns why a voter is no spare although it is present, as a part of a sentence, or null. */
  public @Nullable String whyUnfit() {
    if (report == null || !isPresent() || !members.isVoter(id)) {
      return null;
    } else if (unstored > 0) {
      return "it does not store the leader's entries in time";
    } else if (isLate() || isStuck()) {
      return "it does not apply the committed entries in time";
    } else if (!report.health().ready()) {
      return "it is not ready (" + report.health().waitsFor() + ")";
    } else if (reports(FindingKind.BACKLOG.id()) || reports(FindingKind.NOT_SERVING.id())) {
      return "its requests wait too long";
    }
    // No index shows the disk of a leader, whose followers can commit without it.
    return reports(FindingKind.DISK_SLOW.id()) ? "its disk is slow" : null;
  }

  /** Returns whether a member that answers has not stored or applied what was due seconds ago. */
  public boolean isLate() {
    return lagBehind(due) > 0;
  }

  /**
   * Returns how many entries a member that answers has not applied up to an index, or not stored.
   */
  public long lagBehind(long index) {
    RaftStatus status = status();
    if (status == null || !members.isMember(id)) {
      return 0;
    }
    return Math.max(unstored, index - (isWitness() ? status.commitIndex() : status.lastApplied()));
  }
}
