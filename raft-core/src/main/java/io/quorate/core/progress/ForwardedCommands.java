// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import java.util.ArrayDeque;

/**
 * The commands that one follower has sent to this leader, and whose callers wait on that follower.
 * The follower reports a success as soon as it has applied such a command. So it learns of the
 * commit only after the leader has applied the command, or when the leader needs its vote.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class ForwardedCommands {
  /** Largest number of runs. Beyond it, the last run also covers commands of other servers. */
  private static final int MAX_RUNS = 4096;

  private record Run(long first, long last) {}

  /** The commands that the leader may not have applied yet, in the order of the log. */
  private final ArrayDeque<Run> runs = new ArrayDeque<>();

  private long last;
  private long released;

  /**
   * Adds the command at this index.
   *
   * @param lastApplied last entry that the leader has applied
   */
  public void add(long index, long lastApplied) {
    while (!runs.isEmpty() && runs.getFirst().last <= lastApplied) {
      runs.removeFirst();
    }
    boolean extendsRun = !runs.isEmpty() && (last == index - 1 || runs.size() == MAX_RUNS);
    runs.addLast(new Run(extendsRun ? runs.removeLast().first : index, index));
    last = index;
  }

  /** Returns the index of the last command, or 0. */
  public long last() {
    return last;
  }

  /** Returns whether the follower has sent this command, which the leader has not applied. */
  public boolean contains(long index) {
    return runs.stream().anyMatch(run -> run.first <= index && index <= run.last);
  }

  /** Returns whether the follower may have acknowledged a command at this index or a later one. */
  public boolean mayBeAcknowledgedFrom(long index) {
    return index <= released
        && runs.stream().anyMatch(run -> run.first <= released && index <= run.last);
  }

  /** Lets the follower apply the entries up to this index before the leader does. */
  public void release(long index) {
    released = Math.max(released, index);
  }

  /** Returns the index up to which the follower may apply entries before the leader does. */
  public long released() {
    return released;
  }
}
