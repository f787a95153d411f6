// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static io.quorate.testing.simulation.gray.HealthyServerOracles.MIN_REQUESTS;
import static io.quorate.testing.simulation.gray.HealthyServerOracles.SERVING_PERCENT;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.gray.Episode.Share;
import io.quorate.testing.simulation.network.ThrottledLink;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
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

  private static final int HEARTBEAT_BYTES_PER_SECOND = 10 * ThrottledLink.HEADER_BYTES;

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
        .filter(probe -> !haveCallersLeft(probe.at()))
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
    } else if (isBetweenRelapses(probe)) {
      return Verdict.excused("the sick server is ready again, for less than 20 s before a relapse");
    } else if (episode.fault().kind() == GrayFault.Kind.SLOW_CPU
        && probe.at() - episode.begin() < BATCHES_TO_COMPARE * episode.fault().nanos()) {
      return Verdict.excused(
          "the sick server is so slow that it needs over 20 s to ask the others");
    } else if (probe.at() - episode.begin()
        < 2 * episode.plan().calls().timeout().toNanos()) {
      return Verdict.excused(
          "the sick server is ready for up to two of its callers' long timeouts");
    } else if (isOutWithinTimeout(probe) && haveOthersFailed(probe)) {
      return Verdict.excused(
          "the sick server is up to 10 s late, while some group fails on the others too");
    } else if (isOutWithinTimeout(probe)
        && episode.fault().kind() == GrayFault.Kind.THIN_LINK
        && episode.fault().amount() < HEARTBEAT_BYTES_PER_SECOND) {
      return Verdict.excused(
          "the sick server is up to 10 s late, on a link too thin for heartbeats");
    } else if (reports(probe, "not-serving") && awaitsFirstAnswer(probe)) {
      return Verdict.excused("the sick server only reports, while heartbeats delay all answers");
    } else if (new LesserSlowness(episode).excuses(probe)) {
      return Verdict.excused("short timeouts fail on a server whose steps are within their limits");
    }
    return Verdict.failed(probe.at(), sick + " has been ready for 20 s, and cannot serve");
  }

  private boolean reports(Probe probe, String kind) {
    return Objects.requireNonNull(probe.reports().get(sick)).health().findings().stream()
        .anyMatch(finding -> finding.kind().equals(kind));
  }

  /**
   * Without an answer, a server cannot rule out a shared slowness. It first asks after 2 s, and the
   * queue of heartbeats in each direction multiplies that time.
   */
  private boolean awaitsFirstAnswer(Probe probe) {
    GrayFault fault = episode.fault();
    double overload = (double) HEARTBEAT_BYTES_PER_SECOND / fault.amount();
    return fault.kind() == GrayFault.Kind.THIN_LINK
        && fault.direction() == GrayFault.Direction.BOTH
        && overload > 1
        && probe.at() - episode.begin() < Episode.SOON + overload * overload * Episode.TIMEOUT / 5;
  }

  private boolean isOutWithinTimeout(Probe probe) {
    return episode.probes().stream()
        .anyMatch(later -> later.at() > probe.at()
            && later.at() <= probe.at() + Episode.TIMEOUT
            && !later.isReady(sick));
  }

  /**
   * Returns whether a group has lately failed on the other servers, apart from the first failover.
   */
  private boolean haveOthersFailed(Probe probe) {
    List<Request> ended = episode.requestsBetween(
        Math.max(probe.at() - Episode.SOON, episode.begin() + Episode.TIMEOUT), probe.at());
    return IntStream.range(0, episode.plan().shape().groups())
        .mapToObj(group ->
            Share.of(ended, request -> episode.isOnHealthy(request) && request.group() == group))
        .anyMatch(share -> share.isBelow(SERVING_PERCENT));
  }

  /** Returns whether the server was not ready before, and is so again soon or the fault ends. */
  private boolean isBetweenRelapses(Probe probe) {
    TreeSet<Long> out = episode.probes().stream()
        .filter(other -> !other.isReady(sick))
        .map(Probe::at)
        .collect(Collectors.toCollection(TreeSet::new));
    Long before = out.lower(probe.at());
    long after =
        Objects.requireNonNullElse(out.higher(probe.at()), episode.lastJudged() + Episode.TIMEOUT);
    return before != null && after - before <= Episode.SOON;
  }

  /** The promise holds while requests arrive, and roaming callers may never come back. */
  private boolean haveCallersLeft(long now) {
    return episode.plan().load().routing() == GrayPlan.Routing.ROAMING
        && own.stream().allMatch(request -> request.at() < now - Episode.TIMEOUT);
  }

  private boolean cannotServe(long now) {
    long from = now - Episode.SOON;
    return Stream.of(true, false).anyMatch(isRead -> {
      List<Request> ofKind =
          own.stream().filter(request -> request.isRead() == isRead).toList();
      Share share = Share.of(ofKind, request -> request.at() >= from && request.at() < now);
      return share.all() >= MIN_REQUESTS / 2
          && share.isBelow(FAILING_PERCENT)
          && !hasRecovered(ofKind, now)
          && ofKind.stream().anyMatch(request -> request.at() <= from && !request.hasSucceeded());
    });
  }

  /** A load balancer sends nothing to a server that is not ready, so its failures may be old. */
  private static boolean hasRecovered(List<Request> requests, long now) {
    Share next =
        Share.of(requests, request -> request.at() >= now && request.at() < now + Episode.TIMEOUT);
    return next.all() >= MIN_REQUESTS / 2 && !next.isBelow(SERVING_PERCENT);
  }

  private boolean canOthersServe(long now) {
    // A request that began a timeout ago may have succeeded only just now.
    Share share = Share.of(episode.requestsBetween(now - Episode.SOON, now), episode::isOnHealthy);
    return share.all() >= MIN_REQUESTS && !share.isBelow(SERVING_PERCENT);
  }
}
