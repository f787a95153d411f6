// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.core.api.Input;

/** A task for the loop of a node. Each kind is declared by the class that posts it. */
public interface LoopTask {
  /** An input for the core. */
  record Step(Input input) implements LoopTask {}

  /** A task that only causes a batch, because a part of the node has a new deadline. */
  record Wake() implements LoopTask {}
}
