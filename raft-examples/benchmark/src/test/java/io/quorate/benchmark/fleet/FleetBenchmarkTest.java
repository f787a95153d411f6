// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs a small fleet through all stages. */
@EnabledIfSystemProperty(named = "quorate.thorough", matches = "true")
class FleetBenchmarkTest {
  private static final int INSTANCES = 40;

  @Test
  void noServerGetsTwoConnectionsOfAClient(@TempDir Path data) throws Exception {
    List<FleetBenchmark.Row> rows = new ArrayList<>();
    var plan = new FleetBenchmark.Plan(INSTANCES, Duration.ofSeconds(6), Duration.ofSeconds(6));

    FleetBenchmark.run("Quorate", plan, data, rows::add);

    // The other servers, the observer and the new instances have connections too.
    assertThat(rows)
        .hasSize(4)
        .allSatisfy(row -> assertThat(row.peak()).isBetween(INSTANCES / 3L, INSTANCES + 20L));
    assertThat(data).isEmptyDirectory();
  }
}
