// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Report;
import io.quorate.testing.simulation.gray.Episode.Request;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The oracles for what the servers tell an operator. */
final class FindingOracles {
  /** An order without a condition. "If it is down, start it" is true of any server. */
  private static final Pattern ORDER_TO_START = Pattern.compile("(^|\\. )Start ");

  /** The kinds of findings that say that entries or requests wait in vain. */
  private static final Set<String> OUTAGES = Set.of("no-commit", "no-leader", "not-serving");

  private static final long HALF_A_MINUTE = 3 * Episode.TIMEOUT;

  private FindingOracles() {}

  static Verdict outageIsReported(Episode episode) {
    if (episode.probes().get(0).reports().isEmpty()) {
      return Verdict.excused("all processes are paused, so none can report");
    }
    return IntStream.range(0, episode.plan().shape().groups())
        .mapToObj(group -> outageIsReported(episode, group))
        .reduce(Verdict.UNCONCERNED, Verdict::and);
  }

  private static Verdict outageIsReported(Episode episode, int group) {
    Verdict verdict = Verdict.UNCONCERNED;
    long committedBefore = -1;
    long since = 0;
    for (Probe probe : episode.probes()) {
      long committed =
          probe.statuses(group).mapToLong(RaftStatus::commitIndex).max().orElse(0);
      // Entries that the leader lacks wait only to be overwritten.
      long last = probe
          .leader(group)
          .map(RaftStatus::lastIndex)
          .orElseGet(
              () -> probe.statuses(group).mapToLong(RaftStatus::lastIndex).max().orElse(0));
      if (last <= committed) {
        committedBefore = -1;
      } else if (committed != committedBefore) {
        committedBefore = committed;
        since = probe.at();
      } else if (probe.at() - since > Episode.TIMEOUT) {
        verdict = verdict.and(
            probe.findings().map(Finding::kind).anyMatch(OUTAGES::contains)
                ? Verdict.HELD
                : Verdict.failed(
                    probe.at(),
                    "entries of group " + group + " have waited since " + Episode.time(since)
                        + ", but the findings are "
                        + probe.findings().map(Finding::kind).toList()));
      }
    }
    return verdict;
  }

  /**
   * Demands a finding once a tenth of a server's requests have failed for half a minute. As the
   * manual says, a server cannot count those that time out in the queue of a client.
   */
  static Verdict timeoutsAreReported(Episode episode) {
    Verdict verdict = Verdict.UNCONCERNED;
    for (Probe probe : episode.probes()) {
      long from = probe.at() - episode.plan().calls().timeout().toNanos() - HALF_A_MINUTE;
      for (NodeId server : probe.reports().keySet()) {
        Predicate<Request> isOwn =
            request -> request.server().equals(server) && request.isSent().get();
        if (from >= episode.begin() && failsThroughout(episode, isOwn, from)) {
          if (probe.findings().findAny().isEmpty()
              && hadBacklog(episode, probe)
              && !failsThroughout(episode, isOwn.and(request -> !request.isRefused()), from)) {
            verdict = verdict.and(Verdict.excused(
                "the failures are refusals, for a backlog that was reported lately"));
            continue;
          }
          if (probe.findings().findAny().isEmpty() && hasJustFoundLeader(episode, probe, server)) {
            verdict = verdict.and(Verdict.excused("the reported lack of a leader has just ended"));
            continue;
          }
          verdict = verdict.and(
              probe.findings().findAny().isPresent()
                  ? Verdict.HELD
                  : Verdict.failed(
                      probe.at(), "requests fail on " + server + " without a finding"));
        }
      }
    }
    return verdict;
  }

  /** New requests must wait for half of their timeout before a finding can blame anything else. */
  private static boolean hasJustFoundLeader(Episode episode, Probe last, NodeId server) {
    return episode.probes().stream()
        .filter(probe -> probe.at() < last.at() && probe.at() >= last.at() - Episode.TIMEOUT / 2)
        .flatMap(Probe::findings)
        .anyMatch(
            finding -> finding.kind().equals("no-leader") && finding.server().equals(server));
  }

  private static boolean hadBacklog(Episode episode, Probe last) {
    return episode.probes().stream()
        .filter(probe -> probe.at() < last.at() && probe.at() >= last.at() - Episode.TIMEOUT)
        .flatMap(Probe::findings)
        .anyMatch(finding -> finding.kind().equals("backlog"));
  }

  private static boolean failsThroughout(Episode episode, Predicate<Request> counts, long from) {
    return LongStream.iterate(from, at -> at < from + HALF_A_MINUTE, at -> at + Episode.TIMEOUT)
        .mapToObj(at -> episode.requestsBetween(at, at + Episode.TIMEOUT))
        .map(some -> Episode.Share.of(some, counts))
        .allMatch(share -> share.all() >= HealthyServerOracles.MIN_REQUESTS
            && share.isBelow(HealthyServerOracles.SERVING_PERCENT));
  }

  static Verdict adviceIsTrue(Episode episode) {
    List<NodeId> down =
        episode.fault().kind() == GrayFault.Kind.MISSING_SEED ? episode.sick() : List.of();
    Verdict verdict = Verdict.UNCONCERNED;
    for (Probe probe : episode.probes()) {
      for (Finding finding : probe.findings().toList()) {
        if (ORDER_TO_START.matcher(finding.advice()).find() && !names(finding, down)) {
          return Verdict.failed(probe.at(), "a finding names no server that is down: " + finding);
        } else if (finding.kind().equals("clock")) {
          return Verdict.failed(probe.at(), "all clocks are right, but: " + finding);
        }
        verdict = Verdict.HELD;
      }
    }
    return verdict;
  }

  /** A group that waits for a seed is not ready itself, and has a finding that names the seed. */
  static Verdict waitingGroupIsReported(Episode episode) {
    if (episode.fault().kind() != GrayFault.Kind.MISSING_SEED) {
      return Verdict.UNCONCERNED;
    }
    for (Probe probe : episode.dueProbes()) {
      for (Report report : probe.reports().values()) {
        Health group = report.newestGroup();
        if (group.ready()
            || group.findings().stream().noneMatch(finding -> names(finding, episode.sick()))) {
          return Verdict.failed(
              probe.at(), "the new group is " + group.toString().replace("\n", ": "));
        }
      }
    }
    return Verdict.HELD;
  }

  private static boolean names(Finding finding, List<NodeId> servers) {
    return servers.stream().anyMatch(server -> finding.toString().contains(server.toString()));
  }
}
