// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeEvent.RoleChanged;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.worker.Workers;
import java.util.concurrent.TimeUnit;

/**
 * Knows for how long a node has known no leader, and whether it may have missed entries since then.
 * Safe for use by any thread.
 */
public final class LeaderMonitor implements NodeObserver {
  /** Time without a leader after which a node counts as out of date. An election is shorter. */
  private static final long OUTDATED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long KNOWN = Long.MAX_VALUE;

  private final Workers workers;
  private volatile long missingSince;
  private volatile boolean mayLackEntries = true;
  private volatile long term;

  /** A new term has ended the last leader, before this node missed that leader. */
  private volatile boolean isReplaced;

  /** Time at which the node has started, or has got the first configuration of a new group. */
  private volatile long configuredAt;

  /** Creates the monitor of a node that starts now. */
  public LeaderMonitor(Workers workers) {
    this.workers = workers;
    this.missingSince = workers.nanoTime();
    this.configuredAt = missingSince;
  }

  @Override
  public void on(NodeEvent event) {
    if (event instanceof RoleChanged changed) {
      if (changed.leader() != null) {
        mayLackEntries |= missingFor() > OUTDATED_NANOS;
        missingSince = KNOWN;
      } else if (missingSince == KNOWN) {
        isReplaced = changed.term() > term;
        missingSince = workers.nanoTime();
      }
      term = changed.term();
    } else if (event instanceof NodeEvent.ConfigurationChanged && term == 0) {
      configuredAt = workers.nanoTime();
    }
  }

  /** Returns whether the node knows a leader. */
  boolean isKnown() {
    return missingSince == KNOWN;
  }

  /**
   * Returns whether a node whose status names no leader has lost a working one to a new term within
   * this time, as in a transfer.
   *
   * @param presentTerm term of that status, which may be ahead of the events
   */
  boolean isChangingWithin(long nanos, long presentTerm) {
    return (presentTerm > term && isKnown()) || (isReplaced && missingFor() < nanos);
  }

  long term() {
    return term;
  }

  /** Returns the time in nanoseconds for which the node has known no leader, or 0 if it does. */
  long missingFor() {
    long since = missingSince;
    return since == KNOWN ? 0 : Math.max(0, workers.nanoTime() - since);
  }

  /** Returns the part of {@link #missingFor} in which the group could have elected a leader. */
  long missingSinceConfiguration() {
    return Math.min(missingFor(), Math.max(0, workers.nanoTime() - configuredAt));
  }

  /** Returns whether the node must still catch up, after its start or a long time alone. */
  boolean mayLackEntries() {
    return mayLackEntries;
  }

  /** Notes that the node misses entries although it knows a leader. */
  void onFallingBehind() {
    mayLackEntries = true;
  }

  /** Notes that the node has applied everything that was committed a moment ago. */
  void onCaughtUp() {
    mayLackEntries = false;
  }
}
