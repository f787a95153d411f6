// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import java.util.List;

/**
 * Observes the inputs and effects of a server's core. Simulations use it to compare the servers,
 * and tests use it to record traces.
 *
 * <p>The loop of the server calls the methods. They must not call the core's {@code step} or
 * {@code flush}, and must not throw.
 */
public interface CoreObserver {
  /** An observer that does nothing. */
  CoreObserver NONE = new CoreObserver() {};

  /** Called after the core has taken an input. */
  default void stepped(long now, Input input, RaftCore core) {}

  /** Called after the core has returned these effects, before the first one is carried out. */
  default void flushed(long now, List<Effect> effects, RaftCore core) {}
}
