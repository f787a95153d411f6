// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Tells whether a slowness is below the limits at which the servers must act, so that it may fail
 * callers with short timeouts. The limits are those of the manual, and the waits are measured by
 * the indexes in the probes. {@link ServiceOracle#TIMEOUTS_REPORTED} demands a finding in any case.
 */
record LesserSlowness(Episode episode) {
  // A step is too slow once it has been slow for 5 s and reaches 2 s. The unit is a probe.
  private static final int SLOW = 1;
  private static final int LIMIT = 2;
  private static final int LASTING = 5;

  /** A distant follower counts as slow if a request stays above the limit for a second. */
  private static final int LAG = LIMIT + 1;

  /** Number of probes within which the slow ones count together, and the servers must then act. */
  private static final int WINDOW = (int) (Episode.TIMEOUT / Episode.PROBE_INTERVAL);

  /** Returns whether the request has met a sick leader that may stay. */
  boolean excuses(Request request) {
    if (!hasShortTimeouts()) {
      return false;
    }
    Probe probe = episode.probeBefore(request);
    int group = request.group();
    return probe.leader(group).filter(leader -> leader.self().equals(sick())).isPresent()
        && !hasLongBacklog(number(probe), group)
        && IntStream.rangeClosed(0, number(probe) - WINDOW)
            .noneMatch(earlier -> commitsTooSlowly(earlier, group));
  }

  /** Returns whether the sick server may be ready at this probe, although its callers fail. */
  boolean excuses(Probe probe) {
    int now = number(probe);
    // A server is ready again when its work no longer waits, so it has answered the earlier steps.
    int first = IntStream.rangeClosed(Math.max(0, now - WINDOW + 1), now)
        .filter(earlier -> !episode.probes().get(earlier).isReady(sick()))
        .map(out -> out + 1)
        .max()
        .orElse(now - WINDOW + 1);
    return hasShortTimeouts()
        && IntStream.range(0, episode.plan().shape().groups())
            .noneMatch(group -> hadSlowStep(now - 2 * WINDOW + 1, now - WINDOW, group)
                && hadSlowStep(first, now, group));
  }

  private boolean hasShortTimeouts() {
    return episode.fault().kind().isSlowness()
        && episode.plan().calls().timeout().toNanos() < Episode.TIMEOUT;
  }

  /** Returns whether the sick server has needed over a request timeout for this probe's backlog. */
  private boolean hasLongBacklog(int probe, int group) {
    int later = Math.min(probe + WINDOW, episode.probes().size() - 1);
    return waits(
        later,
        later - probe,
        own(group, RaftStatus::commitIndex),
        own(group, RaftStatus::lastApplied));
  }

  /** Returns whether a step of the sick server was too slow at one of these probes. */
  private boolean hadSlowStep(int first, int last, int group) {
    ToLongFunction<Probe> committed = own(group, RaftStatus::commitIndex);
    ToLongFunction<Probe> committedAnywhere =
        probe -> probe.statuses(group).mapToLong(RaftStatus::commitIndex).max().orElseThrow();
    return IntStream.rangeClosed(first, last)
        .anyMatch(probe -> commitsTooSlowly(probe, group)
            || isTooSlow(probe, committed, own(group, RaftStatus::lastApplied))
            || waits(probe, LAG, committedAnywhere, committed));
  }

  private boolean commitsTooSlowly(int probe, int group) {
    return isTooSlow(probe, own(group, RaftStatus::lastIndex), own(group, RaftStatus::commitIndex));
  }

  /** Returns whether the step from one index to the other is too slow at this probe. */
  private boolean isTooSlow(int probe, ToLongFunction<Probe> begun, ToLongFunction<Probe> done) {
    return waits(probe, LIMIT, begun, done)
        && IntStream.range(0, WINDOW)
                .filter(age -> waits(probe - age, SLOW, begun, done))
                .count()
            >= LASTING;
  }

  private int number(Probe probe) {
    return (int) ((probe.at() - episode.begin()) / Episode.PROBE_INTERVAL);
  }

  /** Returns whether an entry has waited for at least so many probes. */
  private boolean waits(
      int probe, int age, ToLongFunction<Probe> begun, ToLongFunction<Probe> done) {
    List<Probe> probes = episode.probes();
    return probe >= age
        && begun.applyAsLong(probes.get(probe - age)) > done.applyAsLong(probes.get(probe));
  }

  private ToLongFunction<Probe> own(int group, ToLongFunction<RaftStatus> index) {
    return probe -> index.applyAsLong(
        Objects.requireNonNull(probe.reports().get(sick())).groups().get(group));
  }

  private NodeId sick() {
    return episode.sick().get(0);
  }
}
