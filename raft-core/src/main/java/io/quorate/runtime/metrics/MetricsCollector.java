// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.RaftMetrics;
import io.quorate.core.api.CoreStatus;
import io.quorate.model.RaftRole;
import io.quorate.runtime.hook.StateSize;
import java.time.Duration;

/** Reads the meters of one node, or of several nodes of one server, and adds them up. */
public final class MetricsCollector {
  private final long now;
  private final MeterTotals totals = new MeterTotals();
  private final long[] commands = new long[Buckets.COUNT];
  private long pendingBytes;
  private long unappliedEntries;
  private long logEntries;
  private long snapshotAge;
  private int leading;
  private int leaderless;
  private long followerLag;
  private long stateBytes;

  /** Creates a measurement without nodes at this time. */
  public MetricsCollector(long now) {
    this.now = now;
  }

  /** Adds the work of nodes that no longer run. */
  public void add(MeterTotals ended) {
    totals.add(ended);
  }

  /** Adds a running node. */
  public void add(NodeMeters meters, CoreStatus status, long pending, boolean isWitness) {
    totals.add(meters);
    meters.commands().results().addRecent(now, commands);
    pendingBytes += pending;
    if (!isWitness) {
      snapshotAge = Math.max(snapshotAge, now - meters.snapshots().takenAt());
      unappliedEntries += status.commitIndex() - status.lastApplied();
    }
    logEntries += status.last().index() - status.base().index();
    leading += status.role() == RaftRole.LEADER ? 1 : 0;
    leaderless += status.leader() == null && !status.removed() ? 1 : 0;
    for (CoreStatus.FollowerStatus follower : status.progress()) {
      followerLag = Math.max(followerLag, status.last().index() - follower.matchIndex());
    }
  }

  /** Returns the result, with the syncs of the nodes' server. */
  public RaftMetrics toMetrics(SyncMeter syncs) {
    long[] recentSyncs = new long[Buckets.COUNT];
    syncs.durations().addRecent(now, recentSyncs);
    return new RaftMetrics(
        latency(totals.commands, commands),
        totals.failed,
        totals.refused,
        totals.unknown,
        pendingBytes,
        totals.entries.total(),
        unappliedEntries,
        totals.stalls,
        latency(syncs.durations().work(), recentSyncs),
        logEntries,
        totals.snapshots.total(),
        Duration.ofNanos(Math.max(0, snapshotAge)),
        totals.elections.total(),
        leading,
        leaderless,
        followerLag,
        stateBytes);
  }

  /** Adds the size of a running node's state. */
  public void add(StateSize size) {
    stateBytes += size.heapBytes();
  }

  private static RaftMetrics.Latency latency(WorkMeter work, long[] recent) {
    return new RaftMetrics.Latency(
        work.total(), percentile(recent, 0.5), percentile(recent, 0.99), percentile(recent, 1));
  }

  private static Duration percentile(long[] recent, double part) {
    return Duration.ofNanos(Buckets.percentile(recent, part));
  }
}
