// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoundSelectionTest {
  private final RoundSelection selection = new RoundSelection(2, 2);
  private int rounds;

  /** Adds a round in which only the second slice is disturbed. */
  private void add(double stolen, double foreign) {
    rounds++;
    selection.add(List.of(sample("a", 0, 0), sample("b", stolen, foreign)));
  }

  private Sample sample(String candidate, double stolen, double foreign) {
    Map<Metric, Double> figures =
        Map.of(Metric.STOLEN_CORES, stolen, Metric.FOREIGN_CORES, foreign);
    return new Sample("part", "load", rounds, candidate, true, figures);
  }

  private List<Integer> keptRounds() {
    return selection.samples().stream()
        .filter(Sample::isKept)
        .map(Sample::round)
        .toList();
  }

  @Test
  void calmRoundsAreNotRepeated() {
    add(0, 0);
    assertThat(selection.needsRound()).isTrue();
    add(0.1, 0);
    assertThat(selection.needsRound()).isFalse();
    assertThat(keptRounds()).containsExactly(1, 1, 2, 2);
  }

  @Test
  void oneDisturbedSliceDiscardsItsWholeRound() {
    add(0.15, 0.15);
    add(0, 0);
    assertThat(selection.needsRound()).isTrue();
    add(0, 0);
    assertThat(selection.needsRound()).isFalse();
    assertThat(keptRounds()).containsExactly(2, 2, 3, 3);
    assertThat(selection.samples()).hasSize(6);
  }

  @Test
  void theCalmestRoundsCountWhenNoRepeatIsLeft() {
    add(0.9, 0);
    add(0.3, 0);
    add(0, 0.8);
    add(0, 0.4);
    assertThat(selection.needsRound()).isFalse();
    assertThat(keptRounds()).containsExactly(2, 2, 4, 4);
  }
}
