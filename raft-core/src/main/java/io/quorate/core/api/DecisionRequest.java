// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/**
 * An operator's decision about an {@link FailedCommandOpen}. The core names this object when it
 * reports the outcome.
 */
public interface DecisionRequest {
  /** Returns the index of the command. */
  long index();

  /** Returns whether the command is to count as failed, and not as applied. */
  boolean asFailed();
}
