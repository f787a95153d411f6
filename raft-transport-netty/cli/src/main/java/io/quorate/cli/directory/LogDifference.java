// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The place where the logs of two servers part. Two entries with the same index and term are the
 * same entry, and all entries before them are the same too (§5.3). So the terms are enough to find
 * the place.
 *
 * @param lastCommon last entry that both logs have, or null if they have no index in common
 * @param first entries of the first log after that, by their terms
 * @param second entries of the second log after that, by their terms
 * @param obsolete log whose further entries can never be committed, because others were committed
 *     in their places; null if that is not certain
 */
public record LogDifference(
    @Nullable EntryId lastCommon,
    List<Run> first,
    List<Run> second,
    @Nullable Side obsolete) {
  /** One of the two logs. */
  public enum Side {
    FIRST,
    SECOND
  }

  /** Consecutive entries of one term. */
  public record Run(long from, long through, long term) {}

  /** Returns whether both logs go on after the last common entry, with different entries. */
  public boolean isParted() {
    return !first.isEmpty() && !second.isEmpty();
  }

  /**
   * Compares the logs of one group on two servers.
   *
   * @throws IllegalArgumentException if the logs belong to different clusters, or if configurations
   *     were forced on both of them, so that their terms cannot be compared
   */
  public static LogDifference of(RecoveredLog first, RecoveredLog second) {
    long from = Math.max(base(first), base(second));
    long through = Math.min(
        comparableUpTo(first.hardState(), second.hardState()),
        Math.min(first.lastIndex(), second.lastIndex()));
    if (from > through || !isSame(first, second, from)) {
      return new LogDifference(null, runs(first, 0), runs(second, 0), null);
    }
    // The logs are the same up to some index, and different from there on.
    long same = from;
    while (same < through) {
      long middle = same + (through - same + 1) / 2;
      if (isSame(first, second, middle)) {
        same = middle;
      } else {
        through = middle - 1;
      }
    }
    List<Run> ofFirst = runs(first, same);
    List<Run> ofSecond = runs(second, same);
    // On a fork, entries may take the places of committed ones.
    boolean isFork = !first.hardState().fork().equals(second.hardState().fork());
    Side obsolete = null;
    if (!isFork && !ofFirst.isEmpty() && !ofSecond.isEmpty()) {
      if (committed(second) > same) {
        obsolete = Side.FIRST;
      } else if (committed(first) > same) {
        obsolete = Side.SECOND;
      }
    }
    EntryId lastCommon = new EntryId(same, LogOutline.termAt(first, same));
    return new LogDifference(lastCommon, ofFirst, ofSecond, obsolete);
  }

  /** Returns the index from which on terms of the two logs must not be compared. */
  private static long comparableUpTo(HardState first, HardState second) {
    boolean areNumbersKnown = first.cluster().isKnown() && second.cluster().isKnown();
    if (areNumbersKnown && !first.cluster().equals(second.cluster())) {
      throw new IllegalArgumentException("the logs belong to different clusters");
    }
    Fork one = first.fork();
    Fork other = second.fork();
    if (one.equals(other)) {
      return Long.MAX_VALUE;
    }
    if (one.continues(other)) {
      return one.origin().index();
    }
    if (other.continues(one)) {
      return other.origin().index();
    }
    throw new IllegalArgumentException("the logs cannot be compared, because different"
        + " configurations were forced on them: " + one + ", " + other);
  }

  private static boolean isSame(RecoveredLog first, RecoveredLog second, long index) {
    return LogOutline.termAt(first, index) == LogOutline.termAt(second, index);
  }

  private static long base(RecoveredLog log) {
    return log.base().lastIncluded().index();
  }

  /** Returns an index up to which the log is certainly committed. */
  private static long committed(RecoveredLog log) {
    return Math.max(base(log), log.hardState().appliedIndex());
  }

  /** Returns the entries after this index. */
  private static List<Run> runs(RecoveredLog log, long after) {
    List<Run> runs = new ArrayList<>();
    List<EntryId> starts = log.termStarts();
    for (int i = 0; i < starts.size(); i++) {
      long from = Math.max(starts.get(i).index(), after + 1);
      long through = i + 1 < starts.size() ? starts.get(i + 1).index() - 1 : log.lastIndex();
      if (from <= through) {
        runs.add(new Run(from, through, starts.get(i).term()));
      }
    }
    return List.copyOf(runs);
  }
}
