// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

/**
 * What the snapshot of a {@link JsonStateMachine} does if a changeable object occurs twice in the
 * state. {@link io.quorate.json.JsonSharing} has the rules.
 */
public enum JsonSharing {
  /** The snapshot fails. */
  REFUSE,

  /** The snapshot warns of a shared value, and fails for other sharing. This is the default. */
  WARN,

  /** The snapshot is written. The application guarantees that it never changes a shared object. */
  ALLOW
}
