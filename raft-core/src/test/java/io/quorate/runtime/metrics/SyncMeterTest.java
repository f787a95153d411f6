// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.SteppedWorkers;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The measurements of the log's syncs. */
class SyncMeterTest {
  @Test
  @DisplayName("a sync is measured while it runs and after it has ended")
  void sync() {
    SteppedWorkers workers = new SteppedWorkers();
    SyncMeter meter = new SyncMeter("a", workers);
    assertThat(meter.running()).isZero();

    meter.begin();
    workers.stall(300);
    assertThat(meter.running()).isEqualTo(300);
    workers.stall(100);
    meter.end(List.of());
    workers.stall(5);

    assertThat(meter.running()).isZero();
    assertThat(meter.recentAverage()).isEqualTo(400);
    assertThat(meter.durations().work().count()).isEqualTo(1);
    assertThat(meter.durations().work().nanos()).isEqualTo(400);
  }
}
