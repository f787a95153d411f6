// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.quorum.CommitRule;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rule by which a leader increases its commit index: C1, C4. */
class CommitRuleTest {
  /**
   * Returns the new commit index of a leader whose log has entries of these terms from index 1 on.
   */
  private static long advance(long onQuorum, long commitIndex, long term, long... terms) {
    return CommitRule.advance(
        onQuorum, commitIndex, term, index -> index == 0 ? 0 : terms[(int) index - 1]);
  }

  @Test
  @DisplayName("C1, figure 8 c: a majority of copies does not commit an entry of an earlier term")
  void figure8c() {
    assertThat(advance(2, 1, 4, 1, 2, 4)).isEqualTo(1);
  }

  @Test
  @DisplayName("C1, figure 8 e: an entry of the current term also commits all earlier entries")
  void figure8e() {
    assertThat(advance(3, 1, 4, 1, 2, 4)).isEqualTo(3);
  }

  @Test
  @DisplayName("C4: the commit index never decreases")
  void neverDecreases() {
    assertThat(advance(1, 3, 4, 4, 4, 4)).isEqualTo(3);
    assertThat(advance(0, 3, 4, 4, 4, 4)).isEqualTo(3);
  }

  @Test
  @DisplayName("the commit index of an empty log is 0")
  void emptyLog() {
    assertThat(advance(0, 0, 1)).isZero();
  }

  @Test
  @DisplayName("the result agrees with the rule in the paper for all logs of up to five entries")
  void likeThePaper() {
    for (List<Long> log : logs(5, 4)) {
      long[] terms = log.stream().mapToLong(Long::longValue).toArray();
      long last = terms.length == 0 ? 1 : terms[terms.length - 1];
      for (long term = last; term <= 5; term++) {
        for (int onQuorum = 0; onQuorum <= terms.length; onQuorum++) {
          for (int commit = 0; commit <= terms.length; commit++) {
            // "If there exists an N > commitIndex, a majority of matchIndex[i] >= N, and
            // log[N].term == currentTerm: set commitIndex = N" (paper, figure 2).
            long expected = commit;
            for (int n = commit + 1; n <= onQuorum; n++) {
              expected = terms[n - 1] == term ? n : expected;
            }
            assertThat(advance(onQuorum, commit, term, terms))
                .as(
                    "log %s, term %d, a quorum has index %d, commit index %d",
                    log, term, onQuorum, commit)
                .isEqualTo(expected);
          }
        }
      }
    }
  }

  /** Returns all logs up to this size, as lists of terms. The terms in a log never decrease. */
  private static List<List<Long>> logs(int maxSize, long maxTerm) {
    List<List<Long>> all = new ArrayList<>();
    all.add(List.of());
    for (int i = 0; i < all.size(); i++) {
      List<Long> log = all.get(i);
      if (log.size() < maxSize) {
        long from = log.isEmpty() ? 1 : log.getLast();
        for (long term = from; term <= maxTerm; term++) {
          List<Long> longer = new ArrayList<>(log);
          longer.add(term);
          all.add(longer);
        }
      }
    }
    return all;
  }
}
