// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import java.util.concurrent.TimeUnit;

/** Chooses the commands after which digests are taken: all of them, unless that is too slow. */
final class DigestPace {
  /** Time that digests may take before any are left out. */
  private static final long FREE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Time that digests may take for each command after that. */
  private static final long NANOS_PER_COMMAND = 5_000;

  private long spentNanos;
  private long stride = 1;
  private long sinceDigest;
  private int inBatch;
  private boolean hasSkipped;

  /** Batches begin small, so that a slow digest is noticed early. */
  private long batchSize = 4;

  long batchSize() {
    return batchSize;
  }

  boolean hasSkipped() {
    return hasSkipped;
  }

  boolean[] choose(int commands) {
    boolean[] chosen = new boolean[commands];
    inBatch = 0;
    for (int i = 0; i < commands; i++) {
      if (++sinceDigest >= stride) {
        chosen[i] = true;
        sinceDigest = 0;
        inBatch++;
      }
    }
    hasSkipped |= inBatch < commands;
    return chosen;
  }

  /** Takes the time for the digests that the last call has chosen. */
  void onMeasured(long nanos) {
    spentNanos += nanos;
    batchSize = Math.min(2 * batchSize, Integer.MAX_VALUE);
    if (inBatch > 0 && spentNanos > FREE_NANOS) {
      stride = Math.max(1, nanos / inBatch / NANOS_PER_COMMAND);
    }
  }
}
