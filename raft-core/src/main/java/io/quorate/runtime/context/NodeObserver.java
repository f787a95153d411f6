// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.List;

/**
 * Observes the events of a node, for example to log them or to call users' listeners. The workers
 * of the node call it, so it must return immediately. {@code NodeMeters} measure the work between
 * the events.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
@FunctionalInterface
public interface NodeObserver {
  SafeLogger LOG = SafeLogger.limited(NodeObserver.class);

  void on(NodeEvent event);

  /**
   * Returns an observer that passes each event to all of these observers, even if one of them
   * throws.
   */
  static NodeObserver all(List<NodeObserver> observers) {
    return event -> {
      for (NodeObserver observer : observers) {
        try {
          observer.on(event);
        } catch (Throwable e) {
          Failures.log(LOG, "an observer failed at " + event, e);
        }
      }
    };
  }
}
