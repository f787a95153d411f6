// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDigest;

/**
 * A message with which the members of one term compare their states or their progress. Its sender
 * repeats it, so it never changes the receiver's term, and it does not wait for the sender's disk.
 */
public sealed interface CheckMessage extends CoreMessage {

  /**
   * The facts that a follower knows about its own state.
   *
   * @param ruling last ruling that the follower has accepted, perhaps from an earlier leader
   * @param restarted whether it has restarted or joined since a majority last agreed with it
   */
  record DigestReport(
      LogId log,
      NodeId from,
      NodeId to,
      long term,
      Ruling ruling,
      StateDigest newest,
      boolean restarted)
      implements CheckMessage {}

  /**
   * The leader's conclusion about the state of a follower.
   *
   * @param lastIndex index of the last entry in the log of the leader
   * @param asks whether the leader needs a report, because the two states differ
   * @param named whether an operator wants the follower to lead although it is marked as diverged
   */
  record DigestVerdict(
      LogId log,
      NodeId from,
      NodeId to,
      long term,
      Ruling ruling,
      long lastIndex,
      boolean asks,
      boolean named)
      implements CheckMessage {}

  /** The question of a slow follower to its leader, whether the other servers are slow too. */
  record BacklogRequest(LogId log, NodeId from, NodeId to, long term) implements CheckMessage {}

  /** The answer to a {@link BacklogRequest}. */
  record BacklogResponse(LogId log, NodeId from, NodeId to, long term, Backlogs backlogs)
      implements CheckMessage {
    /**
     * The numbers of committed entries that the voters have not applied.
     *
     * @param ofMajority number that a majority does not exceed
     * @param smallest number of the voter that has come furthest
     */
    public record Backlogs(long ofMajority, long smallest) {}
  }

  /**
   * A follower's consent to learn of commits late.
   *
   * @param delayNanos time that the follower allows, or 0 if it withdraws its consent
   */
  record CommitDelay(LogId log, NodeId from, NodeId to, long term, long delayNanos)
      implements CheckMessage {}

  /**
   * A message with which a follower whose work waits learns whether the work of the voters waits
   * too.
   *
   * @param askedAt time of the question on the clock of the server that asks; an answer repeats it
   * @param lastIndex index of the last entry in the sender's log
   */
  record Wait(
      LogId log, NodeId from, NodeId to, long term, Signal signal, long askedAt, long lastIndex)
      implements CheckMessage {
    /** What the sender says. */
    public enum Signal {
      /** A question: the sender's work waits. */
      WAITING,
      /** The same question of a sender that wants to replace the leader. */
      CHALLENGE,
      /** An answer: nothing waits on the sender. */
      SERVING,
      /** An answer: the sender's work waits too. */
      WAITING_TOO,
      /** The same answer of a leader that commits promptly, but waits for its state machine. */
      APPLYING,
      /** The same answer of a voter that would vote for the challenger. */
      SUPPORT,
      /** To the leader: nothing waits on the sender, which would lead for a challenger's sake. */
      OFFER;

      /** Returns whether the work of the sender waits. */
      public boolean senderWaits() {
        return this != SERVING && this != OFFER;
      }
    }
  }
}
