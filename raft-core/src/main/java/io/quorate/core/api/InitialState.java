// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of a server at its start.
 *
 * @param log contents of the log storage
 * @param snapshot newest snapshot, or null. It is at least as new as the beginning of the log.
 * @param lastApplied last index that the state of the state machine contains. Only later entries
 *     are applied.
 * @param durableState whether the state machine keeps its state on disk by itself. Its entries must
 *     then be on this server's disk before they are applied, or the state could be ahead of the log
 *     after a crash.
 * @param newCluster number for the cluster if this server becomes its first leader, or
 *     {@link ClusterNumber#UNKNOWN} for a cluster without number
 * @param seeds servers with which this one forms a cluster if its log is empty, and their
 *     addresses; empty if the server was not started with seeds. The version is the latest one that
 *     this server supports.
 * @param listenTime time in nanoseconds for which a seed without data listens for members of an
 *     existing cluster before it helps to form a new one
 * @param isSnapshotLight whether the snapshot lacks a copy of the state
 */
public record InitialState(
    RecoveredLog log,
    @Nullable SnapshotMetadata snapshot,
    long lastApplied,
    boolean durableState,
    ClusterNumber newCluster,
    ClusterConfiguration seeds,
    long listenTime,
    boolean isSnapshotLight) {
  public InitialState {
    long base = log.base().lastIncluded().index();
    if (base > 0 && (snapshot == null || snapshot.lastIncluded().index() < base)) {
      throw new IllegalArgumentException(
          "the log begins after "
              + log.base().lastIncluded()
              + ", but the newest snapshot is "
              + (snapshot == null ? "missing" : "of " + snapshot.lastIncluded())
              + ": it has been lost. Remove this server from the cluster and add it again with an empty disk");
    }
    if (lastApplied < base || lastApplied > log.lastIndex()) {
      throw new IllegalArgumentException("the state machine has applied everything up to index "
          + lastApplied
          + ", but the log contains the entries "
          + (base + 1)
          + ".."
          + log.lastIndex()
          + ": one of them was lost or comes from an older copy of the disk. If it is the log,"
          + " and the other servers work, delete the state too: the leader then sends it");
    }
  }

  /** Creates the starting point of a server that no member of an existing cluster can call. */
  public InitialState(
      RecoveredLog log,
      @Nullable SnapshotMetadata snapshot,
      long lastApplied,
      boolean durableState,
      ClusterNumber newCluster,
      ClusterConfiguration seeds) {
    this(log, snapshot, lastApplied, durableState, newCluster, seeds, 0, false);
  }

  /** Creates the starting point of a server without seeds. */
  public InitialState(
      RecoveredLog log,
      @Nullable SnapshotMetadata snapshot,
      long lastApplied,
      boolean durableState,
      ClusterNumber newCluster) {
    this(log, snapshot, lastApplied, durableState, newCluster, ClusterConfiguration.EMPTY);
  }

  /** Creates the starting point of a server with a state in memory, in a cluster without number. */
  public InitialState(RecoveredLog log, @Nullable SnapshotMetadata snapshot, long lastApplied) {
    this(log, snapshot, lastApplied, false, ClusterNumber.UNKNOWN);
  }

  /** Returns the starting point for a log whose beginning is the newest snapshot. */
  public static InitialState of(RecoveredLog log) {
    long base = log.base().lastIncluded().index();
    return new InitialState(log, base == 0 ? null : log.base(), base);
  }
}
