// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import static io.quorate.core.api.WaitLimits.NEVER;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Counts the commands and linearizable reads of a node, and their timeouts. Used by the loop. */
public final class TimeoutCounter {
  /** Shortest timeout that counts for the shares. Shorter ones also expire on healthy servers. */
  private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The same for a remote client, which sends only the rest of its time. */
  private static final long MIN_REMOTE_NANOS = TimeUnit.MILLISECONDS.toNanos(450);

  private final Predicate<PendingRequest<?>> needsQuorum;
  private final RecentShare ofGroup = new RecentShare();
  private final RecentShare ofServer;

  // The counts of the present batch.
  private int begun;
  private int timedOut;

  private long timedOutAt = NEVER;

  /** Creates a counter for the requests that pass this test. It also adds to the server's share. */
  public TimeoutCounter(Predicate<PendingRequest<?>> needsQuorum, RecentShare ofServer) {
    this.needsQuorum = needsQuorum;
    this.ofServer = ofServer;
  }

  void onBegun(PendingRequest<?> request) {
    begun += hasTime(request) && needsQuorum.test(request) ? 1 : 0;
  }

  void onTimeout(PendingRequest<?> request, long now) {
    if (needsQuorum.test(request)) {
      timedOutAt = now;
      timedOut += hasTime(request) ? 1 : 0;
    }
  }

  private static boolean hasTime(PendingRequest<?> request) {
    return request.deadline - request.madeAt >= (request.isRemote() ? MIN_REMOTE_NANOS : MIN_NANOS);
  }

  void endBatch(long now) {
    if (begun + timedOut > 0) {
      ofGroup.add(begun, timedOut, now);
      ofServer.add(begun, timedOut, now);
      begun = 0;
      timedOut = 0;
    }
  }

  /** Returns the time of the last timeout, however short it was. */
  public long timedOutAt() {
    return timedOutAt;
  }

  /** Returns the share of the group's requests that time out. Safe for use by any thread. */
  public RecentShare share() {
    return ofGroup;
  }
}
