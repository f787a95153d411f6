// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.structures.state.Command;
import io.quorate.testing.Simulation;
import io.quorate.testing.SimulationReport;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock, the counter and the map under faults. {@code -Dstructures.seeds=N} runs more. */
@Tag("slow")
class LinearizabilityTest {
  private static final String LINEARIZABILITY = "I13";

  @Test
  void allHistoriesAreLinearizable() {
    SimulationReport report = Simulation.of(new StructuresWorkload(UnaryOperator.identity()))
        .seeds(1, Long.getLong("structures.seeds", 10))
        .run();
    report.requireNoFailures();
    assertThat(report.histories()).isPositive();
    assertThat(report.calls()).containsKeys("onTime", "restore", "digest compared after restore");
  }

  /** In this run, a read that began earlier sees a later timer. */
  @Test
  void readsBetweenTwoCommandsAreOrderedByTheirTimers() {
    Simulation.of(new StructuresWorkload(UnaryOperator.identity()))
        .seeds(55, 55)
        .run()
        .requireNoFailures();
  }

  @Test
  @Tag("thorough")
  void theSpecificationNoticesALeaseThatEndsEarly() {
    UnaryOperator<Command> halfLease = command -> command instanceof Command.Acquire acquire
        ? new Command.Acquire(
            acquire.id(), acquire.lock(), acquire.leaseMillis() / 2, acquire.waits(), "")
        : command;
    SimulationReport report =
        Simulation.of(new StructuresWorkload(halfLease)).seeds(1, 1).nodes(1).run();
    assertThat(report.failures())
        .extracting(SimulationReport.Failure::property)
        .containsExactly(LINEARIZABILITY);
  }
}
