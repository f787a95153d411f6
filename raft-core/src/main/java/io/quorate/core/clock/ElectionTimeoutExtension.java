// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.clock;

/**
 * Knows how much longer an election must last because the disks are slow. A voter writes its vote
 * before it answers. If that takes longer than the election timeout, each candidate gives up before
 * its votes arrive, although the same servers could commit entries.
 *
 * <p>Only evidence of a slow disk extends an election: this server's own vote has taken long to
 * write, or a vote has arrived after the timeout. Divided votes and lost messages do not.
 *
 * <p>A server whose own vote took a quarter of the election timeout or more to write waits twice
 * that time longer, and each election whose votes arrive too late doubles the extension. It is at
 * most twice {@code maxWriteStall}, and ends when a leader is known. If the disks stay slow and the
 * votes are divided, a random wait of up to four extensions keeps the rivals apart.
 */
public final class ElectionTimeoutExtension {
  /** Number of extensions over which rivals spread their timeouts. */
  private static final int SPREAD = 4;

  private final long timeout;

  /** A write may wait for an earlier one, and a disk that needs longer for each counts as hung. */
  private final long limit;

  // The extensions for the last write of this server's vote, and for the late votes of others.
  private long forOwnDisk;
  private long forOtherDisks;

  /** Number of times that a disk has been slow. One stall says little about the next election. */
  private int slowTimes;

  /** Another candidate has asked for a vote that this server had given to itself. */
  private boolean hasRival;

  // Whether this server's last vote is not on disk yet, and the time of that vote.
  private boolean isWriting;
  private long votedAt;

  /** Term of the first election that this candidate has given up, or 0. */
  private long givenUp;

  /** Term of the last election whose late votes have doubled the extension. */
  private long doubledFor;

  public ElectionTimeoutExtension(long electionTimeout, long maxWriteStall) {
    this.timeout = electionTimeout;
    this.limit = 2 * Math.min(maxWriteStall, Long.MAX_VALUE / 16);
  }

  /** Returns the time by which this server extends the timeout of an election in which it votes. */
  public long extension() {
    return Math.min(limit, Math.max(forOwnDisk, forOtherDisks));
  }

  /**
   * Returns the longest random time that this server adds to the extension. Two candidates divide
   * the votes if they begin within the time of one write. The usual random part of a timeout is
   * shorter than a slow write, so they would do that in every term.
   */
  public long spread() {
    return hasRival && slowTimes > 1 ? SPREAD * extension() : 0;
  }

  /** Notes that another candidate campaigns in the same term as this server. */
  public void onRival() {
    hasRival = true;
  }

  /** Notes that this server has voted, for itself or for another candidate. */
  public void onVoted(long now) {
    isWriting = true;
    votedAt = now;
  }

  /** Notes that the vote is on disk. Returns false if that was known already. */
  public boolean onDurable(long now) {
    if (!isWriting) {
      return false;
    }
    forOwnDisk = 0;
    if (now - votedAt >= timeout / 4) {
      forOwnDisk = 2 * (now - votedAt);
      slowTimes++;
    }
    isWriting = false;
    return true;
  }

  /** Notes that the timeout of this candidate has ended without a result. */
  public void onGivenUp(long term) {
    givenUp = givenUp == 0 ? term : givenUp;
  }

  /** Notes a vote for this server in an election that has ended. */
  public void onLateVote(long term) {
    if (givenUp > 0 && term >= givenUp && term > doubledFor) {
      doubledFor = term;
      forOtherDisks = 2 * Math.max(extension(), timeout);
      slowTimes++;
    }
  }

  /** Forgets the evidence, because an election has had a result. */
  public void onLeaderKnown() {
    forOwnDisk = 0;
    forOtherDisks = 0;
    slowTimes = 0;
    hasRival = false;
    isWriting = false;
    givenUp = 0;
    doubledFor = 0;
  }
}
