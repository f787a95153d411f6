// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import io.quorate.testing.simulation.PlanRunner;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.testing.simulation.store.StoreWorkload;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The same seed gives the same run on every JVM. Identity hash codes and the order of
 * {@code Set.of} differ between JVMs, so this test finds a run that depends on them.
 */
@Tag("slow")
@Tag("clockless")
final class SimulationDeterminismTest {
  private static final long SEEDS = Campaigns.size(2, 12);

  private static List<String> first = List.of();

  @BeforeAll
  static void runOnce() {
    first = hashes();
  }

  static List<String> options() {
    return List.of("-XX:hashCode=0", "-XX:hashCode=2", "-XX:+UseSerialGC");
  }

  private static List<String> hashes() {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> {
          Plan plan = PlanGenerator.generateWithLoad(seed, 0);
          Trace trace = Trace.hashed(null);
          new PlanRunner<>(StoreWorkload::new).play(plan, new Tally(), trace);
          return String.format("%016x", trace.hash());
        })
        .toList();
  }

  /** Prints the trace hash of each run. */
  public static void main(String[] arguments) {
    hashes().forEach(System.out::println);
  }

  @Test
  @DisplayName("two runs in one JVM are the same")
  void twice() {
    assertThat(hashes()).isEqualTo(first).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @MethodSource("options")
  @DisplayName("a run in another JVM is the same, whatever its identity hash codes are")
  @Tag("thorough")
  void otherJvm(String option) throws IOException, InterruptedException {
    assertThat(hashesOfJvm(option)).isEqualTo(first);
  }

  private static List<String> hashesOfJvm(String option) throws IOException, InterruptedException {
    ProcessBuilder jvm = OtherJvm.running(
            SimulationDeterminismTest.class,
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:TieredStopAtLevel=1",
            "-Dquorate.thorough=" + Campaigns.areThorough(),
            option)
        .redirectError(ProcessBuilder.Redirect.DISCARD);
    return ChildProcess.run(jvm, ChildProcess.NO_LIMIT).lines().toList();
  }
}
