// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

/**
 * The room in a table of idempotency keys that is nearly full. Keys leave the table only with an
 * entry, so these times also tell the room of an idle group. Both are times of entries.
 *
 * @param nearlyFullUntil time until which {@link #NEARLY_FULL_PERCENT} of the keys are in use
 * @param fullUntil time until which the table refuses new keys, or 0 if it has room
 */
public record KeyTableCapacity(KeyLimits limits, long nearlyFullUntil, long fullUntil) {
  /** Share of the keys from which the table counts as nearly full. */
  public static final int NEARLY_FULL_PERCENT = 80;
}
