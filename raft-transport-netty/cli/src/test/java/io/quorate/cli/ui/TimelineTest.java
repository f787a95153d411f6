// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimelineTest {
  @Test
  void aWeekIsBoundedAndKeepsItsOnlyPause() {
    long week = Duration.ofDays(7).toSeconds();
    Timeline timeline = new Timeline();
    for (long i = 0; i < week; i++) {
      timeline.add(new Timeline.Span(i, i + 1, 1, i == 77 ? 500 : 0, i == 77, Map.of(), 0));
    }

    assertThat(timeline.recent()).hasSize(Timeline.MAX_SPANS);
    assertThat(timeline.whole()).hasSizeBetween(Timeline.MAX_SPANS / 2, Timeline.MAX_SPANS);
    assertThat(timeline.whole().stream().reduce(Timeline.Span::plus))
        .contains(new Timeline.Span(0, week, week, 500, true, Map.of(), 0));
  }

  @Test
  void theClockCountsAStandbyAndNeverGoesBack() {
    AtomicLong wall = new AtomicLong(1_000_000);
    Stopwatch stopwatch = new Stopwatch(() -> 5, wall::get);
    wall.addAndGet(32_000);
    assertThat(stopwatch.millis()).isEqualTo(32_000);
    wall.set(0);
    assertThat(stopwatch.millis()).isEqualTo(32_000);
  }
}
