// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;

/**
 * The disk that a follower uses, as its answers tell the leader (docs/design/membership.md).
 *
 * <p>A voter that returns with an empty disk has forgotten votes and entries that it had promised
 * to keep. If it still counted, a leader without these entries could be elected, and acknowledged
 * writes would be lost. So the follower receives the log again, but it counts in no quorum and
 * cannot lead until it has been removed and added again (F12). {@code WipedMemberRejoin} does that
 * for servers that were started with seeds. For other servers, an operator has to do it.
 *
 * <p>Every disk has a random id, which the server sends with each answer. The configuration
 * contains the id of each voter's disk.
 *
 * <p>An older copy of the disk has the same id and has forgotten just as much. The leader
 * recognises it when the follower refuses an entry that it had acknowledged (F14). From then on,
 * only this disk counts as lost, so the follower can return on an empty one.
 */
public final class FollowerDiskIdentity {
  /** The conclusion that a leader draws from the disk id in an answer. */
  public enum Answer {
    /** The follower still uses the same disk. */
    SAME,
    /** The follower uses another disk, and what it acknowledged before does not count. */
    REPLACED,
    /** The follower has just been found to have lost the disk on which it became a member. */
    LOST
  }

  /** Id of the disk in the newest answer, or 0 before the first. */
  private long id;

  private boolean lost;

  /** Id of the disk that was last found to be an older copy, or 0. */
  private long olderDisk;

  /** Round whose answer proves whether the disk is an older copy, or 0 if there is no doubt. */
  private long doubtRound;

  public long id() {
    return id;
  }

  /** Returns whether the follower has lost its disk, so that it counts in no quorum. */
  public boolean isLost() {
    return lost;
  }

  public Answer onAnswer(NodeId follower, long diskId, ClusterConfiguration configuration) {
    if (diskId == 0) {
      return Answer.SAME;
    }
    boolean replaced = id != 0 && id != diskId;
    // If the configuration does not contain the id yet, the first disk of the voter is the right
    // one.
    boolean lostFirstDisk = configuration.isVoter(follower)
        && !configuration.member(follower).isDiskKnown()
        && (lost || replaced);
    boolean lostNow =
        lostFirstDisk || diskId == olderDisk || !configuration.acceptsDisk(follower, diskId);
    Answer answer = lostNow && !lost ? Answer.LOST : replaced ? Answer.REPLACED : Answer.SAME;
    id = diskId;
    lost = lostNow;
    return answer;
  }

  public boolean isDoubted() {
    return doubtRound != 0;
  }

  /**
   * Notes that the follower has refused an entry that it had acknowledged. The refusal may be an
   * old message, so only an answer to this round or a later one counts.
   */
  public void doubt(long round) {
    doubtRound = round;
  }

  /** Returns whether a refusal in this round proves that the disk is an older copy. */
  public boolean isOlderDisk(long refusedInRound) {
    return isDoubted() && refusedInRound >= doubtRound;
  }

  public void onOlderDisk() {
    olderDisk = id;
    lost = true;
  }

  /** Ends the doubt, because the follower accepted an entry in this round. */
  public void onAccepted(long round) {
    if (round >= doubtRound) {
      doubtRound = 0;
    }
  }

  /** Ends the doubt, because replication to the follower starts again. */
  void onRestart() {
    doubtRound = 0;
  }
}
