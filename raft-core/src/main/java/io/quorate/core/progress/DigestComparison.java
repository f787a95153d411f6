// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.Ruling;
import io.quorate.model.StateDifference;
import io.quorate.model.StateDigest;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The leader's knowledge about the state of one follower, compared with its own. */
public final class DigestComparison {
  /** Number of digests that a leader keeps of a server, because others may be behind it. */
  public static final int KEPT = 64;

  /** Last digest that has arrived from the follower. */
  private StateDigest newest = StateDigest.NONE;

  /** Last conclusion about the follower's state. */
  private Ruling ruling = Ruling.NONE;

  /** An operator has chosen the follower as leader although it is marked as diverged. */
  private boolean isChosen;

  /** Time from which on the next verdict may be sent without a report. */
  private long remindAt = Long.MIN_VALUE;

  /** Last digest that was compared with the leader's. */
  private StateDigest compared = StateDigest.NONE;

  /** Index of the last entry after which the two states were equal, or 0. */
  private long equalAt;

  /** Entries since which the two states differ, or null. */
  private @Nullable StateDifference difference;

  /** The newest digests since the difference began, to compare them with other followers. */
  private final TreeMap<Long, StateDigest> differing = new TreeMap<>();

  /** Index of the newest digest in the follower's last report. */
  private long reportedIndex;

  private boolean hasRestarted;

  public void onDigest(StateDigest digest) {
    newest = digest;
  }

  /** Returns the newest digest if it was not compared yet, or null. */
  public @Nullable StateDigest newDigest() {
    return newest.equals(compared) ? null : newest;
  }

  /** Notes whether the newest digest is equal to the leader's. */
  public void onCompared(boolean isEqual) {
    compared = newest;
    long index = compared.index();
    if (isEqual) {
      equalAt = index;
      difference = null;
      differing.clear();
      return;
    }
    // A server that starts again computes its state anew.
    if (difference == null) {
      difference = new StateDifference(equalAt < index ? equalAt + 1 : 1, index);
    }
    differing.tailMap(index).clear();
    differing.put(index, compared);
    if (differing.size() > KEPT) {
      differing.pollFirstEntry();
    }
  }

  /** Takes a report. A mark as diverged in it is news if it comes from an earlier leader. */
  public void onReport(DigestReport next) {
    reportedIndex = next.newest().index();
    hasRestarted = next.restarted();
    if (next.ruling().blames()
        && next.ruling().digest().index() > ruling.digest().index()) {
      ruling = next.ruling();
    }
  }

  /**
   * Takes a ruling, unless a later digest has one. Returns whether it is the answer to the last
   * report of a restarted follower, which has come before the majority was complete.
   */
  public boolean onRuling(Ruling next) {
    if (next.equals(ruling) || next.digest().index() < ruling.digest().index()) {
      return false;
    }
    ruling = next;
    isChosen &= next.blames();
    return historyAt(next.digest().index()) == DigestMajority.History.RESTARTED;
  }

  /** Notes that an operator wants the follower to lead. The next answer gets the verdict. */
  public void onChosen() {
    isChosen = ruling.blames();
    remindAt = Long.MIN_VALUE;
  }

  /** Notes that the transfer to the follower has ended. */
  public void forgetChoice() {
    isChosen = false;
  }

  public boolean isChosen() {
    return isChosen;
  }

  public Ruling ruling() {
    return ruling;
  }

  /** Returns whether to repeat the verdict, although the follower has not asked for it. */
  public boolean isReminderDue(long now) {
    return isDisputed() && now >= remindAt;
  }

  /** Sets the earliest time of a reminder. */
  public void remindAt(long time) {
    remindAt = time;
  }

  public long comparedIndex() {
    return compared.index();
  }

  public @Nullable StateDifference difference() {
    return difference;
  }

  /**
   * Returns whether the follower differs from the leader, or is marked as diverged together with
   * it.
   */
  public boolean isDisputed() {
    return difference != null || ruling.blames();
  }

  /** Returns the follower's digest at the index of this digest of the leader, or null. */
  public @Nullable StateDigest digestAt(StateDigest ofLeader) {
    if (difference != null) {
      return differing.get(ofLeader.index());
    }
    return equalAt >= ofLeader.index() ? ofLeader : null;
  }

  /** Returns what the follower has said about restarts since it has reached this index. */
  public DigestMajority.History historyAt(long index) {
    return reportedIndex < index
        ? DigestMajority.History.UNKNOWN
        : DigestMajority.History.of(hasRestarted);
  }
}
