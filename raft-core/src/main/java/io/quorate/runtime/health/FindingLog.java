// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Logs each finding of a server when a probe, a scrape or the tool first sees it. So the log
 * explains an alert even after its problem has passed. Safe for use by any thread.
 */
final class FindingLog {
  private static final SafeLogger LOG = SafeLogger.queued(FindingLog.class);

  /**
   * Time without a sighting after which a problem counts as new. One answer without the finding
   * proves nothing, because it may cover only another group.
   */
  private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final Map<GroupFindings.Problem, Long> seenAt = new HashMap<>();

  void onSeen(NodeId self, List<Finding> findings, long now) {
    for (Finding finding : findings) {
      if (isNew(finding, now)) {
        LOG.warn("{} reports {}: {}", self, finding.kind(), finding);
      }
    }
  }

  private synchronized boolean isNew(Finding finding, long now) {
    seenAt.values().removeIf(time -> now - time > MEMORY_NANOS);
    return seenAt.put(new GroupFindings.Problem(finding.kind(), finding.server()), now) == null;
  }
}
