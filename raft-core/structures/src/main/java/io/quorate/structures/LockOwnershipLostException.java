// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

/**
 * A lock or a leadership has ended although its holder has not released it, or a write had the
 * fencing token of such a holder. Somebody else may hold the lock now. A refused write has no
 * effect.
 */
public final class LockOwnershipLostException extends IllegalMonitorStateException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with this reason. */
  public LockOwnershipLostException(String reason) {
    super(reason);
  }
}
