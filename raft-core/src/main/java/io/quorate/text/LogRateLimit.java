// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The rate limit for one kind of log line: a burst, and then one line per second. */
public final class LogRateLimit {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final int burst;

  /** Time at which the whole burst is available again. Each line moves it by a second. */
  private long fullAt;

  private long leftOut;
  private boolean isReportPlanned;

  /** Creates a budget that allows this many lines at once. */
  public LogRateLimit(int burst, long now) {
    this.burst = burst;
    fullAt = now;
  }

  /** Returns the text that a line must append, or null if the line must be left out. */
  public synchronized @Nullable String take(long now) {
    long debt = Math.max(0, fullAt - now) + SECOND;
    if (debt > burst * SECOND) {
      leftOut++;
      return null;
    }
    fullAt = now + debt;
    long missing = leftOut;
    leftOut = 0;
    if (missing > 0) {
      return " (and " + missing + " more times since the last such line)";
    }
    return burst > 1 && debt > (burst - 1) * SECOND ? " (lines of this kind are now limited)" : "";
  }

  /** Returns whether the caller must call {@link #takeLeftOut} later, because nobody else will. */
  synchronized boolean planReport() {
    boolean isFirst = !isReportPlanned;
    isReportPlanned = true;
    return isFirst;
  }

  /** Returns the number of lines that were left out, and that no other line has counted. */
  synchronized long takeLeftOut() {
    long missing = leftOut;
    leftOut = 0;
    isReportPlanned = false;
    return missing;
  }
}
