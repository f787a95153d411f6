// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.CoreOptions;

/**
 * The measurement by which a leader decides for or against {@link Thrift}. Thrift saves work, but a
 * commit then waits for chosen servers instead of the fastest ones. Which weighs more depends on
 * the disks, the network and the load.
 *
 * <p>The leader times one commit after the other, in windows of a fixed number. Now and then it
 * tries the other way for one window, and changes to it if that was faster than the windows since
 * the last trial. Trials become rarer while they confirm the choice.
 */
final class ThriftTrial {
  /** Largest number of windows between two trials. */
  static final int MAX_WINDOWS = 64;

  private final int windowCommits;
  private final long delay;

  private boolean prefersThrift;

  /** Number of windows between the last trial and the next one. */
  private int windows = 1;

  /** Number of timed commits since the last trial has ended. */
  private int commits;

  // The sums of their times.
  private long usualNanos;
  private long trialNanos;

  /** Entry whose commit is being timed, or 0. */
  private long timedIndex;

  private long timedSince;

  /** Moving average of the times. */
  private long commitNanos;

  ThriftTrial(CoreOptions options) {
    this.windowCommits = options.thriftWindow();
    this.delay = options.commitDelay();
  }

  boolean isThrifty() {
    // Slow commits leave no batches to merge within the delay.
    return windowCommits > 0 && 2 * commitNanos < delay && prefersThrift != isInTrial();
  }

  private boolean isInTrial() {
    return commits >= windows * windowCommits;
  }

  /** Notes that the leader has appended commands up to this index. */
  void onAppended(long index, long now) {
    if (timedIndex == 0 && windowCommits > 0) {
      timedIndex = index;
      timedSince = now;
    }
  }

  void onCommitted(long index, long now) {
    if (timedIndex == 0 || index < timedIndex) {
      return;
    }
    timedIndex = 0;
    // One stall must not look like a slow network.
    commitNanos += (Math.min(now - timedSince, delay) - commitNanos) / 8;
    if (isInTrial()) {
      trialNanos += now - timedSince;
    } else {
      usualNanos += now - timedSince;
    }
    if (++commits == (windows + 1) * windowCommits) {
      decide();
    }
  }

  private void decide() {
    if (trialNanos < usualNanos / windows) {
      prefersThrift = !prefersThrift;
      windows = 1;
    } else {
      windows = Math.min(2 * windows, MAX_WINDOWS);
    }
    commits = 0;
    usualNanos = 0;
    trialNanos = 0;
  }
}
