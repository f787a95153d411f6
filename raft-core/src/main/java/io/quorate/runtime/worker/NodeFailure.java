// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

/**
 * A failure that stops the node. The handler of a worker throws it. The message tells what the
 * worker was doing.
 */
public final class NodeFailure extends Exception {
  private static final long serialVersionUID = 1;

  public NodeFailure(String what) {
    super(what);
  }

  public NodeFailure(String what, Throwable cause) {
    super(what + ": " + Failures.describe(cause), cause);
  }

  /** Returns why a node stops after this failure of a worker. */
  public static String reasonOf(Throwable failure) {
    return failure instanceof NodeFailure known
        ? String.valueOf(known.getMessage())
        : "unexpected failure: " + Failures.describe(failure);
  }
}
