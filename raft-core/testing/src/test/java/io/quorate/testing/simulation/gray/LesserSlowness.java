// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.gray.GrayPlan.Routing;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The excuse for a slowness that fails only callers with short timeouts. The thresholds do not
 * depend on the callers, so a control run with the default timeout shows whether the servers must
 * act. {@link ServiceOracle#TIMEOUTS_REPORTED} demands a finding in any case.
 */
final class LesserSlowness {
  private LesserSlowness() {}

  static Verdict excuse(ServiceOracle oracle, Verdict verdict, List<Episode> played) {
    GrayPlan plan = played.get(0).plan();
    if (verdict.result() != Verdict.Result.FAILED
        || plan.calls().timeout().toNanos() >= Episode.TIMEOUT) {
      return verdict;
    }
    if (oracle == ServiceOracle.OTHERS_SERVE && servesWithSickLeader(control(plan))) {
      return Verdict.excused("short timeouts fail, and the leader also stays with the default one");
    }
    if (oracle == ServiceOracle.OTHERS_SERVE
        && plan.fault().kind() == GrayFault.Kind.SLOW_MACHINE
        && played.stream().allMatch(LesserSlowness::servesFromBacklogLimitOn)) {
      return Verdict.excused("short timeouts fail until the leader's backlog reaches its limit");
    }
    if (oracle == ServiceOracle.SICK_NOT_READY && mayStayReady(control(plan))) {
      return Verdict.excused(
          "short timeouts fail on a server that may stay ready with the default");
    }
    return verdict;
  }

  /**
   * Near the capacity of a state machine, chance decides when its backlog reaches the limit, so the
   * control run can be earlier. The leader must still go, and must not stay above the limit.
   */
  private static boolean servesFromBacklogLimitOn(Episode real) {
    List<Request> judged = real.requests().stream()
        .filter(request -> !precedesHandOver(real, request))
        .toList();
    Episode rest = new Episode(real.plan(), real.sick(), judged, real.probes(), real.recovery());
    return HealthyServerOracles.othersServe(rest).equals(Verdict.HELD);
  }

  private static boolean precedesHandOver(Episode real, Request request) {
    Predicate<RaftStatus> isSick = leader -> real.sick().contains(leader.self());
    Probe last = real.probes().get(real.probes().size() - 1);
    return last.leader(request.group()).filter(isSick.negate()).isPresent()
        && real.probeBefore(request)
            .leader(request.group())
            .filter(isSick)
            .filter(leader ->
                (leader.commitIndex() - leader.lastApplied()) * real.fault().nanos()
                    <= Episode.TIMEOUT)
            .isPresent();
  }

  private static List<Episode> control(GrayPlan plan) {
    Routing routing = plan.load().routing();
    return GrayRun.play(
        plan.with(
            routing == Routing.ROAMING ? Routing.EVERY_SERVER : routing, GrayPlan.Calls.DEFAULT),
        new Timeline(Timeline.Detail.NOTHING));
  }

  private static boolean servesWithSickLeader(List<Episode> control) {
    return ServiceOracle.OTHERS_SERVE.judge(control).result() != Verdict.Result.FAILED
        && control.stream().anyMatch(LesserSlowness::keepsSickLeader);
  }

  private static boolean mayStayReady(List<Episode> control) {
    Verdict.Result result = ServiceOracle.SICK_NOT_READY.judge(control).result();
    return result != Verdict.Result.HELD && result != Verdict.Result.FAILED;
  }

  private static boolean keepsSickLeader(Episode control) {
    Probe due = control.dueProbes().get(0);
    NodeId sick = control.sick().get(0);
    return IntStream.range(0, control.plan().load().busyGroups())
        .anyMatch(
            group -> due.leader(group).filter(one -> one.self().equals(sick)).isPresent());
  }
}
