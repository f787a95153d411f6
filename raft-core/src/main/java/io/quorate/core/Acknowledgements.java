// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.progress.FollowerDiskIdentity;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/** The conclusions that a leader draws from the answers of its followers. */
record Acknowledgements(NodeState state, DigestCheck digests) {
  /** Handles a response of the current term. */
  void onAppendEntriesResponse(AppendEntriesResponse response) {
    Progress follower = follower(response.from(), response.session());
    if (follower == null
        || !(state.role instanceof Leader leader)
        || !isOnSameDisk(follower, response.diskId())) {
      return;
    }
    long promise = leader.reads.promisedUntil(
        response.round(), response.report().promiseNanos(), state.options.leaseShare());
    follower.contact.onAnswer(response.round(), response.report(), promise, state.now);
    follower.fullDisk.onReport(response.report(), state.now);
    follower.failedCommand.onReport(
        response.report(), response.result() instanceof Accepted match ? match.matchIndex() : 0);
    digests.onAnswer(leader, follower);
    leader.hastenHeartbeat(state);
    if (response.result() instanceof Refused refused) {
      if (follower.isRefusalOfMatch(refused)) {
        checkForOlderDisk(leader, follower, response.round());
        return;
      }
      if (refused.previous().term() == state.currentTerm) {
        // No entry of the follower has a later term, so the hint skips none.
        follower.fullDisk.onLastIndex(refused.hint().index(), state.now);
      }
      follower.onRefused(refused, state.log);
      // Only a refusal proves that entries are missing. On a slow link, a follower accepts old
      // heartbeats for a long time while its entries are on their way.
      follower.probeIfStuck(2 * state.options.electionTimeout(), state.now);
    } else if (response.result() instanceof Accepted accepted) {
      follower.disk.onAccepted(response.round());
      // A refusal may repeat a round of an earlier term, so only here does the round tell an age.
      state.clocks.onRoundAnswered(follower.id, response.round(), state.now);
      onMatch(follower, accepted.matchIndex());
    }
  }

  /** Handles a response of the current term. */
  void onInstallSnapshotResponse(InstallSnapshotResponse response) {
    Progress follower = follower(response.from(), response.session());
    if (follower != null && isOnSameDisk(follower, response.diskId())) {
      follower.contact.onAnswer(state.now);
      // The follower's last report is from before it had the snapshot.
      follower.contact.forgetReport();
      follower.fullDisk.onSnapshot(follower.snapshot.index(), state.now);
      onMatch(follower, response.matchIndex());
    }
  }

  /**
   * Returns the follower that an answer belongs to, or null. An answer to an earlier session says
   * nothing about the current one (R8).
   */
  private @Nullable Progress follower(NodeId from, long session) {
    Progress follower = state.role instanceof Leader leader ? leader.follower(from) : null;
    return follower == null || follower.replicationId() != session ? null : follower;
  }

  private void onMatch(Progress follower, long matchIndex) {
    if (matchIndex <= state.log.lastIndex()) {
      follower.fullDisk.onMatch(matchIndex, state.now);
      follower.onAccepted(matchIndex, state.log.base().index(), state.now);
      follower.cancelNeedlessSnapshot(state.outbox);
    }
  }

  /**
   * Returns whether the follower still uses the disk of its earlier answers. If not, starts again.
   */
  private boolean isOnSameDisk(Progress follower, long diskId) {
    FollowerDiskIdentity.Answer answer =
        follower.disk.onAnswer(follower.id, diskId, state.configuration());
    if (answer == FollowerDiskIdentity.Answer.LOST) {
      state.outbox.add(new Effect.DiskLost(follower.id));
    }
    if (answer != FollowerDiskIdentity.Answer.SAME) {
      restart(follower);
    }
    return answer == FollowerDiskIdentity.Answer.SAME;
  }

  /**
   * Handles the refusal of the last entry that the follower had acknowledged: its disk may be an
   * older copy (F14). The refusal may also be an old message. So the leader asks once more, in a
   * new round, and only the answer to that round counts.
   */
  private void checkForOlderDisk(Leader leader, Progress follower, long answeredRound) {
    if (!follower.disk.isDoubted()) {
      leader.reads.beginRound(state.now);
      follower.disk.doubt(leader.reads.round());
      follower.repeatProbe();
    } else if (follower.disk.isOlderDisk(answeredRound)) {
      follower.disk.onOlderDisk();
      state.outbox.add(new Effect.DiskLost(follower.id));
      restart(follower);
    }
  }

  private void restart(Progress follower) {
    follower.snapshot.cancel(state.outbox);
    follower.restart(state.newReplicationId(), state.log.lastIndex() + 1);
  }

  void onSnapshotFailed(NodeId to, long session) {
    Progress follower = follower(to, session);
    if (follower != null) {
      follower.onSnapshotFailed(state.log.lastIndex());
      follower.fullDisk.onSnapshotFailed(state.now);
    }
  }

  void onSnapshotWaived(NodeId id) {
    Progress follower = state.role instanceof Leader leader ? leader.follower(id) : null;
    if (follower != null) {
      follower.snapshot.waive();
    }
  }

  void onSnapshotProgress(Input.SnapshotProgress progress) {
    Progress follower = follower(progress.to(), progress.session());
    if (follower != null) {
      follower.onSnapshotProgress(state.now);
      follower.snapshot.onProgress(progress.receivedBytes(), progress.bytes());
    }
  }
}
