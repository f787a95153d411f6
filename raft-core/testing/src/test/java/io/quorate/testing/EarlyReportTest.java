// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EarlyReportTest {
  @Test
  @Tag("slow")
  void aSimulationLogsAFailureWhileRunsAreStillToCome() {
    List<String> lines = new ArrayList<>();
    AtomicLong machines = new AtomicLong();
    AtomicBoolean ranAfterReport = new AtomicBoolean();
    SumWorkload diverging = new SumWorkload(() -> {
      if (!lines.isEmpty()) {
        ranAfterReport.set(true);
        throw new IllegalStateException("ends each run of the shrinker at once");
      }
      long own = machines.incrementAndGet();
      return Sum.of(command -> command + own);
    });
    SafeLogger.redirect(
        lines::add, () -> Simulation.of(diverging).nodes(3).seeds(1, 1).run());
    assertThat(lines.get(0)).contains("seed 1 failed", "has another state");
    assertThat(ranAfterReport).isTrue();
  }
}
