// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The stalls of a link at its listed addresses. A tunnel with a wrong MTU completes each handshake,
 * so only a further stall shows that it still fails. That costs seconds, and so the pauses before a
 * return are long. A single stall may be a pause of the server. Confined to the event loop.
 *
 * <p>If two connections to the configured address stall soon after each other, the announced one
 * gets the first turn. The link returns after 8 times {@code deadAfter}, which doubles up to 256
 * times.
 */
final class LinkStalls {
  private static final int MAX_DOUBLINGS = 5;

  private final long firstPauseNanos;
  private int inARow;
  private long lastAt;
  private boolean isDetourDue;

  LinkStalls(Duration deadAfter) {
    firstPauseNanos =
        8 * Math.min(TimeUnit.NANOSECONDS.convert(deadAfter), TimeUnit.MINUTES.toNanos(1));
  }

  void onStall(long now) {
    inARow = now - lastAt < 3 * pauseNanos() ? inARow + 1 : 1;
    lastAt = now;
    isDetourDue = true;
  }

  private long pauseNanos() {
    return firstPauseNanos << Math.max(0, Math.min(inARow - 2, MAX_DOUBLINGS));
  }

  /** Returns whether a link that is connected elsewhere stays there. */
  boolean avoidsListed(long now) {
    return inARow > 1 && now - lastAt < pauseNanos();
  }

  /** Returns whether the announced address has the first turn. It gets one for each stall. */
  boolean takeDetour(long now) {
    boolean isDue = isDetourDue && avoidsListed(now);
    isDetourDue = false;
    return isDue;
  }

  void reset() {
    inARow = 0;
  }
}
