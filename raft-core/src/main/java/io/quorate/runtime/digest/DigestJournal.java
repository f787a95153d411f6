// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import java.util.ArrayList;
import java.util.List;

/**
 * The digests that are worth storing: the newest one, and others that are spread evenly over the
 * log. Safe for use by any thread.
 */
final class DigestJournal {
  static final int MAX_DIGESTS = 64;

  private final List<KeyedDigest> digests;

  /** Index of the last digest of an earlier process, or 0. */
  private long inherited;

  DigestJournal(List<KeyedDigest> stored) {
    digests = new ArrayList<>(stored);
    inherited = lastIndex();
  }

  private long lastIndex() {
    return digests.isEmpty() ? 0 : digests.getLast().index();
  }

  /** Adds a digest of this process, unless there is a later one. Returns whether it did. */
  synchronized boolean add(KeyedDigest digest) {
    if (digest.index() <= lastIndex()) {
      return false;
    }
    digests.add(digest);
    if (digests.size() > MAX_DIGESTS) {
      digests.remove(leastUseful());
    }
    return true;
  }

  /** Returns the position of the digest that leaves the smallest gap. */
  private int leastUseful() {
    int best = 1;
    for (int i = 2; i < digests.size() - 1; i++) {
      if (gapWithout(i) < gapWithout(best)) {
        best = i;
      }
    }
    return best;
  }

  private long gapWithout(int position) {
    return digests.get(position + 1).index() - digests.get(position - 1).index();
  }

  /** Forgets the digests of this process. */
  synchronized void dropOwn() {
    digests.removeIf(digest -> digest.index() > inherited);
  }

  synchronized void clear() {
    digests.clear();
    inherited = 0;
  }

  /**
   * Returns the digests that the next replay passes, and forgets the earlier ones.
   *
   * @param snapshot index of the newest snapshot
   * @param withOwn whether the result includes the digests of this process
   */
  synchronized List<KeyedDigest> from(long snapshot, boolean withOwn) {
    digests.removeIf(digest -> digest.index() < snapshot);
    return digests.stream()
        .filter(digest -> withOwn || digest.index() <= inherited)
        .toList();
  }
}
