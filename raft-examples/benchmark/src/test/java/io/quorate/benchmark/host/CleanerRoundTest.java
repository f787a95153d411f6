// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.results.Metric;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CleanerRoundTest {
  private static final String GAP = ".".repeat(20);

  /** Takes a second for each letter: the leader copies (L), a follower does (f), or nobody. */
  private static Map<Metric, Double> figures(String steps) {
    return CleanerRound.figures(steps
        .chars()
        .mapToObj(
            c -> new CleanerRound.Step(c == '.' ? 100 : 20, 1_000_000_000, c == 'L', c != '.'))
        .toList());
  }

  @Test
  void aRoundIncludesItsPausesAndIsComparedWithTheTimeInWhichNobodyCopies() {
    assertThat(figures("LL" + GAP + "ffLL.L" + GAP))
        .containsEntry(Metric.RATE, 100.0)
        .containsEntry(Metric.CLEANING_SECONDS, 4.0)
        .containsEntry(Metric.CLEANING_SHARE, 0.4);
  }

  @Test
  void aPartOfARoundDoesNotCount() {
    assertThat(figures("..LL" + GAP)).isEmpty();
    assertThat(figures(GAP + "LL..")).isEmpty();
  }
}
