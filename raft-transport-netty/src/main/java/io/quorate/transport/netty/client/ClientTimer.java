// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Runs the actions of a client after a pause, until the client closes. Confined to the event loop.
 */
final class ClientTimer {
  /** A pause that doubles with each attempt. */
  enum Backoff {
    SHORT(10, 320),
    /** For an overloaded cluster, and for the opening of a session. */
    LONG(200, 3200);

    private final int firstMillis;
    private final int maxMillis;

    Backoff(int firstMillis, int maxMillis) {
      this.firstMillis = firstMillis;
      this.maxMillis = maxMillis;
    }

    /** Returns a random pause, so that many clients do not return at the same time. */
    int millisAfter(int attempts) {
      int longest = Math.min(maxMillis, firstMillis << Math.min(attempts - 1, 10));
      return ThreadLocalRandom.current().nextInt(longest / 2, longest) + 1;
    }
  }

  private final EventLoop loop;
  private boolean isClosed;

  ClientTimer(EventLoop loop) {
    this.loop = loop;
  }

  void after(long millis, Runnable action) {
    afterNanos(TimeUnit.MILLISECONDS.toNanos(millis), action);
  }

  void afterNanos(long nanos, Runnable action) {
    if (!isClosed) {
      Future<?> unused = loop.schedule(action, nanos, TimeUnit.NANOSECONDS);
    }
  }

  boolean isClosed() {
    return isClosed;
  }

  void close() {
    isClosed = true;
  }
}
