// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/**
 * How leniently a state machine runs an entry. A strict check or an overflow of the stack may fail
 * a command that another server has applied, so such a failure can get a further attempt.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public enum Attempt {
  /** With the strict checks, on the usual stack. */
  FIRST,

  /** For an entry that may have been acknowledged: without strict checks, on a larger stack. */
  LENIENT,

  /** For an entry that counts as applied: without strict checks, on a still larger stack. */
  LAST
}
