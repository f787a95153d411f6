// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftStatus;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The oracles that keep servers in a load balancer. */
final class ReadinessOracles {
  /** The reasons for "not ready" that name a cause, and apply even if all servers share it. */
  private static final List<String> KNOWN_CAUSES = List.of(
      "waits for a leader",
      "the state machine of n. makes no progress",
      "the state machine of n. is far behind",
      "is finding out whether it has all entries");

  private static final Pattern KNOWN_CAUSE = Pattern.compile(String.join("|", KNOWN_CAUSES));

  private ReadinessOracles() {}

  static Verdict slowServersStayReady(Episode episode) {
    if (!episode.fault().isShared() || !episode.fault().kind().isSlowness()) {
      return Verdict.UNCONCERNED;
    }
    Verdict verdict = Verdict.HELD;
    for (Probe probe : episode.probes()) {
      if (IntStream.range(0, episode.plan().shape().groups())
          .allMatch(group -> probe.leader(group).isPresent())) {
        for (String reason : probe.reasons()) {
          if (isOnlyCallersLinkFull(episode, probe, reason)) {
            verdict = verdict.and(
                Verdict.excused(
                    "the only server with callers has filled its link, while its groups commit promptly"));
            continue;
          } else if (isFormerLeaderDraining(episode, probe, reason)) {
            verdict = verdict.and(Verdict.excused(
                "a former leader's thin links are still full, while its groups commit promptly"));
            continue;
          }
          Matcher cause = KNOWN_CAUSE.matcher(reason);
          verdict = verdict.and(
              cause.find() && isBorneOut(episode, probe, reason)
                  ? Verdict.excused(
                      "not ready for a known cause: " + cause.group().replaceAll(" of n.", ""))
                  : Verdict.failed(
                      probe.at(), "all servers are slow and have a leader, but " + reason));
        }
      }
    }
    return verdict;
  }

  /** Returns whether the reason names a known cause, and the server's status shows that cause. */
  private static boolean isBorneOut(Episode episode, Probe probe, String reason) {
    Predicate<RaftStatus> shows = status -> true;
    if (reason.contains("waits for a leader")) {
      shows = status -> status.leader() == null;
    } else if (reason.contains("the state machine")) {
      // A state machine can also hang in a query, which no index shows.
      boolean hangs = episode.fault().kind() == GrayFault.Kind.HUNG_MACHINE
          && episode.fault().isShared();
      shows = status -> status.lastApplied() < status.commitIndex()
          || (hangs && reason.contains("makes no progress"));
    }
    return KNOWN_CAUSE.matcher(reason).find()
        && probe.reports().values().stream()
            .filter(report -> report.health().waitsFor().equals(reason))
            .flatMap(report -> report.groups().stream())
            .anyMatch(shows);
  }

  /** The other servers can serve then, so the promises about a sick and a slow server conflict. */
  private static boolean isOnlyCallersLinkFull(Episode episode, Probe probe, String reason) {
    return episode.fault().kind() == GrayFault.Kind.THIN_LINK
        && episode.plan().load().routing() == GrayPlan.Routing.ONE_FOLLOWER
        && reason.startsWith(episode.requests().get(0).server() + " cannot answer requests")
        && hasLatelyCommittedPromptly(episode, probe);
  }

  /** Callers with short timeouts leave no backlog for the next leader, so the others can serve. */
  private static boolean isFormerLeaderDraining(Episode episode, Probe probe, String reason) {
    return episode.fault().kind() == GrayFault.Kind.THIN_LINK
        && episode.plan().calls().timeout().toNanos() < Episode.TIMEOUT
        && probesUpTo(episode, probe, Episode.SOON).stream()
            .flatMap(earlier -> earlier.reports().values().stream())
            .flatMap(report -> report.groups().stream())
            .anyMatch(status -> status.self().equals(status.leader())
                && reason.startsWith(status.self() + " cannot answer requests"))
        && hasLatelyCommittedPromptly(episode, probe);
  }

  private static List<Probe> probesUpTo(Episode episode, Probe last, long nanos) {
    return episode.probes().stream()
        .filter(other -> other.at() <= last.at() && other.at() >= last.at() - nanos)
        .toList();
  }

  private static boolean hasLatelyCommittedPromptly(Episode episode, Probe probe) {
    List<Probe> recent = probesUpTo(episode, probe, Episode.TIMEOUT / 2);
    return IntStream.range(2, recent.size())
        .anyMatch(i -> hasCommittedAll(episode, recent.get(i - 2), recent.get(i)));
  }

  private static boolean hasCommittedAll(Episode episode, Probe earlier, Probe later) {
    return IntStream.range(0, episode.plan().shape().groups())
        .allMatch(group -> later.leader(group).map(RaftStatus::commitIndex).orElse(0L)
            >= earlier.leader(group).map(RaftStatus::lastIndex).orElse(Long.MAX_VALUE));
  }

  static Verdict someServerIsReady(Episode episode) {
    if (episode.fault().kind() == GrayFault.Kind.MISSING_SEED
        || episode.probes().get(0).reports().isEmpty()) {
      return Verdict.UNCONCERNED;
    }
    Verdict verdict = Verdict.HELD;
    long since = episode.begin();
    for (Probe probe : episode.probes()) {
      List<String> reasons = probe.reasons();
      Predicate<String> isKnown = reason -> isBorneOut(episode, probe, reason);
      if (reasons.size() < probe.reports().size() || reasons.stream().allMatch(isKnown)) {
        since = probe.at();
      }
      if (reasons.size() == probe.reports().size()) {
        verdict = verdict.and(
            reasons.stream().anyMatch(isKnown) && probe.at() - since < Episode.TIMEOUT
                ? Verdict.excused(
                    "no server is ready at some probe, for a known cause such as an election")
                : Verdict.failed(probe.at(), "no server is ready: " + reasons));
      }
    }
    return verdict;
  }

  static Verdict allAreReadyAgain(Episode episode) {
    Probe last = episode.recovery().getLast();
    String why = whyNotRecovered(last, episode.requests());
    return why.isEmpty() ? Verdict.HELD : Verdict.failed(last.at(), "long after the fault, " + why);
  }

  /**
   * Returns the time for a recovery. A relapse delays it, and so does an election that slow votes
   * have extended.
   */
  static long recoveryNanos(List<Probe> probes) {
    Probe last = probes.getLast();
    boolean lacksLeader = last.reports().values().stream()
        .allMatch(report -> report.groups().stream().anyMatch(status -> status.leader() == null));
    return Episode.SOON + (lacksLeader || hasRelapse(probes) ? 4 * Episode.TIMEOUT : 0);
  }

  private static boolean hasRelapse(List<Probe> probes) {
    return probes.get(0).reports().keySet().stream()
        .anyMatch(server -> probes.stream()
            .dropWhile(probe -> probe.isReady(server))
            .dropWhile(probe -> !probe.isReady(server))
            .anyMatch(probe -> !probe.isReady(server)));
  }

  /** Returns what remains of a fault that has ended, or an empty string. */
  static String whyNotRecovered(Probe probe, List<Request> requests) {
    if (!requests.stream().allMatch(request -> request.outcome().isDone())) {
      return "a request has not ended";
    }
    return probe.reports().values().stream()
        .flatMap(report -> Stream.of(report.health(), report.newestGroup()))
        .filter(health -> !health.ready() || !health.findings().isEmpty())
        .findFirst()
        .map(health -> "a server is " + health.toString().replace("\n", ": "))
        .orElse("");
  }
}
