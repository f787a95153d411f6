// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * If all servers are slow, the leadership may move once to each voter, and then stays. Each term
 * counts as a move, because a leader that wins again has interrupted the service too.
 */
final class LeadershipOracle {
  private LeadershipOracle() {}

  static Verdict leaderStays(Episode episode) {
    if (!episode.fault().isShared() || !episode.fault().kind().isSlowness()) {
      return Verdict.UNCONCERNED;
    }
    Verdict verdict = IntStream.range(0, episode.plan().shape().groups())
        .mapToObj(group -> leaderStays(episode, group))
        .reduce(Verdict.HELD, Verdict::and);
    String limit = exceededLimit(episode.fault());
    return verdict.equals(Verdict.HELD) || limit.isEmpty() ? verdict : Verdict.excused(limit);
  }

  private static Verdict leaderStays(Episode episode, int group) {
    List<NodeId> leaders = new ArrayList<>();
    long term = 0;
    for (Probe probe : episode.probes()) {
      RaftStatus leader = probe.leader(group).orElse(null);
      if (leader != null && leader.term() != term) {
        term = leader.term();
        boolean hasMovedHere = leaders.lastIndexOf(leader.self()) > 0;
        leaders.add(leader.self());
        if (hasMovedHere) {
          return Verdict.failed(probe.at(), "group " + group + " has had the leaders " + leaders);
        }
      }
    }
    return Verdict.HELD;
  }

  /** Returns the setting by which such slow servers count as failed, or an empty string. */
  private static String exceededLimit(GrayFault fault) {
    RaftConfig config = RaftConfig.DEFAULT;
    long election = config.electionTimeout().toNanos();
    String roundTrip = "a heartbeat and its answer can take longer than electionTimeout";
    return switch (fault.kind()) {
      case SLOW_DISK ->
        2 * fault.nanos() > config.maxWriteStall().toNanos()
            ? "each write takes more than half of maxWriteStall"
            : "";
      case SLOW_MACHINE ->
        fault.nanos() > config.maxApplyStall().toNanos()
            ? "each command takes longer than maxApplyStall"
            : "";
      case LATE_LINK -> 2 * fault.nanos() > election ? roundTrip : "";
      // On both servers, a message waits for the present batch, and then for its own.
      case SLOW_CPU -> 4 * fault.nanos() > election ? roundTrip : "";
      default -> "";
    };
  }
}
