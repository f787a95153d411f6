// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.request.RecentShare;
import io.quorate.text.FindingKind;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The finding of a partial failure. It moves no leader, and changes no readiness. */
final class DegradedFinding {
  private static final int MIN_REQUESTS = 20;
  private static final int TIMEOUT_PERCENT = 10;
  private static final long MIN_OBSERVED_NANOS = TimeUnit.SECONDS.toNanos(25);
  private static final long PAUSE_NOISE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int PAUSE_PERCENT = 33;

  private DegradedFinding() {}

  /** Returns the finding if too many requests time out, or null. */
  static @Nullable Finding ofTimeouts(NodeId self, RecentShare timeouts, long now) {
    int percent = timeouts.lastingPercent(MIN_REQUESTS, 0, now);
    return percent < TIMEOUT_PERCENT
        ? null
        : new Finding(
            FindingKind.DEGRADED.id(),
            self,
            percent + "% of the requests on " + self + " have timed out in the last half minute.",
            "Check the load, and the disks, CPUs and links of this server and of the leader. If"
                + " they are healthy, give the callers longer timeouts.");
  }

  /** Returns the finding if the process stands still for too much of the time, or null. */
  static @Nullable Finding ofPauses(NodeId self, RecentShare pauses, long now) {
    int percent = pauses.lastingPercent(MIN_OBSERVED_NANOS, PAUSE_NOISE_NANOS, now);
    return percent < PAUSE_PERCENT
        ? null
        : new Finding(
            FindingKind.DEGRADED.id(),
            self,
            "The process of " + self + " was paused for about " + percent
                + "% of the last half minute.",
            "Look for long garbage collections, a CPU quota or swapping. If it leads, transfer the"
                + " leadership.");
  }
}
