// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

/** Thrown to the reader of a frozen state that a restore or a stop has released. It is no fault. */
public final class StateReleasedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates the exception. */
  public StateReleasedException() {
    super("the state has been replaced, or the node is being closed");
  }
}
