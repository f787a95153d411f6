// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.log.NewestSnapshot;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.model.EntryId;
import io.quorate.model.SnapshotMetadata;
import java.util.List;

/** Snapshots, and the removal of the log entries that they replace (dissertation §5). */
final class SnapshotRules {
  private final NodeState state;
  private final Appending appending;
  private final Applying applying;
  private final BacklogLogRetention backlogs;

  /** Index up to which to remove entries as soon as no follower needs them, or 0. */
  private long postponed;

  SnapshotRules(NodeState state, Appending appending, Applying applying) {
    this.state = state;
    this.appending = appending;
    this.applying = applying;
    this.backlogs = new BacklogLogRetention(state);
  }

  /** Handles a complete snapshot from the leader of the current term. */
  void onInstallSnapshot(InstallSnapshot request) {
    appending.follow(request.from());
    SnapshotMetadata snapshot = request.snapshot();
    EntryId last = snapshot.lastIncluded();
    if (last.term() > request.term()) {
      throw new ProtocolViolation(
          "a snapshot of " + last + " from the leader of term " + request.term());
    }
    if (applying.isRepairedBy(last) && state.log.holds(last)) {
      // The log is right, but the state contains a command that counts as failed.
      state.commitTo(last.index());
      state.snapshot = new NewestSnapshot(snapshot, false);
      applying.restore(snapshot);
    } else if (state.log.holds(last)) {
      // The log already contains everything in the snapshot, and perhaps later entries that this
      // server has acknowledged. So no entry may be removed (S2).
      state.commitTo(last.index());
      // Only a newer one is sure to be on disk: the receiver skips the content of any other.
      if (isNewer(snapshot)) {
        state.outbox.add(new Effect.KeepSnapshot(snapshot));
      }
    } else if (last.index() > state.commitIndex) {
      install(snapshot);
    } else if (state.log.termAt(last.index()) >= 0) {
      throw new ProtocolViolation("a snapshot of " + last + ", but " + last.index() + "/"
          + state.log.termAt(last.index()) + " is committed");
    }
    // The leader needs an answer in any case, or it would send the snapshot again and again (S1).
    state.acknowledge(response(request, state.commitIndex), state.commitIndex);
  }

  private boolean isNewer(SnapshotMetadata snapshot) {
    return snapshot.lastIncluded().index() > state.snapshot.index();
  }

  private boolean isCopyOfLight(SnapshotMetadata snapshot) {
    return state.snapshot.isLightOnDisk() && snapshot.lastIncluded().equals(state.snapshot.last());
  }

  private void install(SnapshotMetadata snapshot) {
    SnapshotMetadata base = snapshot.leavingOut(List.of()).at(0);
    state.clocks.onEntry(snapshot.time(), state.now);
    state.log.install(base);
    state.persistence.install(base);
    state.snapshot = new NewestSnapshot(snapshot, false);
    state.commitTo(snapshot.lastIncluded().index());
    applying.restore(snapshot);
  }

  /** Refuses a snapshot of an earlier term, so that its sender learns that it leads no longer. */
  void onStale(InstallSnapshot request) {
    state.send(response(request, 0));
  }

  private InstallSnapshotResponse response(InstallSnapshot request, long matchIndex) {
    return new InstallSnapshotResponse(
        state.logId,
        state.self,
        request.from(),
        state.currentTerm,
        state.sessionOfAnswer(request.term(), request.session()),
        matchIndex,
        state.diskId);
  }

  /** Notes that a snapshot of this server's state machine is on disk, or one that it received. */
  void onCreated(SnapshotMetadata snapshot, boolean isLight) {
    if ((isNewer(snapshot) || (!isLight && isCopyOfLight(snapshot)))
        && state.log.holds(snapshot.lastIncluded())) {
      state.snapshot = new NewestSnapshot(snapshot, isLight);
      if (state.options.witness()) {
        applying.onKept(snapshot);
      }
    }
  }

  /** Notes a light snapshot whose state can be sent for the time being. */
  void onKept(SnapshotMetadata snapshot) {
    onCreated(snapshot, /* isLight= */ false);
    if (snapshot.equals(state.snapshot.metadata())) {
      state.snapshot = new NewestSnapshot(snapshot, /* isLight= */ false, /* isKept= */ true);
    }
  }

  /** Notes that a snapshot cannot be sent any more, so that the next follower needs a new one. */
  void onReleased(long index) {
    if (index == state.snapshot.index()) {
      state.snapshot = new NewestSnapshot(state.snapshot.metadata(), true);
    }
  }

  /** Removes entries up to this index, except those that this server or a follower still needs. */
  void onCompact(long upTo) {
    if (state.snapshot.metadata() == null) {
      return;
    }
    // A snapshot from the designated server can arrive after a newer one of this server.
    long index = Math.min(Math.max(upTo, postponed), state.snapshot.index());
    index = Math.min(index, state.lastApplied);
    if (state.role instanceof Leader leader) {
      backlogs.onCompaction(leader, index);
    }
    long allowed = Math.min(index, lastNotNeeded());
    postponed = allowed < index ? index : 0;
    compact(allowed);
  }

  /**
   * Removes the entries that were kept for followers, once nobody needs them. A group that gets no
   * further commands takes no further snapshot, and would keep them for ever.
   */
  void flush() {
    backlogs.update();
    if (postponed > 0 && lastNotNeeded() >= postponed) {
      onCompact(postponed);
    }
  }

  private long lastNotNeeded() {
    if (state.role instanceof Leader leader) {
      return backlogs.lastNotNeeded(leader);
    }
    // After a restart, only this entry distinguishes a removed server from one that catches up.
    return state.hasOwnRemoval() ? state.log.configurationIndex() - 1 : Long.MAX_VALUE;
  }

  private void compact(long index) {
    SnapshotMetadata base = state.log.snapshotAt(index);
    if (base != null && index > state.log.base().index()) {
      applying.failures().leftOut().compact(index);
      state.log.compact(base);
      state.persistence.compact(base);
      if (state.role instanceof Leader leader) {
        leader.followers.forEach(this::cancelIfOutdated);
      }
    }
  }

  /** Stops a snapshot after which the follower could not continue, because the entries are gone. */
  private void cancelIfOutdated(Progress follower) {
    if (follower.snapshot.isUnderWay()
        && Math.max(follower.matchIndex(), follower.snapshot.index())
            < state.log.base().index()) {
      follower.snapshot.cancel(state.outbox);
      follower.onSnapshotFailed(state.log.lastIndex());
    }
  }
}
