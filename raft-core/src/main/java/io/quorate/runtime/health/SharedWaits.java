// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.model.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The signs of a shared slowness that any group of a server has seen. One group can take its server
 * from a load balancer, so three groups that judged alone could take three. Safe for use by any
 * thread.
 */
public final class SharedWaits {
  /** Number of servers above which all are forgotten. Those that wait soon say so again. */
  private static final int MAX_SERVERS = 1024;

  private final Map<NodeId, Long> waitingAt = new ConcurrentHashMap<>();
  private volatile long groupSlowAt = NEVER;

  void onWaiting(NodeId server, long now) {
    if (waitingAt.size() > MAX_SERVERS) {
      waitingAt.clear();
    }
    waitingAt.put(server, now);
  }

  /** Returns the last time at which another server has said that its work waits. */
  long waitingAt(NodeId server) {
    return waitingAt.getOrDefault(server, NEVER);
  }

  void onGroupSlow(long now) {
    groupSlowAt = now;
  }

  /** Returns the last time at which a group of this server was slow although it had a leader. */
  long groupSlowAt() {
    return groupSlowAt;
  }
}
