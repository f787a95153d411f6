// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import io.quorate.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** The faults of a plan that let a deposed leader learn late that its leadership has ended. */
public final class StaleLeaderDelays {
  private final VirtualTime time;
  private final Map<NodeId, Long> pausedUntil = new TreeMap<>();
  private long throttledUntil;
  private long linkLatency;
  private long weatherLatency;

  public StaleLeaderDelays(VirtualTime time) {
    this.time = time;
  }

  /** Records that the process of a server stands still until this time. */
  public void paused(NodeId server, long until) {
    pausedUntil.merge(server, until, Math::max);
  }

  /** Records that messages may wait behind others on a link. */
  public void throttled() {
    throttledUntil = Long.MAX_VALUE;
  }

  /** Records that the messages on some link take this much longer. */
  public void slowLink(long nanos) {
    linkLatency = Math.max(linkLatency, nanos);
  }

  /** Records that any message may take this long. */
  public void weather(long nanos) {
    weatherLatency = Math.max(weatherLatency, nanos);
  }

  /** Records that no link is throttled any more. */
  public void mended() {
    throttledUntil = Math.min(throttledUntil, time.now());
  }

  /** Returns the time until which a server stands still, or its messages wait on a slow link. */
  public long heldUpUntil(NodeId server) {
    return Math.max(throttledUntil, pausedUntil.getOrDefault(server, 0L));
  }

  /** Returns the longest time for which an answer to an old leader can have been delayed. */
  public long latency() {
    return linkLatency + weatherLatency;
  }
}
