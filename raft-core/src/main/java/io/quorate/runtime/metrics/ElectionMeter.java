// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeEvent.ApplyStalled;
import io.quorate.runtime.context.NodeEvent.RoleChanged;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.worker.Workers;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures how often a node finds a new leader, and how long it knows none. Counts the stalls of
 * its state machine too. Only the loop of the group calls {@link #on} with these events.
 */
public final class ElectionMeter implements NodeObserver {
  private static final long NONE = -1;

  private final String node;
  private final Workers workers;
  private final WorkMeter elections = new WorkMeter();
  private final AtomicLong stalls = new AtomicLong();
  private FlightEvents.@Nullable Election event;

  /** Time since which the node has known no leader, or {@link #NONE} if it knows one. */
  private long lostAt;

  /** Term of the last known leader. */
  private long term;

  ElectionMeter(String node, Workers workers) {
    this.node = node;
    this.workers = workers;
    lose();
  }

  @Override
  public void on(NodeEvent event) {
    if (event instanceof RoleChanged changed) {
      onRole(changed);
    } else if (event instanceof ApplyStalled stalled) {
      stalls.incrementAndGet();
      if (FlightEvents.areWanted()) {
        FlightEvents.Stall stall = new FlightEvents.Stall();
        stall.node = node;
        stall.index = stalled.index();
        stall.commit();
      }
    }
  }

  private void onRole(RoleChanged changed) {
    boolean isLost = lostAt != NONE;
    if (changed.leader() == null) {
      if (!isLost) {
        lose();
      }
    } else if (isLost || changed.term() != term) {
      // If the node has learned of both terms at once, it was never without a leader.
      elections.add(1, isLost ? workers.nanoTime() - lostAt : 0);
      if (FlightEvents.areWanted()) {
        FlightEvents.Election ended = event == null ? new FlightEvents.Election() : event;
        ended.node = node;
        ended.leader = changed.leader().value();
        ended.term = changed.term();
        ended.commit();
        event = null;
      }
      term = changed.term();
      lostAt = NONE;
    }
  }

  private void lose() {
    lostAt = workers.nanoTime();
    if (FlightEvents.areWanted()) {
      event = new FlightEvents.Election();
      event.begin();
    }
  }

  /** Returns how often the node has found a leader, and the time for which it knew none. */
  WorkMeter elections() {
    return elections;
  }

  long stalls() {
    return stalls.get();
  }
}
