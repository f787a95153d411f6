// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.model.NodeId;

/** A simulated server, as its state machines see it. */
public interface StateMachineHost {
  NodeId id();

  /** Returns the release of the application that the server runs. */
  int release();

  /** Lets the time pass for a call of a state machine or of the log. */
  void onCall();
}
