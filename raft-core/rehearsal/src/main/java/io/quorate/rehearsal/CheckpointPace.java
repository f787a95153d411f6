// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import java.time.Duration;

/**
 * Chooses as many checkpoints as fit into a time budget. Each entry earns an equal share of the
 * budget, so that the end of the log is tested as well as its beginning.
 */
final class CheckpointPace {
  private final long start;
  private final long entries;
  private final double budgetNanos;
  private long spentNanos;

  /** Takes the indexes of the first state and of the last entry. */
  CheckpointPace(long start, long end, Duration budget) {
    this.start = start;
    this.entries = end - start;
    this.budgetNanos = budget.getSeconds() * 1e9 + budget.getNano();
  }

  /** Returns the index of the next checkpoint after this one, or {@link Long#MAX_VALUE}. */
  long nextAfter(long index) {
    return spentNanos >= budgetNanos
        ? Long.MAX_VALUE
        : Math.max(index + 1, start + (long) Math.ceil(spentNanos / budgetNanos * entries));
  }

  void onMeasured(long nanos) {
    spentNanos += nanos;
  }
}
