// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.transport.netty.handshake.SeedCallers;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The pauses between the attempts of a link. Confined to the event loop. */
final class ReconnectBackoff {
  private static final long FIRST_RETRY_MILLIS = 50;

  /** Longest pause between two attempts, so that a repaired network is soon used. */
  private static final long MAX_RETRY_MILLIS = 200;

  static {
    if (MAX_RETRY_MILLIS >= SeedCallers.MIN_LISTEN_TIME.toMillis()) {
      throw new AssertionError("an empty seed could miss all calls, and form a second cluster");
    }
  }

  /** Longest pause of a link that is connected elsewhere. Its server may have moved for good. */
  private static final long MAX_RETURN_MILLIS = 5_000;

  /** Time of the last loss after which the link connected again without a pause, or null. */
  private @Nullable Long lastInstantRetry;

  private int failures;

  /** Returns the number of pauses since the last reset. */
  int failures() {
    return failures;
  }

  void reset() {
    failures = 0;
  }

  /** Returns the next pause of a link that is not connected. */
  long beforeRetry() {
    return pauseMillis(failures++);
  }

  /** Returns the next pause of a link that waits at an announced address for a listed one. */
  long beforeReturn() {
    return Math.min(MAX_RETURN_MILLIS, MAX_RETRY_MILLIS << Math.min(failures++, 10));
  }

  /**
   * Returns whether a link may connect without a pause after a loss, to find out soon if the other
   * process has ended. If connections are lost again and again, most attempts must wait.
   */
  boolean takeInstantRetry() {
    long now = System.nanoTime();
    if (lastInstantRetry != null
        && now - lastInstantRetry < TimeUnit.MILLISECONDS.toNanos(MAX_RETRY_MILLIS)) {
      return false;
    }
    lastInstantRetry = now;
    return true;
  }

  /**
   * Returns the pause before the next attempt.
   *
   * @param failures number of attempts that failed in a row before the last one
   */
  static long pauseMillis(int failures) {
    long longest = Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.min(failures, 10));
    // Random, so that servers that lost the same server do not all connect at the same moment.
    return ThreadLocalRandom.current().nextLong(longest / 2, longest + 1);
  }
}
