// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Output of a simulation in a JVM that logs with the default settings of SLF4J's simple logger. */
@Tag("thorough")
@Tag("clockless")
final class SimulationOutputTest {
  private static final int SEEDS = Campaigns.size(2, 20);

  /** Runs a simulation in this JVM. */
  public static void main(String[] arguments) {
    Simulation.of(new SumWorkload(Sum::correct)).seeds(1, SEEDS).run().requireNoFailures();
  }

  @Test
  @DisplayName("a simulation without failures prints only its report")
  void onlyTheReport() throws IOException, InterruptedException {
    ProcessBuilder jvm = OtherJvm.running(
        SimulationOutputTest.class,
        "-XX:TieredStopAtLevel=1",
        "-Dquorate.thorough=" + Campaigns.areThorough(),
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=info");
    assertThat(ChildProcess.run(jvm, ChildProcess.NO_LIMIT).lines())
        .filteredOn(line -> !line.matches(".* -   (not )?tested: .*"))
        .singleElement()
        .asString()
        .matches("\\[main] INFO io.quorate.testing.Simulation - " + SEEDS
            + " seeds, [\\d,]+ inputs, \\d+\\.\\d virtual hours: nothing found");
  }
}
