// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static io.quorate.testing.simulation.gray.HealthyServerOracles.MIN_REQUESTS;
import static io.quorate.testing.simulation.gray.HealthyServerOracles.SERVING_PERCENT;

import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Report;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.gray.Episode.Share;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A server that cannot serve while the others can is soon not ready.
 *
 * @param own the requests on the sick server
 */
record SickServerOracle(Episode episode, NodeId sick, List<Request> own) {
  /** Share of successful commands or reads below which a server cannot serve. */
  private static final int FAILING_PERCENT = 10;

  /**
   * A server must see its requests, their timeouts and an answer, and each waits for two batches.
   */
  private static final int BATCHES_TO_COMPARE = 6;

  static Verdict judge(Episode episode) {
    if (episode.fault().isShared()) {
      return Verdict.UNCONCERNED;
    }
    List<Request> own = episode.requestsBetween(episode.begin(), episode.lastJudged()).stream()
        .filter(request -> !episode.isOnHealthy(request))
        .toList();
    return new SickServerOracle(episode, episode.sick().get(0), own).judge();
  }

  private Verdict judge() {
    List<Probe> failing = episode.dueProbes().stream()
        .filter(probe -> probe.at() <= episode.lastJudged())
        .filter(probe -> cannotServe(probe.at()) && canOthersServe(probe.at()))
        .toList();
    if (failing.isEmpty()) {
      Share due = Share.of(
          own,
          request -> request.at() >= episode.begin() + Episode.SOON
              && episode.probeBefore(request).isReady(sick));
      return due.all() >= MIN_REQUESTS && due.isBelow(SERVING_PERCENT)
          ? Verdict.excused("the sick server is ready, and serves only a part of its requests")
          : Verdict.UNCONCERNED;
    }
    return failing.stream().map(this::judge).reduce(Verdict.HELD, Verdict::and);
  }

  /** Judges a probe before which the server has failed its callers for two request timeouts. */
  private Verdict judge(Probe probe) {
    if (!probe.isReady(sick)) {
      return Verdict.HELD;
    } else if (lastProbes(probe, Episode.SOON).anyMatch(earlier -> !earlier.isReady(sick))) {
      return Verdict.excused("the sick server is ready again, for less than 20 s before a relapse");
    } else if (lastProbes(probe, Episode.TIMEOUT).anyMatch(this::isUninformedLeader)) {
      return Verdict.excused("a replaced leader is ready until the news has passed its thin links");
    } else if (episode.fault().kind() == GrayFault.Kind.SLOW_CPU
        && probe.at() - episode.begin() < BATCHES_TO_COMPARE * episode.fault().nanos()) {
      return Verdict.excused(
          "the sick server is so slow that it needs over 20 s to ask the others");
    }
    return Verdict.failed(probe.at(), sick + " has been ready for 20 s, and cannot serve");
  }

  private Stream<Probe> lastProbes(Probe last, long nanos) {
    return episode.probes().stream()
        .filter(probe -> probe.at() >= last.at() - nanos && probe.at() <= last.at());
  }

  /**
   * Returns whether the sick server reports a problem, but has received no commit of its successor.
   * It would see the same if all links were thin, and would then have to stay ready.
   */
  private boolean isUninformedLeader(Probe probe) {
    Report report = Objects.requireNonNull(probe.reports().get(sick));
    return episode.fault().kind() == GrayFault.Kind.THIN_LINK
        && episode.fault().direction() != GrayFault.Direction.OUT
        && !report.health().findings().isEmpty()
        && IntStream.range(0, report.groups().size())
            .anyMatch(group -> report.groups().get(group).commitIndex() < commitOfSuccessor(group));
  }

  /** Returns the first commit index that another leader has reported, or 0. */
  private long commitOfSuccessor(int group) {
    return episode.probes().stream()
        .flatMap(probe -> probe.leader(group).stream())
        .filter(leader -> !leader.self().equals(sick))
        .mapToLong(RaftStatus::commitIndex)
        .findFirst()
        .orElse(0);
  }

  private boolean cannotServe(long now) {
    long from = now - Episode.SOON;
    return Stream.of(true, false).anyMatch(isRead -> {
      List<Request> ofKind =
          own.stream().filter(request -> request.isRead() == isRead).toList();
      Share share = Share.of(ofKind, request -> request.at() >= from && request.at() < now);
      return share.all() >= MIN_REQUESTS / 2
          && share.isBelow(FAILING_PERCENT)
          && ofKind.stream().anyMatch(request -> request.at() <= from && !request.hasSucceeded());
    });
  }

  private boolean canOthersServe(long now) {
    // A request that began a timeout ago may have succeeded only just now.
    Share share = Share.of(episode.requestsBetween(now - Episode.SOON, now), episode::isOnHealthy);
    return share.all() >= MIN_REQUESTS && !share.isBelow(SERVING_PERCENT);
  }
}
