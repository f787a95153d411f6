// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.coalescing;

import java.util.concurrent.TimeUnit;

/**
 * Counts the groups of a server that write entries within the same short window of time. Safe for
 * use by any thread.
 */
public final class BusyGroups {
  static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Time for which a server stays busy, so that a gap in the load costs no new consents. */
  static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(1);

  // Guarded by this.
  private long window;
  private int groups;

  private volatile long busyUntil;

  /**
   * Counts a group, which calls this once in each window in which it writes entries.
   *
   * @param many number of groups that make the server busy
   */
  synchronized void count(long now, int many) {
    if (now / WINDOW_NANOS > window) {
      window = now / WINDOW_NANOS;
      groups = 0;
    }
    if (++groups == many) {
      busyUntil = now + MEMORY_NANOS;
    }
  }

  boolean areMany(long now) {
    return now < busyUntil;
  }
}
