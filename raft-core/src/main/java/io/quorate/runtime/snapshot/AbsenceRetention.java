// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.durable.LightSnapshots;
import java.util.List;

/**
 * Postpones a due snapshot of a database while a member is away, because that member would need the
 * whole database after the log compaction. Followers do so too, because one may lead by then. Runs
 * on the thread {@code apply}.
 */
public final class AbsenceRetention {
  /** Time after which an idle group looks again. */
  public static final long REVIEW_NANOS = 1_000_000_000L;

  /** Time that a follower allows a returned member to catch up. */
  private static final long CATCH_UP_NANOS = 10 * REVIEW_NANOS;

  private final CoreHandle coreHandle;
  private final SnapshotParts snapshots;
  private final LightSnapshots light;

  /** Members that were away at the last compaction. They need a snapshot in any case. */
  private List<NodeId> abandoned = List.of();

  private long awaitedUntil = Long.MIN_VALUE;

  public AbsenceRetention(CoreHandle coreHandle, SnapshotParts snapshots, LightSnapshots light) {
    this.coreHandle = coreHandle;
    this.snapshots = snapshots;
    this.light = light;
  }

  /**
   * Returns whether the snapshot waits. It is overdue by these bytes, or negative if it cannot.
   * Each call also sets this node's claim to the server's space for retained logs, so a call with a
   * negative number gives that space back.
   */
  public boolean postpones(long overdueBytes, long now) {
    boolean isWanted = overdueBytes >= 0 && isAwaited(coreHandle.status(), now);
    return snapshots.retainLog(isWanted ? overdueBytes + 1 : 0);
  }

  public void onCompaction() {
    abandoned = coreHandle.status().configuration().members().stream()
        .filter(light::isAbsent)
        .toList();
  }

  private boolean isAwaited(CoreStatus status, long now) {
    if (status.role() == RaftRole.LEADER) {
      return status.progress().stream().anyMatch(follower -> needsLog(follower, status));
    } else if (status.configuration().members().stream()
        .anyMatch(member -> light.isAbsent(member) && !abandoned.contains(member))) {
      awaitedUntil = now + CATCH_UP_NANOS;
    }
    return now < awaitedUntil;
  }

  private boolean needsLog(FollowerStatus follower, CoreStatus status) {
    long match = follower.matchIndex();
    // Of a follower that has not answered yet, a new leader only knows where it began to probe.
    long atMost = match > 0 ? match : follower.nextIndex() - 1;
    return status.configuration().isMember(follower.id())
        && atMost >= Math.max(1, status.base().index())
        && match < snapshots.compaction().lastReplaced(status.lastApplied());
  }
}
