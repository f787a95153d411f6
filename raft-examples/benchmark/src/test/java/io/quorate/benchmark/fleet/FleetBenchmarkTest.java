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
    var plan = new FleetBenchmark.Plan(INSTANCES, Duration.ofSeconds(15), Duration.ofSeconds(20));

    FleetBenchmark.run("Quorate", plan, data, rows::add);

    // The other servers, the observer and the new instances have connections too.
    assertThat(rows)
        .hasSize(4)
        .allSatisfy(row -> assertThat(row.peak()).isBetween(INSTANCES / 3L, INSTANCES + 20L));
    assertThat(rows).allMatch(row -> row.removals() == 0);
    // A pause of the machine is a further fault, which may come just before one of the counts.
    assertThat(rows.subList(2, 4))
        .anyMatch(
            row -> row.connections().stream().mapToLong(Long::longValue).sum() <= INSTANCES + 20);
    assertThat(data).isEmptyDirectory();
  }
}
