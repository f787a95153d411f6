// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The leader that this server heard last, and the promise that this server gave it. Both remain
 * when the server enters a later term and its role forgets the leader.
 */
final class LeaderContact {
  private @Nullable NodeId leader;
  private boolean heard;

  /** Time of the last message from the leader, or of the last bytes of an incomplete one. */
  private long heardAt;

  /** Time of the last whole message from the leader. */
  private long messageAt;

  private long promisedUntil;

  /** Term whose leader this server wants to replace, or -1. */
  private long distrustedTerm = -1;

  /**
   * Creates the state of a server that starts.
   *
   * @param promisedUntil end of a promise from before the restart, to a leader that is unknown now
   *     (Q15)
   */
  LeaderContact(long promisedUntil) {
    this.promisedUntil = promisedUntil;
  }

  /** Notes a message from the leader of the current term. The answer contains the promise. */
  void hear(NodeId from, long now, long promise) {
    leader = from;
    heard = true;
    heardAt = now;
    messageAt = now;
    promisedUntil = Math.max(promisedUntil, now + promise);
  }

  /**
   * Notes bytes of an incomplete message from the leader, which renew no promise. Returns false if
   * they do not count, because the last whole message is older than the limit.
   */
  boolean hearBytes(long now, long limit) {
    boolean counts = now - messageAt < limit;
    if (counts) {
      heardAt = now;
    }
    return counts;
  }

  /** Forgets the leader, but not the promise. */
  void forget() {
    heard = false;
    leader = null;
    distrustedTerm = -1;
  }

  /** Notes that this server wants to replace the leader of this term, or of none if it is -1. */
  void distrustIn(long term) {
    distrustedTerm = term;
  }

  boolean distrusts(long term) {
    return distrustedTerm == term;
  }

  boolean isHeardWithin(long time, long now) {
    return heard && now - heardAt < time;
  }

  /**
   * Returns whether this server's promise to its last leader still holds: to help no other server
   * to become the leader.
   */
  boolean isPromised(long now) {
    return now - promisedUntil < 0;
  }

  long promisedUntil() {
    return promisedUntil;
  }

  boolean isLeader(NodeId candidate) {
    return candidate.equals(leader);
  }
}
