// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.RaftConfig;
import io.quorate.RaftUsage;
import java.util.Map;

/**
 * The state machine of the structures, whose versions come with the library. So the application
 * does not know when to raise one.
 */
public interface BuiltInMachine {
  /** Tells the settings of the node, before it restores or applies anything. */
  void onStart(RaftConfig config);

  /**
   * Returns the version to which a leader raises the group by itself. The last release must support
   * it, or the raise would prevent a rollback.
   */
  int baseVersion();

  /** Returns {@link RaftUsage#heldLocks} of this group. Any thread may call it. */
  default long heldLocks() {
    return 0;
  }

  /** Returns {@link RaftUsage#limits} of this group. Any thread may call it. */
  default Map<String, RaftUsage.Limit> limits() {
    return Map.of();
  }
}
