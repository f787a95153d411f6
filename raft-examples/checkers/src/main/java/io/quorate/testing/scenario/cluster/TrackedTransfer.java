// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.TransferRequest;
import io.quorate.model.NodeId;

/** A leadership transfer and its outcome. */
public final class TrackedTransfer implements TransferRequest {
  /** Outcome of a transfer. */
  public enum Outcome {
    /** The transfer is going on. */
    PENDING,
    /** The target leads. */
    DONE,
    /** The target does not lead, as far as the node knows. */
    FAILED
  }

  private final NodeId target;
  private Outcome outcome = Outcome.PENDING;

  public TrackedTransfer(NodeId target) {
    this.target = target;
  }

  @Override
  public NodeId target() {
    return target;
  }

  public Outcome outcome() {
    return outcome;
  }

  void end(Outcome told) {
    outcome = told;
  }
}
