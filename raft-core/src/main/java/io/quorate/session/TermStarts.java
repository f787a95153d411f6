// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The first entry of each of the last terms. By these, a server recognises entries of its own, and
 * those of cursors. An object never changes, so any thread may read it.
 */
final class TermStarts {
  /** Number of terms. A request does not live through so many elections. */
  private static final int MAX = 64;

  static final TermStarts NONE = new TermStarts(new TreeMap<>(), 0);

  private final NavigableMap<Long, Long> termByStart;
  private final long latest;

  private TermStarts(NavigableMap<Long, Long> termByStart, long latest) {
    this.termByStart = termByStart;
    this.latest = latest;
  }

  /** Returns the terms after the next entry. */
  TermStarts pass(long index, long term) {
    if (term == latest) {
      return this;
    }
    TreeMap<Long, Long> next = new TreeMap<>(termByStart);
    next.put(index, term);
    if (next.size() > MAX) {
      next.pollFirstEntry();
    }
    return new TermStarts(next, term);
  }

  /** Returns the term of an entry that was passed, or 0 if that was too many terms ago. */
  long termAt(long index) {
    Map.Entry<Long, Long> start = termByStart.floorEntry(index);
    return start == null ? 0 : start.getValue();
  }

  /** Returns the number of bytes that {@link #writeTo} writes. */
  int bytes() {
    return Integer.BYTES + termByStart.size() * 2 * Long.BYTES;
  }

  void writeTo(ByteBuffer target) {
    target.putInt(termByStart.size());
    termByStart.forEach((index, term) -> target.putLong(index).putLong(term));
  }

  /** Reads what {@link #writeTo} wrote. Refuses any other bytes. */
  static TermStarts readFrom(ByteBuffer source) {
    TermStarts starts = NONE;
    int count = source.getInt();
    if (count < 0 || count > MAX) {
      throw new IllegalArgumentException("invalid number of terms: " + count);
    }
    long previous = 0;
    for (int i = 0; i < count; i++) {
      long index = source.getLong();
      long term = source.getLong();
      if (index <= previous || term <= starts.latest) {
        throw new IllegalArgumentException("term " + term + " begins at index " + index
            + ", after term " + starts.latest + " at index " + previous);
      }
      starts = starts.pass(index, term);
      previous = index;
    }
    return starts;
  }
}
