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
  void aFleetKeepsItsEntriesAndFewConnections(@TempDir Path data) throws Exception {
    List<FleetBenchmark.Row> rows = new ArrayList<>();
    var plan = new FleetBenchmark.Plan(
        INSTANCES,
        Duration.ofSeconds(15),
        Duration.ofSeconds(20),
        List.of("calm", "quorum", "restart", "settle"));

    FleetBenchmark.run("Quorate", plan, data, rows::add);

    assertThat(rows)
        .hasSize(5)
        .allSatisfy(row -> assertThat(row.peak())
            .isBetween(INSTANCES / 3L, (long) INSTANCES + FleetBenchmark.OTHER_CONNECTIONS));
    assertThat(rows).allMatch(row -> row.removals() == 0);
    assertThat(rows.get(4).connections().stream().mapToLong(Long::longValue).sum())
        .as("connections after the fleet has settled")
        .isLessThanOrEqualTo(INSTANCES + FleetBenchmark.OTHER_CONNECTIONS);
    assertThat(data).isEmptyDirectory();
  }
}
