// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import java.util.HashMap;
import java.util.Map;

/**
 * A command is applied at most once. If its client got a result, the command was applied at the
 * index that the client was told. If its client got a refusal, the command is never applied
 * (dissertation §6.2, §6.3).
 */
public final class ExactlyOnce {
  private final Map<Long, Long> applied = new HashMap<>();
  private final Map<Long, String> refused = new HashMap<>();
  private final SenderOrder order = new SenderOrder();

  /** Returns the check of the order, which gets the indexes from this one. */
  public SenderOrder order() {
    return order;
  }

  /** Records that a state machine applied the command at this index. */
  public void applied(long command, long index) {
    Long first = applied.putIfAbsent(command, index);
    if (first != null && first != index) {
      throw new InvariantViolation(
          Property.SESSIONS,
          "command " + command + " is applied at index " + first + " and at " + index);
    }
    if (first == null && refused.containsKey(command)) {
      throw wasRefused(command);
    }
    order.applied(command, index);
  }

  /** Records that the client of the command was told that it is applied. */
  public void acknowledged(long command, long index) {
    if (!Long.valueOf(index).equals(applied.get(command))) {
      throw new InvariantViolation(
          Property.FUTURES,
          "command " + command + " was reported as applied at index " + index
              + ", but was applied at " + applied.get(command));
    }
    order.acknowledged(command, index);
  }

  /** Records that the client of the command was told that it will never be applied. */
  public void refused(long command, String why) {
    refused.put(command, why);
    if (applied.containsKey(command)) {
      throw wasRefused(command);
    }
  }

  /** Returns the index at which some server has applied the command, or 0. */
  long indexOf(long command) {
    return applied.getOrDefault(command, 0L);
  }

  private InvariantViolation wasRefused(long command) {
    return new InvariantViolation(
        Property.FUTURES,
        "command " + command + " is applied at " + applied.get(command)
            + ", but was refused before: " + refused.get(command));
  }
}
