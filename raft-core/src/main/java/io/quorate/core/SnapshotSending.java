// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.Effect;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.core.progress.Progress;
import io.quorate.core.progress.Progress.Next;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a leader's question "does this follower need a snapshot?" (dissertation §5.1).
 *
 * <pre>
 *   reason                                                  method
 *   the log does not contain its next entry any more        sendInsteadOfEntries
 *   its state contains a command that counts as failed      repair
 *   it is a witness, and cannot take snapshots itself       sendToWitness
 *   entries that it cannot apply fill its disk              replaceLog
 *   it joins the group with an empty log                    needsFirst
 * </pre>
 *
 * <p>Only the first reason is in the paper. {@link #flush} checks the others, in this order.
 */
record SnapshotSending(NodeState state) {
  /** Sends the snapshots that do not replace missing entries, and asks for one that is lacking. */
  void flush(Progress follower) {
    if (follower.contact.report().needsSnapshot() && !follower.snapshot.isUnderWay()) {
      repair(follower);
    }
    sendToWitness(follower);
    if (follower.fullDisk.isStuck(state.now)) {
      replaceLog(follower);
    }
    if (follower.isHeartbeatDue() && lacksSnapshot(follower)) {
      requestCopy(state.snapshot.index());
    }
    if (needsFirst(follower) && follower.isHeartbeatDue()) {
      prepareFirst(follower);
    }
  }

  /** Returns what a follower needs next, with a first snapshot in place of the first entries. */
  Next orFirst(Progress follower, Next next) {
    return needsFirst(follower) && (next == Next.ENTRIES || next == Next.OLDER_ENTRIES)
        ? Next.SNAPSHOT
        : next;
  }

  /**
   * Returns whether a follower must begin with a snapshot although the log is complete. The
   * application may have deleted code that only old entries need. And a database may have had rows
   * before the first entry, which a replay would silently lack, so only a database is copied for
   * this purpose.
   *
   * <p>The members that formed the group get the log. So does a voter while no entry is known to be
   * committed, because the leader may need that voter before it has a state to copy.
   */
  private boolean needsFirst(Progress follower) {
    if (!state.options.joinsBySnapshot()
        || follower.nextIndex() > 1
        || state.log.base().index() > 0
        || follower.snapshot.isWaived()) {
      return false;
    }
    if (!state.options.copiesForNewMembers()
        && (snapshotToSend() == null || state.digestStatus.isDivergedAndNotChosen())) {
      return false;
    }
    ClusterConfiguration first = state.log.configurationAt(0);
    boolean isFounder =
        first.isMember(follower.id) && first.acceptsDisk(follower.id, follower.disk.id());
    return !isFounder && (state.commitIndex > 0 || !state.configuration().isVoter(follower.id));
  }

  /** Asks for a first snapshot. A change of the members must not time out during the copy. */
  private void prepareFirst(Progress follower) {
    if (follower.snapshot.isUnderWay() || !isReceivingSnapshots(follower)) {
      return;
    }
    if (snapshotToSend() == null && state.lastApplied > 0) {
      requestCopy(1);
    }
    if (state.now - follower.progressAt() >= state.options.electionTimeout()
        && follower.snapshot.excuseWait()) {
      follower.onSnapshotProgress(state.now);
    }
  }

  /** Sends the newest snapshot to a follower that needs entries from before the log. */
  void sendInsteadOfEntries(Progress follower) {
    SnapshotMetadata snapshot = snapshotToSend();
    if (snapshot == null || !isReceivingSnapshots(follower)) {
      follower.awaitAnswer();
      return;
    }
    follower.awaitSnapshot();
    if (!follower.snapshot.isUnderWay()) {
      send(follower, snapshot);
    }
  }

  /** Returns whether the follower can receive a snapshot, and this server may send its own. */
  private boolean isReceivingSnapshots(Progress follower) {
    return follower.contact.hasAnsweredWithin(state.options.electionTimeout(), state.now)
        && (!follower.fullDisk.isFull() || follower.fullDisk.isStuck(state.now))
        && !follower.isLeaving()
        && !state.digestStatus.isDivergedAndNotChosen();
  }

  /**
   * Repairs a follower whose state contains a command that counts as failed. The follower needs a
   * snapshot that is newer than its state. Its log is right, so it still receives entries.
   */
  private void repair(Progress follower) {
    SnapshotMetadata snapshot = snapshotToSend();
    if (snapshot == null
        || snapshot.lastIncluded().index() <= follower.contact.report().lastApplied()) {
      // Each later light snapshot would cost another copy for a follower that is down.
      if (follower.isHeartbeatDue()
          && (!state.snapshot.isLight() || isReceivingSnapshots(follower))) {
        requestCopy(follower.contact.report().lastApplied() + 1);
      }
    } else if (isReceivingSnapshots(follower)) {
      send(follower, snapshot);
    }
  }

  /**
   * Sends the newest snapshot to a witness that has an older one. The disk of the witness may be
   * full, because the snapshot lets it shorten its log.
   */
  private void sendToWitness(Progress follower) {
    if (follower.snapshot.isUnderWay()
        || state.digestStatus.isDivergedAndNotChosen()
        || !Witnesses.lacks(state, follower)
        || !follower.contact.hasAnsweredWithin(state.options.electionTimeout(), state.now)) {
      return;
    }
    SnapshotMetadata snapshot = snapshotToSend();
    if (snapshot != null) {
      sendToKeep(follower, snapshot);
    }
  }

  /** Empties the log on a full disk with a snapshot that reaches beyond its matching entries. */
  private void replaceLog(Progress follower) {
    if (follower.snapshot.isUnderWay() || !isReceivingSnapshots(follower)) {
      return;
    }
    long needed = Math.max(follower.matchIndex(), follower.contact.report().lastApplied()) + 1;
    SnapshotMetadata snapshot = snapshotToSend();
    if (snapshot != null && snapshot.lastIncluded().index() >= needed) {
      sendToKeep(follower, snapshot);
    } else if (follower.isHeartbeatDue() && state.lastApplied >= needed) {
      requestCopy(needed);
    }
  }

  /** Asks for a snapshot that can be sent instead of the newest one, and reaches this index. */
  private void requestCopy(long atLeast) {
    long next = state.snapshot.index() + (state.snapshot.isLight() ? 0 : 1);
    state.requestSnapshot(new SnapshotNeed.Copy(Math.max(atLeast, next)));
  }

  private void sendToKeep(Progress follower, SnapshotMetadata snapshot) {
    follower.snapshot.onSentToKeep(snapshot.lastIncluded().index());
    addSnapshot(follower, snapshot);
  }

  /**
   * Returns the newest snapshot, or null if there is none, if it is light, or if it contains a
   * command that counts as failed.
   */
  private @Nullable SnapshotMetadata snapshotToSend() {
    SnapshotMetadata snapshot = state.snapshot.copy();
    if (snapshot == null) {
      return null;
    }
    List<Long> failed =
        state.log.outcomes().failedAcross(snapshot.lastIncluded().index());
    return snapshot.leftOut().containsAll(failed) ? snapshot : null;
  }

  /** Returns whether the follower waits for a snapshot, but the newest one must not be sent. */
  private boolean lacksSnapshot(Progress follower) {
    return state.snapshot.metadata() != null
        && !follower.snapshot.isUnderWay()
        && state.log.termAt(follower.nextIndex() - 1) < 0
        && isReceivingSnapshots(follower)
        && snapshotToSend() == null;
  }

  private void send(Progress follower, SnapshotMetadata snapshot) {
    follower.snapshot.onSent(snapshot.lastIncluded().index());
    addSnapshot(follower, snapshot);
  }

  private void addSnapshot(Progress follower, SnapshotMetadata snapshot) {
    state.outbox.add(new Effect.SendSnapshot(new InstallSnapshot(
        state.logId,
        state.self,
        follower.id,
        state.currentTerm,
        follower.replicationId(),
        snapshot)));
  }
}
