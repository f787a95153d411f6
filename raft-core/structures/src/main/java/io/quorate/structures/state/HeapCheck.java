// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.text.SafeLogger;
import org.jspecify.annotations.Nullable;

/** Warns if a state within the replicated limits could fill the heap of this server. */
final class HeapCheck {
  private static final SafeLogger LOG = SafeLogger.of(HeapCheck.class);

  // Estimates for short names.
  private static final long CLAIM_BYTES = 600;
  private static final long COUNTER_BYTES = 150;
  private static final long OWNERSHIP_BYTES = 100;

  private @Nullable Limits checked;

  /** Warns once for these limits. */
  void check(Limits limits) {
    if (limits.equals(checked)) {
      return;
    }
    checked = limits;
    long heap = Runtime.getRuntime().maxMemory();
    long state = largestState(limits);
    if (state > heap / 4 * 3) {
      LOG.warn(
          "The limits of the structures allow a state of about {} MiB, which is too much for this heap"
              + " of {} MiB. Raise -Xmx, or lower maxMapBytes, maxLockRequests or maxCounters",
          state >> 20,
          heap >> 20);
    }
  }

  /** Estimates the heap of a full state. */
  private static long largestState(Limits limits) {
    return Math.min(limits.mapBytes(), (long) limits.mapEntries() * Bounds.MAX_VALUE_BYTES)
        + Math.min(limits.mapEntries(), limits.mapBytes() / Maps.ENTRY_OVERHEAD) * OWNERSHIP_BYTES
        + limits.lockRequests() * CLAIM_BYTES
        + limits.counters() * COUNTER_BYTES
        + ChangeJournal.MAX_BYTES;
  }
}
