// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

/** A command of a remote client was not passed on, because it could overtake its predecessor. */
public final class OutOfOrderException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean mayBeApplied;

  OutOfOrderException(boolean mayBeApplied) {
    super(null, null, false, false);
    this.mayBeApplied = mayBeApplied;
  }

  /** Returns whether this server has made an earlier attempt, which may be in the log. */
  public boolean mayBeApplied() {
    return mayBeApplied;
  }
}
