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
import java.util.stream.Stream;

/** The oracles for a cluster with one sick server. The others can always carry the load. */
final class SickServerOracles {
  private static final int SERVING_PERCENT = 90;

  /** Share of successes below which a server cannot serve. */
  private static final int FAILING_PERCENT = 10;

  /** Least number of requests whose share says something. */
  private static final int MIN_REQUESTS = 10;

  private SickServerOracles() {}

  /** Judges each period, server and group alone, so that no average hides an outage. */
  static Verdict othersServe(Episode episode) {
    Verdict verdict = Verdict.UNCONCERNED;
    for (long at = episode.begin() + Episode.SOON; at < episode.lastJudged(); at += Episode.SOON) {
      Map<String, List<Request>> parts = new TreeMap<>();
      for (Request request : episode.requestsBetween(at, at + Episode.SOON)) {
        for (String part : List.of("", " on " + request.server(), " to group " + request.group())) {
          parts.computeIfAbsent(part, any -> new ArrayList<>()).add(request);
        }
      }
      for (Map.Entry<String, List<Request>> part : parts.entrySet()) {
        Share share = Share.of(part.getValue(), episode::isOnHealthy);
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

  /**
   * Looks at the probes at which the sick server has failed its commands or its reads for two
   * request timeouts, while the others served. It may be ready at some, because it gets another
   * chance whenever its pending work is done. But it must not be ready at most of them.
   */
  static Verdict sickIsNotReady(Episode episode) {
    if (episode.fault().isShared()) {
      return Verdict.UNCONCERNED;
    }
    NodeId sick = episode.sick().get(0);
    List<Request> own = episode.requests().stream()
        .filter(request -> request.server().equals(sick) && request.at() < episode.lastJudged())
        .toList();
    List<Probe> failing = episode.dueProbes().stream()
        .filter(probe -> probe.at() <= episode.lastJudged() && cannotServe(own, probe.at()))
        .filter(probe -> canOthersServe(episode, probe.at()))
        .toList();
    if (failing.size() * Episode.PROBE_INTERVAL < Episode.TIMEOUT) {
      Share due = Share.of(
          own,
          request -> request.at() >= episode.begin() + Episode.SOON
              && episode.probeBefore(request).isReady(sick));
      return due.all() >= MIN_REQUESTS && due.isBelow(SERVING_PERCENT)
          ? Verdict.excused(
              "the sick server is ready and fails over 10 % of its requests, but not 90 % for 30 s")
          : Verdict.UNCONCERNED;
    }
    List<Probe> ready = failing.stream().filter(probe -> probe.isReady(sick)).toList();
    if (ready.size() * 2 > failing.size()) {
      return Verdict.failed(
          ready.get(0).at(),
          sick + " cannot serve, but is ready at " + ready.size() + " of " + failing.size()
              + " probes");
    }
    return ready.isEmpty()
        ? Verdict.HELD
        : Verdict.excused(
            "the sick server is ready between relapses, for at most half of the time");
  }

  private static boolean cannotServe(List<Request> own, long now) {
    long from = now - Episode.SOON;
    // Behind a load balancer, a server may have had no requests when the period began.
    boolean hasFailedBefore =
        own.stream().anyMatch(request -> request.at() <= from && !request.hasSucceeded());
    return hasFailedBefore
        && Stream.of(true, false)
            .map(isRead -> Share.of(
                own,
                request ->
                    request.isRead() == isRead && request.at() >= from && request.at() < now))
            .anyMatch(share -> share.all() >= MIN_REQUESTS / 2 && share.isBelow(FAILING_PERCENT));
  }

  private static boolean canOthersServe(Episode episode, long now) {
    Share share =
        Share.of(episode.requestsBetween(now - Episode.TIMEOUT, now), episode::isOnHealthy);
    return share.all() >= MIN_REQUESTS && !share.isBelow(SERVING_PERCENT);
  }
}
