// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.health.GroupFindings.Problem;
import io.quorate.text.SafeLogger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Logs each finding of a server when a probe, a scrape or the tool first sees it, and again when it
 * has ended. So the log explains an alert even after its problem has passed. Safe for use by any
 * thread.
 */
final class FindingLog {
  private static final SafeLogger LOG = SafeLogger.queued(FindingLog.class);

  /** Time without a sighting after which a problem is forgotten. */
  private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** Time without a sighting after which a problem has ended. */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** The same for a problem that has come back, so that it cannot fill the log by flapping. */
  private static final long LONG_QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Sighting(long time, long quietNanos, boolean hasEnded) {}

  private final Map<Problem, Sighting> lastSeen = new LinkedHashMap<>();

  /** Takes the findings of some or all groups. So a missing finding proves nothing. */
  synchronized void onSeen(NodeId self, List<Finding> findings, long now) {
    lastSeen.values().removeIf(sighting -> now - sighting.time > MEMORY_NANOS);
    for (Finding finding : findings) {
      Problem problem = new Problem(finding.kind(), finding.server());
      Sighting last = lastSeen.get(problem);
      long quiet = last == null ? QUIET_NANOS : last.hasEnded ? LONG_QUIET_NANOS : last.quietNanos;
      lastSeen.put(problem, new Sighting(now, quiet, /* hasEnded= */ false));
      if (last == null || last.hasEnded) {
        LOG.warn("{} reports {}: {}", self, finding.kind(), finding);
      }
    }
  }

  /** Takes the findings of the whole server, and ends those that have been missing for a while. */
  synchronized void onAllSeen(NodeId self, List<Finding> findings, long now) {
    if (!awaitsEnd()) {
      return;
    }
    // The end of one finding is no good news if another one has taken its place.
    onSeen(self, findings, now);
    for (Map.Entry<Problem, Sighting> entry : lastSeen.entrySet()) {
      Problem problem = entry.getKey();
      Sighting last = entry.getValue();
      if (!last.hasEnded && now - last.time >= last.quietNanos) {
        entry.setValue(new Sighting(last.time, last.quietNanos, /* hasEnded= */ true));
        String about = problem.server().equals(self) ? "" : " about " + problem.server();
        LOG.info("{}: the finding {}{} has ended", self, problem.kind(), about);
      }
    }
  }

  /** Returns whether the log names a finding that has not ended. */
  synchronized boolean awaitsEnd() {
    return lastSeen.values().stream().anyMatch(seen -> !seen.hasEnded);
  }
}
