// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.core.api.StopReason;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.text.Failures;

/**
 * A failure that stops the node. The handler of a worker throws it. The message tells what the
 * worker was doing.
 */
public final class NodeFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final Remedy remedy;

  public NodeFailure(String what, Remedy remedy) {
    super(what);
    this.remedy = remedy;
  }

  public NodeFailure(String what, Throwable cause) {
    this(what, cause instanceof NodeFailure known ? known.remedy : Remedy.RESTART, cause);
  }

  public NodeFailure(String what, Remedy remedy, Throwable cause) {
    super(what + ": " + Failures.describe(cause), cause);
    this.remedy = remedy;
  }

  /** Returns why a node stops after this failure of a worker. */
  public static StopReason reasonOf(Throwable failure) {
    return failure instanceof NodeFailure known
        ? new StopReason(String.valueOf(known.getMessage()), known.remedy)
        : new StopReason("unexpected failure: " + Failures.describe(failure));
  }
}
