// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.GroupId;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The warning of a client that sheds load. */
class SheddingLogTest {
  private static List<String> linesAfterSheddingAt(IntStream seconds) {
    SheddingLog log = new SheddingLog(GroupId.FIRST);
    List<String> lines = new ArrayList<>();
    SafeLogger.redirect(
        lines::add, () -> seconds.forEach(at -> log.onShed(TimeUnit.SECONDS.toNanos(at))));
    return lines;
  }

  @Test
  @DisplayName("bursts cause no warning")
  void bursts() {
    assertThat(linesAfterSheddingAt(IntStream.of(0, 1, 9, 20, 29, 100))).isEmpty();
  }

  @Test
  @DisplayName("lasting shedding causes a warning after ten seconds, and then one a minute")
  void lasting() {
    assertThat(linesAfterSheddingAt(IntStream.range(0, 100)))
        .satisfiesExactly(
            first -> assertThat(first).contains("has shed 11 commands in 10 s"),
            second -> assertThat(second).contains("has shed 71 commands in 70 s"));
  }
}
