// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.clock;

/**
 * Measures how long the state machine waits for its turn on a shared thread, and how many entries
 * it applies in a turn. Beside hundreds of busy groups, two or three entries outlast the request
 * timeout. The {@link BacklogApplyRate} needs more entries than that, so it would notice them too
 * late.
 *
 * <p>This class multiplies the median of three waits by the turns that the backlog needs, and by
 * two more for the new command. Equal servers can be three turns apart by chance, so only a longer
 * distance makes a server lag.
 */
public final class BacklogThreadWait {
  /** A command needs a turn on the leader, and then one on the server of its caller. */
  private static final int TURNS_OF_A_COMMAND = 2;

  /** Number of turns by which the queues of two equal servers can differ. */
  private static final int CHANCE_TURNS = 3;

  /** Number of request timeouts without a wait after which the measurements are out of date. */
  private static final int MEMORY = 6;

  /** Shortest wait for a turn that counts. */
  private final long threshold;

  private final long requestTimeout;

  // The indexes at the last update.
  private long seenApplied;
  private long seenCommit;

  // The time and the commit index at the last report of a wait.
  private long waitedAt;
  private long commitAtWait;

  /** Last entry that was surely committed before the latest turn began. */
  private long offered;

  // The waits for the next turn so far, and for the two turns before it.
  private long present;
  private long last;
  private long before;

  /** Entries applied since the last wait. One turn can report several batches. */
  private long appliedInTurn;

  /** Entries that fit into a turn, or 0 until a turn has left some behind. */
  private long entriesPerTurn;

  public BacklogThreadWait(long requestTimeout) {
    this.threshold = requestTimeout / 100;
    this.requestTimeout = requestTimeout;
  }

  /** Notes a further wait. The short waits of many reads between two entries do not count. */
  public void onThreadAwaited(long nanos, long now) {
    if (seenApplied == seenCommit) {
      return;
    }
    if (appliedInTurn > 0) {
      endTurn();
    }
    present += nanos;
    waitedAt = now;
    offered = commitAtWait;
    commitAtWait = seenCommit;
  }

  private void endTurn() {
    if (seenApplied < offered) {
      entriesPerTurn = appliedInTurn;
    } else if (entriesPerTurn > 0) {
      entriesPerTurn = Math.max(entriesPerTurn, appliedInTurn);
    }
    appliedInTurn = 0;
  }

  /** Notes the present indexes. */
  public void update(long applied, long commit, long now) {
    if ((now - waitedAt) / MEMORY > requestTimeout) {
      present = 0;
      last = 0;
      before = 0;
      entriesPerTurn = 0;
    } else if (applied > seenApplied && present > 0) {
      before = last;
      last = present;
      present = 0;
    }
    appliedInTurn += applied - seenApplied;
    seenApplied = applied;
    seenCommit = commit;
  }

  /** Returns the median of the three waits, because a single pause lengthens only one. */
  private long waitForTurn() {
    return Math.max(Math.min(last, before), Math.min(Math.max(last, before), present));
  }

  /** Returns whether other groups keep the threads busy. */
  public boolean areRare() {
    return waitForTurn() >= threshold;
  }

  /**
   * Returns the time that a new command would wait for threads behind these entries, or 0 until
   * they have really waited.
   */
  public long time(long entries) {
    if (present < threshold) {
      return 0;
    }
    double turns = entriesPerTurn == 0 ? 1 : Math.ceil((double) entries / entriesPerTurn);
    return (long) ((turns + TURNS_OF_A_COMMAND) * waitForTurn());
  }

  /** Returns by how many entries an equal server can be ahead, because its turns came earlier. */
  public long chanceLead() {
    return areRare() ? CHANCE_TURNS * Math.max(1, entriesPerTurn) : 0;
  }
}
