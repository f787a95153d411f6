// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ServerReport;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.fixtures.Samples;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class StatusRoundTest {
  private final ServerReport first = Samples.report(NodeId.of("a"));
  private final StatusRound round = new StatusRound(2, first, Set.of());

  @Test
  @DisplayName("if no server answers in time, the result is the report that began the round")
  void isNeverEmpty() {
    round.onAnswer(null);
    round.onLate();

    assertThat(round.reports).isCompletedWithValue(List.of(first));
  }

  @Test
  @DisplayName("a callback does not see the interrupt of an earlier one")
  void clearsInterrupt() {
    var isInterrupted = round.reports.thenApply(reports -> Thread.interrupted());
    Thread.currentThread().interrupt();
    round.onLate();

    assertThat(isInterrupted).isCompletedWithValue(false);
  }

  @Test
  @DisplayName("otherwise the result has only the answers of the round")
  void prefersAnswers() {
    ServerReport other = Samples.report(NodeId.of("b"));
    round.onAnswer(other);
    round.onLate();

    assertThat(round.reports).isCompletedWithValue(List.of(other));
  }
}
