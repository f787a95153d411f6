// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.RaftConfig;
import io.quorate.RaftUsage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of the structures, whose versions come with the library. So the application
 * does not know when to raise one. A new group begins with the latest version, also after a
 * bootstrap, and the leader of an older group reports a finding.
 */
public interface BuiltInMachine {
  /** Tells the settings of the node, before it restores or applies anything. */
  void onStart(RaftConfig config, boolean isBootstrap);

  /**
   * Returns the end of the sentence "The structures use this version, so ...", or null if the
   * version lacks only additions.
   */
  @Nullable
  String limitsOf(int version);

  /** Returns {@link RaftUsage#heldLocks} of this group. Any thread may call it. */
  default long heldLocks() {
    return 0;
  }

  /** Returns {@link RaftUsage#limits} of this group. Any thread may call it. */
  default Map<String, RaftUsage.Limit> limits() {
    return Map.of();
  }
}
