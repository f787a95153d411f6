// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.model.NodeId;

/**
 * The rounds in which a learner catches up with the log before it becomes a voter (dissertation
 * §4.2.1). A round ends when the learner has all entries that the log contained at the beginning of
 * the round. If a round takes less than an election timeout, the learner is fast enough to be a
 * voter.
 */
public final class CatchUp {
  /** Number of rounds after which a learner counts as too slow. */
  private static final int MAX_ROUNDS = 20;

  public final NodeId learner;
  private int round = 1;
  private long target;
  private long began;
  private boolean done;

  public CatchUp(NodeId learner, long target, long now) {
    this.learner = learner;
    this.target = target;
    this.began = now;
  }

  public boolean isDone() {
    return done;
  }

  /** Returns whether the learner has not caught up in the allowed number of rounds. */
  public boolean isTooSlow() {
    return !done && round > MAX_ROUNDS;
  }

  /** Notes that the learner has all entries up to this index. Returns whether this ends a round. */
  public boolean onMatch(long matchIndex, long lastIndex, long now, long electionTimeout) {
    if (done || matchIndex < target) {
      return false;
    }
    done = now - began < electionTimeout;
    round++;
    target = lastIndex;
    began = now;
    return true;
  }

  public String describe(long matchIndex) {
    return done
        ? learner + " has caught up"
        : learner + " has " + matchIndex + " of " + target + " entries, round " + round;
  }
}
