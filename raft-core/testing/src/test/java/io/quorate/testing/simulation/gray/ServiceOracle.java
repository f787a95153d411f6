// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import java.util.List;

/** The guarantees about service. Each one judges an episode after it has ended. */
enum ServiceOracle {
  OTHERS_SERVE,
  OTHERS_READY,
  SICK_NOT_READY,
  READY_AGAIN,
  SLOW_STAY_READY,
  SOME_READY,
  LEADER_STAYS,
  OUTAGE_REPORTED,
  TIMEOUTS_REPORTED,
  TRUE_ADVICE,
  WAITING_GROUP;

  Verdict judge(List<Episode> episodes) {
    return episodes.stream().map(this::judge).reduce(Verdict.UNCONCERNED, Verdict::and);
  }

  private Verdict judge(Episode episode) {
    return switch (this) {
      case OTHERS_SERVE -> HealthyServerOracles.othersServe(episode);
      case OTHERS_READY -> HealthyServerOracles.othersAreReady(episode);
      case SICK_NOT_READY -> SickServerOracle.judge(episode);
      case READY_AGAIN -> ReadinessOracles.allAreReadyAgain(episode);
      case SLOW_STAY_READY -> ReadinessOracles.slowServersStayReady(episode);
      case SOME_READY -> ReadinessOracles.someServerIsReady(episode);
      case LEADER_STAYS -> LeadershipOracle.leaderStays(episode);
      case OUTAGE_REPORTED -> FindingOracles.outageIsReported(episode);
      case TIMEOUTS_REPORTED -> FindingOracles.timeoutsAreReported(episode);
      case TRUE_ADVICE -> FindingOracles.adviceIsTrue(episode);
      case WAITING_GROUP -> FindingOracles.waitingGroupIsReported(episode);
    };
  }
}
