// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.StatePosition;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.durable.AppliedPositions;
import io.quorate.runtime.durable.StateBatch;
import io.quorate.spi.LogOutline;
import io.quorate.text.Failures;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The position of a {@link DurableStateMachine} at the start of its node. */
final class StoredPosition {
  private static final String ADVICE = ". Check the paths of the state and of the data directory,"
      + " and that their volumes are mounted. After the restore of a backup, or if the group was"
      + " deleted and created again, move only the state away. If the other servers have a quorum,"
      + " move both away, or on a RaftServer the state and then delete only this group: the leader"
      + " then sends the state. Otherwise keep both, because they may be the last copy";

  private final DurableStateMachine<?, ?> stateMachine;
  private final GroupId group;
  private final StatePosition position;

  StoredPosition(DurableStateMachine<?, ?> stateMachine, GroupId group) throws IOException {
    this.stateMachine = stateMachine;
    this.group = group;
    try {
      this.position = requireNonNull(
          stateMachine.position(), "position() has returned null instead of StatePosition.NONE");
    } catch (Exception e) {
      throw new IOException("the position of the state cannot be read: " + Failures.describe(e), e);
    }
  }

  long index() {
    return position.index();
  }

  boolean hasCluster() {
    return !position.cluster().isEmpty();
  }

  /**
   * Returns whether the state comes from the backup with which this cluster has begun. It has the
   * identity of the old cluster until its first batch, which a crash may have prevented.
   */
  boolean isOfBackup(RecoveredLog log, @Nullable SnapshotMetadata newest) {
    if (newest != null
        && newest.lastIncluded().equals(StateImport.ENTRY)
        && (log.hardState().appliedIndex() == 0 || position.equals(StatePosition.ofIndex(1)))) {
      // An imported database can bring any position along, such as an index of another library.
      return position.cluster().isEmpty() || isOfOtherCluster(log);
    }
    return newest != null
        && isOfOtherCluster(log)
        && newest.configurationIndex() == newest.lastIncluded().index()
        && BackupRestore.isMoved(
            new EntryId(position.index(), position.term()), newest.lastIncluded());
  }

  /** Refuses a state that has not come from this log. */
  void requireFit(RecoveredLog log) {
    if (position.index() > log.lastIndex() && log.lastIndex() == 0) {
      throw refusal("but the log is empty");
    } else if (isOfOtherCluster(log)) {
      throw refusal("but the log belongs to another cluster or group, "
          + AppliedPositions.identity(group, log.configuration().cluster()));
    } else if (position.index() > log.lastIndex()) {
      throw refusal("but the log ends at index " + log.lastIndex());
    } else if (position.term() != 0
        && position.index() >= log.base().lastIncluded().index()
        && LogOutline.termAt(log, position.index()) != position.term()) {
      throw refusal("but the log has another entry there");
    }
  }

  private boolean isOfOtherCluster(RecoveredLog log) {
    return !position.cluster().isEmpty()
        && !position
            .cluster()
            .equals(AppliedPositions.identity(group, log.configuration().cluster()))
        && !position
            .cluster()
            .equals(AppliedPositions.identity(group, log.hardState().cluster()));
  }

  /** Returns the refusal of a state that lacks entries which the log does not have any more. */
  static IllegalStateException behind(GroupId group, long index, RecoveredLog log) {
    String state = index <= 0 ? "is empty" : "ends at index " + index;
    return new IllegalStateException("the state of " + group + " " + state
        + ", but the log begins after " + log.base().lastIncluded()
        + ", and only a database had the state up to there" + ADVICE);
  }

  /** Returns the refusal of a state that a restored backup would replace. */
  static IllegalStateException besideBackup(GroupId group, long index) {
    return new IllegalStateException("the state of " + group + " ends at index " + index
        + ", but the log begins with a backup of another index" + ADVICE);
  }

  private IllegalStateException refusal(String contradiction) {
    return new IllegalStateException(
        "the state of " + group + " ends with " + position + ", " + contradiction + ADVICE);
  }

  /** Stores the position of a later snapshot with the same state. */
  void advanceTo(SnapshotMetadata snapshot) throws IOException {
    StateBatch.storePosition(stateMachine, AppliedPositions.of(group, snapshot));
  }
}
