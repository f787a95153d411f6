// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.clock;

import java.util.ArrayDeque;

/**
 * Measures how long the oldest entry has waited for one step, such as its commit. It keeps only
 * samples, so its result may be a little too short, but is never too long.
 */
public final class WaitTimer {
  private static final int MAX_SAMPLES = 64;

  private record Sample(long index, long at) {}

  private final ArrayDeque<Sample> samples = new ArrayDeque<>(2);
  private final long interval;

  /** Creates a timer that is precise for waits of up to twice this time. */
  public WaitTimer(long timeout) {
    this.interval = 2 * timeout / MAX_SAMPLES;
  }

  /**
   * Notes that the entries after {@code done} up to {@code last} wait, and returns for how long.
   */
  public long update(long done, long last, long now) {
    while (!samples.isEmpty() && samples.getFirst().index <= done) {
      samples.removeFirst();
    }
    while (!samples.isEmpty() && samples.getLast().index > last) {
      samples.removeLast();
    }
    if (last <= done) {
      return 0;
    }
    Sample newest = samples.peekLast();
    if (newest == null || (newest.index < last && now - newest.at >= interval)) {
      samples.addLast(new Sample(last, now));
    }
    if (samples.size() > MAX_SAMPLES) {
      Sample oldest = samples.removeFirst();
      samples.removeFirst();
      samples.addFirst(oldest);
    }
    return now - samples.getFirst().at;
  }
}
