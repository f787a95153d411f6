// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/** A request for a leadership transfer. The core names this object when it reports the outcome. */
public interface TransferRequest {
  /** Returns the voter that should lead, or null for the best one. */
  @Nullable
  NodeId target();

  /**
   * Returns whether an operator has chosen the target, which may then lead although marked as
   * diverged.
   */
  default boolean isNamed() {
    return target() != null;
  }

  /** Returns whether the transfer can wait until the target can serve ({@code PlannedTransfer}). */
  default boolean isPlanned() {
    return false;
  }
}
