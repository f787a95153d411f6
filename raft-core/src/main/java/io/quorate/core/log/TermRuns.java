// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.model.EntryId;
import java.util.Arrays;

/**
 * The term of every entry of a log. It is stored as runs: the first index and the term of
 * consecutive entries with the same term.
 *
 * <p>Terms change only with the leader, so a log of millions of entries has few runs. The
 * consistency check, the search for a conflict and the commit rule never read an entry.
 */
final class TermRuns {
  private long[] starts = new long[8];
  private long[] terms = new long[8];
  private int size;

  /** Adds the entry after the last one. Its term must not be lower than that of the last one. */
  void append(long index, long term) {
    if (size > 0 && terms[size - 1] == term) {
      return;
    }
    if (size == starts.length) {
      starts = Arrays.copyOf(starts, size * 2);
      terms = Arrays.copyOf(terms, size * 2);
    }
    starts[size] = index;
    terms[size] = term;
    size++;
  }

  void append(EntryId start) {
    append(start.index(), start.term());
  }

  /** Removes all entries from this index on. */
  void truncateFrom(long index) {
    while (size > 0 && starts[size - 1] >= index) {
      size--;
    }
  }

  /** Removes runs that end at or before this index. */
  void compact(long index) {
    int first = Math.max(0, runOf(index + 1));
    starts = Arrays.copyOfRange(starts, first, starts.length + first);
    terms = Arrays.copyOfRange(terms, first, terms.length + first);
    size -= first;
  }

  /** Returns the term of the entry at this index, which the log must contain. */
  long termAt(long index) {
    return terms[runOf(index)];
  }

  /**
   * Returns the last index up to this one whose entry has at most this term, or one less than the
   * first index.
   */
  long lastAtOrBelow(long index, long term) {
    long last = index;
    for (int run = runOf(index); run >= 0; run--) {
      if (terms[run] <= term) {
        return last;
      }
      last = starts[run] - 1;
    }
    return last;
  }

  private int runOf(long index) {
    int run = size - 1;
    while (run >= 0 && starts[run] > index) {
      run--;
    }
    return run;
  }
}
