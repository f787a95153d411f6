// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.gray.Episode.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The oracles for the servers beside a sick one. They can always carry the load. */
final class HealthyServerOracles {
  static final int SERVING_PERCENT = 90;

  /** Least number of requests whose share says something. */
  static final int MIN_REQUESTS = 10;

  private HealthyServerOracles() {}

  static Verdict othersServe(Episode episode) {
    Verdict ofAll = othersServe(episode, request -> false);
    if (ofAll.result() != Verdict.Result.FAILED) {
      return ofAll;
    }
    return othersServe(episode, new LesserSlowness(episode)::excuses)
        .and(Verdict.excused("short timeouts fail while the leader is within its limits"));
  }

  /** Judges each period, server and group alone, so that no average hides an outage. */
  private static Verdict othersServe(Episode episode, Predicate<Request> isExcused) {
    Verdict verdict = Verdict.UNCONCERNED;
    for (long at = episode.begin() + Episode.SOON; at < episode.lastJudged(); at += Episode.SOON) {
      Map<String, List<Request>> parts = new TreeMap<>();
      for (Request request : episode.requestsBetween(at, at + Episode.SOON)) {
        for (String part : List.of("", " on " + request.server(), " to group " + request.group())) {
          parts.computeIfAbsent(part, _ -> new ArrayList<>()).add(request);
        }
      }
      for (Map.Entry<String, List<Request>> part : parts.entrySet()) {
        Share share = Share.of(part.getValue(), isExcused.negate().and(episode::isOnHealthy));
        if (share.all() >= MIN_REQUESTS) {
          verdict = verdict.and(
              share.isBelow(SERVING_PERCENT)
                  ? Verdict.failed(
                      at, "healthy servers complete " + share + " requests" + part.getKey())
                  : Verdict.HELD);
        }
      }
    }
    return verdict;
  }

  /** Callers behind a load balancer get nothing from a healthy server that is not ready. */
  static Verdict othersAreReady(Episode episode) {
    Verdict verdict = Verdict.UNCONCERNED;
    List<Probe> due = episode.dueProbes();
    for (NodeId server : due.get(0).reports().keySet()) {
      if (!episode.sick().contains(server)) {
        List<Probe> unready =
            due.stream().filter(probe -> !probe.isReady(server)).toList();
        Share ready = new Share(due.size() - unready.size(), due.size());
        verdict = verdict.and(
            ready.isBelow(SERVING_PERCENT)
                ? Verdict.failed(
                    unready.get(0).at(),
                    "the healthy " + server + " is ready at " + ready + " probes: "
                        + unready.get(0).reasons())
                : Verdict.HELD);
      }
    }
    return verdict;
  }
}
