// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.text.Failures;

/**
 * A failure that stops the node. The handler of a worker throws it. The message tells what the
 * worker was doing.
 */
public final class NodeFailure extends Exception {
  /** The part of a stop reason that suspects the command, and not the server. */
  public static final String MAYBE_POISON =
      "if this happens after each start, the command is the cause: see Recovery.skip";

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
