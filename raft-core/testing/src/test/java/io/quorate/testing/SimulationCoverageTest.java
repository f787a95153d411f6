// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.testing.simulation.run.Tally;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Correct state machines pass the simulation, and the report says what it has tested. */
@Tag("slow")
final class SimulationCoverageTest {
  /** A short run whose cluster forms from seeds, and so begins at the latest version. */
  private static final long SEEDED = 7;

  private static <S extends StateMachine<Long, Long>> SimulationReport passed(
      Workload<Long, Long, S> workload, long seed) {
    SimulationReport report = Simulation.of(workload).nodes(3).seeds(seed, seed).run();
    report.requireNoFailures();
    return report;
  }

  private static void requireCalls(SimulationReport report, String... keys) {
    assertThat(keys).allSatisfy(key -> assertThat(report.calls().get(key)).isPositive());
  }

  @Test
  @DisplayName("a state machine with two versions, two formats and all optional methods passes")
  void inMemory() {
    SimulationReport report =
        passed(new Ledger.Clients(Ledger::new), SimulationFindsHooksTest.SEED);
    assertThat(report.calls().values()).allMatch(count -> count > 0);
    for (String method : List.of("apply", "snapshot", "restore")) {
      requireCalls(report, method + " at version 1", method + " at version 2");
    }
    assertThat(report.notTested())
        .map(gap -> gap.substring(0, gap.indexOf(':')))
        .containsExactly(
            "results", "the files behind lastApplied()", "upgrades between your releases");
    assertThat(report.toString()).contains("\n  tested: apply: ", "\n  not tested: upgrades");
  }

  @Test
  @DisplayName("the same state machine passes with real files")
  void inFiles() {
    requireCalls(
        passed(new Ledger.FileClients(Ledger.InFile::new), SimulationFindsHooksTest.SEED),
        "apply at version 1",
        "restore at version 2",
        "validate refused",
        "digest compared after restore");
  }

  @Test
  @DisplayName("the report names a constant digest, a lagging index, and versions that no run saw")
  void gaps() {
    Supplier<Ledger> ledgers = () -> new Ledger() {
      @Override
      public int version() {
        return 1000;
      }

      @Override
      public long digest() {
        return 42;
      }

      @Override
      public long lastApplied() {
        return index - index % 10;
      }

      @Override
      public @Nullable Capture snapshot(StatePosition position) {
        return null;
      }
    };
    Ledger.Clients clients = new Ledger.Clients(ledgers) {
      @Override
      public Object digest(Ledger ledger) {
        return ledger.balance;
      }
    };
    assertThat(passed(clients, SEEDED).toString())
        .contains(
            "not tested: snapshots",
            "not tested: digest(): it never changed although the state did",
            "not tested: apply at version 1 to 999:",
            "not tested: lastApplied(): it lagged");
  }

  @Test
  @DisplayName("without calls, the report claims nothing")
  void nothingCalled() {
    assertThat(new SimulationReport(new Tally(), List.of()).notTested())
        .contains(
            "equal states: neither Workload.digest nor digest() ever changed",
            "digest(): the state machine has none",
            "a rise of the version: version() is 1",
            "refusals: validate() refused no command");
  }
}
