// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

/** The commands that clients send with the same idempotency key. */
public enum KeyedVariant {
  USUAL,
  /** A command with other bytes. */
  OTHER,
  /** A command that no server can apply, and that must leave the key free. */
  FAILING
}
