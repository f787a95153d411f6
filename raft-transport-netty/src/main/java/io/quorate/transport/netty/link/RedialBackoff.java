// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.threads.LoopTimer.Backoff;
import java.util.concurrent.TimeUnit;

/**
 * The pauses of a client whose handshakes are slow or refused, so that a fleet does not keep a
 * server overloaded. A failure that comes at once, as from a closed port or a proxy without its
 * server, has cost no server anything, and causes no pause. Confined to the event loop.
 */
final class RedialBackoff {
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private int failures;
  private long pauseUntil;
  private Unreachable reason = Unreachable.of("");

  void onFailure(Unreachable why, boolean wasRefused, long beganAt, long now) {
    // The first retry has no pause, because a load balancer may lead it to another server.
    if ((wasRefused || now - beganAt >= SLOW_NANOS) && ++failures > 1) {
      pauseUntil = now + TimeUnit.MILLISECONDS.toNanos(Backoff.LONG.millisAfter(failures - 1));
      reason = why;
    }
  }

  void reset() {
    failures = 0;
  }

  boolean isOver(long now) {
    return failures <= 1 || now - pauseUntil >= 0;
  }

  Unreachable reason() {
    return reason;
  }
}
