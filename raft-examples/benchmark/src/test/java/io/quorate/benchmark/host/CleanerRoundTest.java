// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CleanerRoundTest {
  private static final String GAP = ".".repeat(20);

  /** Takes a second for each letter: the leader copies (L), a follower does (f), or nobody. */
  private static List<CleanerRound.Step> steps(String steps) {
    return steps
        .chars()
        .mapToObj(
            c -> new CleanerRound.Step(c == '.' ? 100 : 20, 1_000_000_000, c == 'L', c != '.'))
        .toList();
  }

  @Test
  void aRoundIncludesItsPausesAndIsComparedWithTheTimeInWhichNobodyCopies() {
    List<CleanerRound.Step> steps = steps("LL" + GAP + "ffLL.L" + GAP);

    assertThat(CleanerRound.round(steps)).isEqualTo(steps("LL.L"));
    assertThat(CleanerRound.calm(steps)).isEqualTo(steps(".".repeat(2 * 18)));
  }

  @Test
  void aPartOfARoundDoesNotCount() {
    assertThat(CleanerRound.round(steps("..LL" + GAP))).isEmpty();
    assertThat(CleanerRound.round(steps(GAP + "LL.."))).isEmpty();
  }
}
