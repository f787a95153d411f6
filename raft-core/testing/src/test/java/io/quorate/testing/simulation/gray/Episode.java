// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.Health;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All that an oracle knows: a planted fault, the outcomes of requests, and the public reports.
 * Times are nanoseconds since the beginning of the run.
 *
 * @param requests those that began during the fault, in their order
 * @param probes the reports during the fault
 * @param recovery the reports after the fault, when no requests arrive
 */
record Episode(
    GrayPlan plan,
    List<NodeId> sick,
    List<Request> requests,
    List<Probe> probes,
    List<Probe> recovery) {
  static final long TIMEOUT = RaftConfig.DEFAULT.requestTimeout().toNanos();

  /** The time that the guarantees call soon. */
  static final long SOON = 2 * TIMEOUT;

  static final long PROBE_INTERVAL = TimeUnit.SECONDS.toNanos(1);

  /**
   * A command or a linearizable read, and the time at which it began.
   *
   * @param isSent whether it has left the queue of its remote client, if it has one
   */
  record Request(
      long at,
      NodeId server,
      int group,
      boolean isRead,
      AtomicBoolean isSent,
      CompletableFuture<?> outcome) {
    boolean hasSucceeded() {
      return outcome.isDone() && !outcome.isCompletedExceptionally();
    }

    boolean isRefused() {
      return outcome.handle((result, e) -> e instanceof OverloadedException).getNow(false);
    }
  }

  /** What a server says about itself, about its newest group, and about each group. */
  record Report(Health health, Health newestGroup, List<RaftStatus> groups) {}

  /** The reports of one moment. A server that is down or paused has none. */
  record Probe(long at, Map<NodeId, Report> reports) {
    boolean isReady(NodeId server) {
      Report report = reports.get(server);
      return report != null && report.health.ready();
    }

    boolean areAllReady() {
      return reports.keySet().stream().allMatch(this::isReady);
    }

    Stream<RaftStatus> statuses(int group) {
      return reports.values().stream().map(report -> report.groups.get(group));
    }

    /** Returns the leader of the highest term that any server is in. */
    Optional<RaftStatus> leader(int group) {
      long term = statuses(group).mapToLong(RaftStatus::term).max().orElse(0);
      return statuses(group)
          .filter(status -> status.role() == RaftRole.LEADER && status.term() == term)
          .findAny();
    }

    Stream<Finding> findings() {
      return reports.values().stream().flatMap(report -> report.health.findings().stream());
    }

    /** Returns why each server that is not ready says so. */
    List<String> reasons() {
      return reports.values().stream()
          .map(Report::health)
          .filter(health -> !health.ready())
          .map(Health::waitsFor)
          .toList();
    }
  }

  /** The number of some requests, and of the successful ones among them. */
  record Share(long successes, long all) {
    static Share of(List<Request> requests, Predicate<Request> filter) {
      List<Request> some = requests.stream().filter(filter).toList();
      return new Share(some.stream().filter(Request::hasSucceeded).count(), some.size());
    }

    boolean isBelow(int percent) {
      return successes * 100 < all * percent;
    }

    @Override
    public String toString() {
      return successes + " of " + all;
    }
  }

  GrayFault fault() {
    return plan.fault();
  }

  long begin() {
    return probes.get(0).at;
  }

  /** Returns the time after which a request may succeed only because the fault ends. */
  long lastJudged() {
    return probes.getLast().at - TIMEOUT;
  }

  /** Returns the reports from the time on at which the guarantees must hold. */
  List<Probe> dueProbes() {
    return probes.stream().filter(probe -> probe.at >= begin() + SOON).toList();
  }

  List<Request> requestsBetween(long from, long until) {
    return requests.stream()
        .filter(request -> request.at >= from && request.at < until)
        .toList();
  }

  Probe probeBefore(Request request) {
    return probes.get((int) ((request.at - begin()) / PROBE_INTERVAL));
  }

  boolean isOnHealthy(Request request) {
    return !sick.contains(request.server);
  }

  static String time(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }
}
