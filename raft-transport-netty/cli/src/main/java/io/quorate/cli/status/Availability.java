// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.status.Baseline.Pace;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.text.FindingKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Whether a group carries out commands, for {@code status} and for the page. Waiting work is judged
 * by its progress, whatever holds it up. Only a server that has answered counts.
 *
 * @param reason why the group is not serving, as a part of a sentence
 * @param spare number of further servers that the group can lose, whichever they are
 * @param unfit voters of a serving group that answer but are no spares, with the reasons
 */
public record Availability(State state, String reason, int spare, Map<NodeId, String> unfit) {
  public static final Availability UNSEEN = because(State.UNKNOWN, "no server answers");

  /** The states of a group, the worst first. */
  public enum State {
    DOWN,
    OVERLOADED,
    UNKNOWN,
    SERVING
  }

  /** Judges a group by the present reports of its servers, and by earlier ones. */
  public static Availability of(List<ServerReport> reports, Baseline baseline) {
    RaftStatus best = ClusterStatus.best(reports);
    List<MemberState> members = MemberState.allOf(reports, baseline);
    if (best.configuration().isEmpty()) {
      return down("its servers have not formed a cluster yet");
    } else if (best.role() != RaftRole.LEADER) {
      return withoutLeader(best, members);
    }
    MemberState leader = members.stream()
        .filter(member -> member.id().equals(best.self()))
        .findFirst()
        .orElseThrow();
    Pace commits = baseline.ofCommits(best);
    Pace applying = leader.isWitness() ? Pace.IN_TIME : baseline.ofApplying(best);
    Availability obstacle = reportedObstacle(best, members);
    if (obstacle != null && obstacle.state == State.DOWN) {
      return obstacle;
    } else if (commits == Pace.STILL || leader.reports(FindingKind.NO_COMMIT.id())) {
      return down("commands wait, and are not committed");
    } else if (applying == Pace.TOO_SLOW || leader.reports(FindingKind.BACKLOG.id())) {
      return because(State.OVERLOADED, "commands are not applied in time");
    } else if (applying == Pace.STILL) {
      return down("commands are committed, but the leader applies none");
    } else if (commits == Pace.TOO_SLOW) {
      return because(State.OVERLOADED, "commands are not committed in time");
    } else if (leader.reports(FindingKind.NOT_SERVING.id())) {
      return down("requests wait too long on the leader");
    }
    return obstacle != null ? obstacle : margin(best.configuration(), members);
  }

  public boolean isServing() {
    return state == State.SERVING;
  }

  private static Availability withoutLeader(RaftStatus best, List<MemberState> members) {
    NodeId followed = best.leader();
    if (followed != null && ids(members, member -> member.report() == null).contains(followed)) {
      return because(State.UNKNOWN, "the leader " + followed + " does not answer");
    }
    List<NodeId> present = ids(members, MemberState::isPresent);
    return SplitBrain.isQuorum(present, best.configuration())
        ? down("it has no leader")
        : noQuorum(present, best.configuration());
  }

  /** Returns what would stop the next command even if none waits now, or null. */
  private static @Nullable Availability reportedObstacle(
      RaftStatus leader, List<MemberState> members) {
    ClusterConfiguration configuration = leader.configuration();
    if (leader.diskFull()) {
      return down("the leader " + leader.self() + " cannot write to its disk");
    }
    List<NodeId> stuck = ids(members, MemberState::isStuck);
    if (stuck.contains(leader.self())) {
      return down(
          stuck.size() == members.size()
              ? "its state machine is stuck on every server"
              : "the state machine of the leader " + leader.self() + " is stuck");
    }
    List<NodeId> present = ids(members, MemberState::isPresent);
    if (!SplitBrain.isQuorum(present, configuration)) {
      List<NodeId> possible = ids(members, MemberState::mayBePresent);
      return SplitBrain.isQuorum(possible, configuration)
          ? because(State.UNKNOWN, "no quorum answers this tool")
          : noQuorum(present, configuration);
    }
    List<NodeId> ofItsTerm = ids(
        members,
        member -> member.isPresent() && requireNonNull(member.status()).term() <= leader.term());
    return SplitBrain.isQuorum(ofItsTerm, configuration)
        ? null
        : down("it is electing a new leader");
  }

  private static Availability margin(
      ClusterConfiguration configuration, List<MemberState> members) {
    List<NodeId> storing = ids(members, member -> !member.isStill() && member.mayBePresent());
    if (!SplitBrain.isQuorum(storing, configuration)) {
      return down("no quorum stores the leader's entries");
    }
    List<NodeId> fit = ids(members, MemberState::isFit);
    List<NodeId> withState = ids(members, member -> member.isFit() && !member.isWitness());
    int spare = Math.min(
        spareOf(configuration.voters(), fit), count(configuration.allVoters(), withState) - 1);
    if (configuration.isJoint()) {
      spare = Math.min(spare, spareOf(configuration.outgoingVoters(), fit));
    }
    Map<NodeId, String> unfit = new TreeMap<>();
    members.forEach(member ->
        Optional.ofNullable(member.whyUnfit()).ifPresent(why -> unfit.put(member.id(), why)));
    return new Availability(State.SERVING, "", Math.max(0, spare), unfit);
  }

  private static Availability noQuorum(List<NodeId> present, ClusterConfiguration configuration) {
    List<NodeId> voters = spareOf(configuration.voters(), present) < 0
        ? configuration.voters()
        : configuration.outgoingVoters();
    return down("a quorum needs " + (voters.size() / 2 + 1) + " of " + voters.size()
        + " voters, and it has " + count(voters, present));
  }

  private static int spareOf(List<NodeId> voters, List<NodeId> among) {
    return count(voters, among) - (voters.size() / 2 + 1);
  }

  private static int count(List<NodeId> voters, List<NodeId> among) {
    return (int) voters.stream().filter(among::contains).count();
  }

  private static List<NodeId> ids(List<MemberState> members, Predicate<MemberState> condition) {
    return members.stream().filter(condition).map(MemberState::id).toList();
  }

  private static Availability down(String reason) {
    return because(State.DOWN, reason);
  }

  private static Availability because(State state, String reason) {
    return new Availability(state, reason, 0, Map.of());
  }
}
