// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Runs the actions of a client after a pause, until the client closes. Confined to the event loop.
 */
public final class LoopTimer {
  /** A pause that doubles with each attempt. */
  public enum Backoff {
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
    public int millisAfter(int attempts) {
      return millisAfter(attempts, maxMillis);
    }

    /** Returns a random pause that does not exceed this limit either. */
    public int millisAfter(int attempts, int limitMillis) {
      int longest =
          Math.min(Math.min(maxMillis, limitMillis), firstMillis << Math.min(attempts - 1, 10));
      return ThreadLocalRandom.current().nextInt(longest / 2, longest) + 1;
    }
  }

  private final EventLoop loop;
  private boolean isClosed;

  public LoopTimer(EventLoop loop) {
    this.loop = loop;
  }

  public void after(long millis, Runnable action) {
    afterNanos(TimeUnit.MILLISECONDS.toNanos(millis), action);
  }

  public void afterNanos(long nanos, Runnable action) {
    if (!isClosed) {
      Future<?> _ = loop.schedule(() -> runUnlessClosed(action), nanos, TimeUnit.NANOSECONDS);
    }
  }

  private void runUnlessClosed(Runnable action) {
    if (!isClosed) {
      action.run();
    }
  }

  public boolean isClosed() {
    return isClosed;
  }

  public void close() {
    isClosed = true;
  }
}
