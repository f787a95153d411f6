// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.core.api.Input;
import java.util.function.Consumer;

/**
 * A part of a node that acts by time. The loop calls it in each batch, and wakes up for its
 * deadline.
 */
@FunctionalInterface
public interface LoopPart {
  /**
   * Gives the core the inputs that are due. Called before the core returns the effects of the
   * batch.
   */
  default void beforeFlush(long now, Consumer<Input> core) {}

  /** Does what is due after the effects. Returns the time of the next call, or Long.MAX_VALUE. */
  long tick(long now);
}
