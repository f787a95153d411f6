// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/**
 * The source of all fencing tokens and versions of a group, so each of them is unique.
 *
 * <p>A number is at least the entry time in microseconds. A restore from a backup or a forced
 * configuration can lose the last number, but the time goes on, and so the next number is higher
 * than the lost ones. The numbers stay below 2^53 until the year 2255, so JSON can carry them.
 */
final class Sequence {
  private static final long PER_MILLI = 1000;

  private long last;

  Sequence(long last) {
    this.last = last;
  }

  long next(long nowMillis) {
    last = Math.max(last + 1, nowMillis * PER_MILLI);
    return last;
  }

  /**
   * Continues at the term if that is ahead of the time, which it is only after an operator has
   * named the highest token in a repair.
   */
  void followTerm(long term, long nowMillis) {
    if (term > nowMillis * PER_MILLI) {
      last = Math.max(last, term - 1);
    }
  }

  long last() {
    return last;
  }
}
