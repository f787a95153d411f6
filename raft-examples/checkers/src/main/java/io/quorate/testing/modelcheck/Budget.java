// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

/**
 * Counters for the limited kinds of events. All counters of a run share one int, with four bits
 * each.
 */
enum Budget {
  COMMANDS(0),
  CRASHES(4),
  DROPS(8),
  DUPLICATES(12),
  HEARTBEATS(16),
  LATE_WRITES(20),
  CHANGES(24),
  READS(28);

  private final int shift;

  Budget(int shift) {
    this.shift = shift;
  }

  /** Returns the value of this counter. */
  int in(int counts) {
    return (counts >>> shift) & SearchBounds.MOST;
  }

  /** Returns the counters after one more event of this kind. */
  int spend(int counts) {
    return counts + (1 << shift);
  }

  /** Returns the limit for this counter. */
  int limit(SearchBounds bounds) {
    return switch (this) {
      case COMMANDS -> bounds.commands();
      case CRASHES -> bounds.crashes();
      case DROPS -> bounds.drops();
      case DUPLICATES -> bounds.duplicates();
      case HEARTBEATS -> bounds.heartbeats();
      case LATE_WRITES -> bounds.lateWrites();
      case CHANGES -> bounds.changes();
      case READS -> bounds.reads();
    };
  }
}
