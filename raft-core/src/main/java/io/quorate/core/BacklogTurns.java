// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

/**
 * Measures how long the state machine waits for its turn on a shared thread, and how many entries
 * it applies in a turn. Beside hundreds of busy groups, two or three entries outlast the request
 * timeout. The {@link BacklogPace} needs more entries than that, so it would notice them too late.
 */
final class BacklogTurns {
  /** A command needs a turn on the leader, and then one on the server of its caller. */
  private static final int TURNS_OF_A_COMMAND = 2;

  /** Number of turns by which the queues of two equal servers can differ. */
  private static final int CHANCE_TURNS = 3;

  /** Shortest wait for a turn that counts. */
  private final long threshold;

  // The indexes at the last call.
  private long seenApplied;
  private long seenCommit;

  // The waits for the next turn so far, and for the two turns before it.
  private long present;
  private long last;
  private long before;

  /** Entries that fit into a turn. It has no limit until a turn has left some behind. */
  private long entriesPerTurn = Integer.MAX_VALUE;

  BacklogTurns(long threshold) {
    this.threshold = threshold;
  }

  void onThreadAwaited(long nanos) {
    present += nanos;
  }

  /** Notes the present indexes. */
  void update(long applied, long commit) {
    if (applied > seenApplied) {
      long entries = applied - seenApplied;
      entriesPerTurn = applied < seenCommit ? entries : Math.max(entries, entriesPerTurn);
      before = last;
      last = present;
      present = 0;
    }
    seenApplied = applied;
    seenCommit = commit;
  }

  /** Returns the median of the three waits, because a single pause lengthens only one. */
  private long waitForTurn() {
    return Math.max(Math.min(last, before), Math.min(Math.max(last, before), present));
  }

  /** Returns whether other groups keep the threads busy. */
  boolean areRare() {
    return waitForTurn() >= threshold;
  }

  /** Returns the time that a new command would wait for threads behind these entries. */
  long time(long entries) {
    if (entries == 0 || !areRare()) {
      return 0;
    }
    double turns = Math.ceil((double) entries / entriesPerTurn) + TURNS_OF_A_COMMAND;
    return (long) (turns * waitForTurn());
  }

  /** Returns by how many entries an equal server can be ahead, because its turns came earlier. */
  long chanceLead() {
    return areRare() ? CHANCE_TURNS * entriesPerTurn : 0;
  }
}
