// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entry at which a fault begins, with a test that is too slow for every entry. It replays
 * the history several times, and tests a smaller range each time.
 */
final class Bisection {
  /** A test of the present place. */
  interface Probe {
    /** Returns the description of the fault, or null if there is none. */
    @Nullable
    String fault() throws IOException;
  }

  private static final int PROBES_IN_A_PASS = 16;

  private Bisection() {}

  /**
   * Moves the releases to an entry up to {@code last} that has the fault, although the entry before
   * it does not. Returns the fault, or null if it does not appear.
   *
   * @param good index at which the probe is expected to find nothing
   */
  static @Nullable String find(ReleasePair releasePair, long good, long last, Probe probe)
      throws IOException {
    long start = releasePair.history.start().index();
    long low = Math.max(good, start);
    long high = last;
    boolean hasWidened = false;
    while (true) {
      releasePair.rewind();
      long step = Math.max(1, (high - low + PROBES_IN_A_PASS - 1) / PROBES_IN_A_PASS);
      long before = start - 1;
      long at = low;
      releasePair.advance(at);
      String fault = probe.fault();
      while (fault == null && at < high) {
        before = at;
        at = Math.min(high, at + step);
        releasePair.advance(at);
        fault = probe.fault();
      }
      // A fault that comes and goes could otherwise move the range for ever.
      if (fault == null || at - before == 1 || (before < start && hasWidened)) {
        return fault;
      }
      hasWidened |= before < start;
      low = Math.max(before, start);
      high = at;
    }
  }
}
