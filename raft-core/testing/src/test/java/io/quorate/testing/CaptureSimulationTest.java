// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.store.StoreWorkload;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The seeds whose servers can keep captures. {@code -Dsimulation.first} and
 * {@code -Dsimulation.seeds} choose them, and {@link SimulationMain} repeats a failure.
 */
@Tag("clockless")
class CaptureSimulationTest {
  private static boolean keepsCaptures(long seed) {
    Settings settings = PlanGenerator.generateWithLoad(seed, 0).settings();
    return settings.durableState()
        && settings.has(RunFeature.DATABASE_STATE)
        && !settings.witness()
        && !settings.designated();
  }

  @Test
  @Tag("thorough")
  @DisplayName("no seed fails, and servers send the captures that they keep")
  void allSeeds() {
    long[] seeds = LongStream.iterate(Long.getLong("simulation.first", 1), seed -> seed + 1)
        .filter(CaptureSimulationTest::keepsCaptures)
        .limit(Long.getLong("simulation.seeds", Campaigns.size(4, 50)))
        .toArray();
    List<SimulationReport> reports = Arrays.stream(seeds)
        .parallel()
        .mapToObj(seed -> Simulation.of(StoreWorkload::new).seeds(seed, seed).run())
        .toList();
    long sending = count(reports, "database: kept capture read to its end");
    System.out.printf(
        "%d seeds up to %d: %d have sent a kept capture, and %d a changed one; failed: %s%n",
        seeds.length,
        seeds[seeds.length - 1],
        sending,
        count(reports, "database: kept capture changed"),
        reports.stream()
            .flatMap(report -> report.failures().stream())
            .map(SimulationReport.Failure::seed)
            .toList());
    reports.forEach(SimulationReport::requireNoFailures);
    assertThat(sending).isPositive();
  }

  private static long count(List<SimulationReport> reports, String outcome) {
    return reports.stream()
        .filter(report -> report.outcomes().containsKey(outcome))
        .count();
  }
}
