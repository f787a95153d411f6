// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.core.clock.WaitTimer;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long requests wait for the leader's answer, also after their callers have given up.
 * The requests have rising numbers, and an answer also ends the wait of all earlier ones. Only the
 * loop uses an object.
 */
public final class AnswerWait {
  private long sent = Long.MIN_VALUE;
  private long answered = Long.MIN_VALUE;

  /** Null while nobody measures, so that prompt requests cost only two numbers. */
  private @Nullable WaitTimer timer;

  // The newest request that a measurement has seen, and since when.
  private long seen;
  private long seenAt;

  public void onSent(long number) {
    sent = Math.max(sent, number);
  }

  public void onAnswered(long number) {
    answered = Math.max(answered, number);
  }

  /**
   * Returns the wait of the oldest request, counted from the first call that has seen it.
   *
   * @param scale time without a further request after which the open ones count as lost
   */
  public long measure(long now, long scale) {
    if (timer == null || seen != sent) {
      seen = sent;
      seenAt = now;
    } else if (now - seenAt >= scale) {
      answered = sent;
    }
    if (timer == null) {
      timer = new WaitTimer(scale);
    }
    return timer.update(answered, sent, now);
  }

  /** Notes that no answer will come for the requests so far, because their leader is gone. */
  public void onNewTerm() {
    answered = sent;
  }

  /** Forgets the waits so far. */
  public void reset() {
    timer = null;
  }
}
