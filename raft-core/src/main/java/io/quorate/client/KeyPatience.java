// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import java.util.concurrent.TimeUnit;

/**
 * The time for which a command without a key waits for an earlier one of its thread, while the
 * idempotency keys are off. Nodes and clients follow the same rule.
 */
public final class KeyPatience {
  /** Time in which a healthy cluster switches the keys on. */
  static final long NANOS = TimeUnit.SECONDS.toNanos(3);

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

  /** Returns whether no command without a key waits any more. */
  public boolean isOver(long now) {
    return hasBegun && now - since >= NANOS;
  }

  /** Returns whether a command with this deadline has waited long enough. */
  public boolean isOverFor(long deadline, long now) {
    return hasBegun && now - since >= Math.min(NANOS, deadline - now);
  }
}
