// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import io.quorate.RaftNode;

/**
 * A transport of the test tools that learns what an application starts on it. So a fixture can
 * observe and end nodes that the application keeps to itself.
 */
public interface StartObserver {
  /** Receives the way to close a server for many groups. */
  void onServerStarted(Runnable close);

  /** Receives a node that has started, on such a server or alone. */
  void onNodeStarted(RaftNode<?, ?> node, NodeSettings<?, ?> settings);
}
