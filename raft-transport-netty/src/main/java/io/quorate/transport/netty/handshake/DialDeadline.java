// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The time by which an attempt to connect must have an outcome. Each of its steps has a timeout, so
 * it misses this time only if the process has paused, or if an error such as a full heap has lost a
 * step. That error could lose a timer too, so a link asks whenever it has something to send.
 */
public final class DialDeadline {
  /** The connection and the handshake, with and without TLS, and one to spare. */
  private static final int STEPS_OF_HOST = 5;

  private static final long MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final long stepNanos;
  private long resolvedAt;

  /** Is 0 until the name is resolved, which may take any time. */
  private volatile int steps;

  DialDeadline(Duration step) {
    stepNanos = TimeUnit.NANOSECONDS.convert(step);
  }

  /** Starts the time, without needing memory. Any thread may call it, once. */
  void onResolved(int hosts, long now) {
    resolvedAt = now;
    steps = STEPS_OF_HOST * (hosts == 0 ? 1 : hosts);
  }

  public boolean hasPassed(long now) {
    return steps > 0 && (now - resolvedAt) / steps - MARGIN_NANOS > stepNanos;
  }
}
