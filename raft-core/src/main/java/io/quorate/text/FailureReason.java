// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

/**
 * The reason for a refusal, where Quorate's own code must tell it from others of the same type. Add
 * each new constant to the end of {@code ReasonField.CODES}, or clients read it as {@link #OTHER}.
 */
public enum FailureReason {
  /** No code depends on the reason. */
  OTHER,
  /**
   * The server lags behind the others or has a fault of its own, so a client must use another one.
   */
  LAGGING,
  /** The command exceeds {@code maxCommandBytes}. */
  TOO_LARGE,
  /** The server has room for small commands, but not for this one. */
  NO_ROOM_FOR_SIZE,
  /** The command has an idempotency key, and no leader has set the limits of the keys. */
  KEYS_OFF,
  /** The group has no room for a further idempotency key. */
  KEYS_FULL,
  /** The request needs the group of the structures. */
  NOT_STRUCTURES,

  /** The idempotency key was used with another command. */
  KEY_REUSED,

  /** The first command with the key was applied, and its result is lost. */
  REPEAT,

  /** The node serves no query or watch of this name. */
  UNKNOWN_QUERY,

  /** The codec of the server cannot decode the question of a query. */
  UNREADABLE,

  /** The servers that a client was given belong to another cluster now. */
  OTHER_CLUSTER
}
