// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The time for which a command without a key waits behind commands with keys, while the idempotency
 * keys are off. Nodes and clients follow the same rule.
 */
public final class KeyWaitTimeout {
  /** Time in which a healthy cluster switches the keys on. */
  static final long NANOS = TimeUnit.SECONDS.toNanos(3);

  /**
   * One pass over the waiting commands, in their order. A command whose wait is over takes the
   * earlier ones without keys along, so that these keep their order. But it takes none of another
   * thread past a key of that thread, whose order must not depend on the timeouts of others.
   */
  public static final class Scan {
    private final Map<Thread, Long> lastWaitOverOf = new HashMap<>();
    private final Set<Thread> withKeys = new HashSet<>();
    private long lastWaitOver = -1;

    /** Notes a command whose wait is over. All of them come before the other calls. */
    public void onWaitOver(Thread thread, long position) {
      lastWaitOver = Math.max(lastWaitOver, position);
      lastWaitOverOf.merge(thread, position, Math::max);
    }

    /** Notes that the next command has a key, and stays. */
    public void onKey(Thread thread) {
      withKeys.add(thread);
    }

    /** Returns whether the next command, which has no key, must stay. */
    public boolean holds(Thread thread, long position) {
      return withKeys.contains(thread)
          ? position > lastWaitOverOf.getOrDefault(thread, -1L)
          : position > lastWaitOver && !withKeys.isEmpty();
    }
  }

  private boolean hasBegun;
  private long since;

  /** Notes that the keys are off although the group works. Only the first call counts. */
  public void begin(long now) {
    since = hasBegun ? since : now;
    hasBegun = true;
  }

  void reset() {
    hasBegun = false;
  }

  boolean hasBegun() {
    return hasBegun;
  }

  /** Returns whether no command without a key waits any more. */
  public boolean isOver(long now) {
    return hasLasted(NANOS, now);
  }

  /** Returns whether the keys have been off for this long. */
  public boolean hasLasted(long nanos, long now) {
    return hasBegun && now - since >= nanos;
  }
}
