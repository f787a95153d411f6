// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The public methods of {@link Simulation}. */
@Tag("slow")
@Tag("clockless")
final class SimulationApiTest {
  /** Line of a plan that lacks a value. */
  private static final String WRONG_LINE = "50.000ms crash server=n1";

  private static Simulation<Long, Long, Sum> of(SumWorkload workload) {
    return Simulation.of(workload);
  }

  /** Returns a simulation of state machines that depend on a shared variable. */
  private static Simulation<Long, Long, Sum> nondeterministic() {
    AtomicLong shared = new AtomicLong();
    return of(new SumWorkload(() -> Sum.of(command -> shared.incrementAndGet())))
        .nodes(3);
  }

  @Test
  @DisplayName("a correct state machine passes")
  @Tag("thorough")
  void correct() {
    int seeds = Campaigns.size(3, 10);
    SimulationReport report = of(new SumWorkload(Sum::correct)).seeds(1, seeds).run();
    report.requireNoFailures();
    assertThat(report.runs()).isEqualTo(seeds);
    assertThat(report.events()).isGreaterThan(10_000);
    assertThat(report.checks()).isGreaterThan(report.events());
    assertThat(report.virtualNanos()).isGreaterThan(30_000_000_000L);
    assertThat(report.faults().get("crash")).isPositive();
    assertThat(report.operations().get("propose")).isPositive();
    assertThat(report.toString()).startsWith(seeds + " seeds, ").contains(": nothing found\n");
  }

  @Test
  @DisplayName("every seed finds a state machine that is not deterministic, as a failure of I5")
  void nondeterministicIsFound() {
    SimulationReport report = nondeterministic().seeds(1, 5).run();
    assertThat(report.failures()).hasSize(5).allSatisfy(failure -> {
      assertThat(failure.property()).isEqualTo("I5");
      assertThat(failure.what()).contains("has another state after index");
      assertThat(failure.virtualNanos()).isPositive();
    });
    assertThat(report.failures())
        .extracting(SimulationReport.Failure::seed)
        .containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(report.toString()).contains(": 5 failed\n");
  }

  @Test
  @DisplayName("the plan of a failure is short and fails again in the same way")
  @Tag("thorough")
  void replay() {
    Simulation<Long, Long, Sum> simulation =
        of(new SumWorkload(Sum::forgetful)).nodes(3).withoutCpuLimit();
    SimulationReport.Failure first =
        simulation.seeds(1, Campaigns.size(3, 10)).run().failures().get(0);
    assertThat(first.property()).isEqualTo("I5");
    assertThat(first.plan().lines().count()).isLessThan(30);

    SimulationReport again = simulation.replay(first.plan());
    assertThat(again.runs()).isEqualTo(1);
    assertThat(again.failures()).hasSize(1);
    assertThat(again.failures().get(0))
        .returns(first.seed(), SimulationReport.Failure::seed)
        .returns("I5", SimulationReport.Failure::property)
        .returns(first.plan(), SimulationReport.Failure::plan);
    assertThat(simulation.replay(first.plan()).failures()).isEqualTo(again.failures());

    of(new SumWorkload(Sum::correct)).replay(first.plan()).requireNoFailures();
  }

  @Test
  @DisplayName("only the first failure of a property gets a smaller plan")
  void laterFailuresAreNotShrunk() {
    List<SimulationReport.Failure> failures =
        nondeterministic().withoutCpuLimit().seeds(1, 2).run().failures();
    assertThat(failures.get(0).plan().lines().count()).isLessThan(10);
    assertThat(failures.get(1).plan().lines().count()).isGreaterThan(20);
    assertThat(nondeterministic().replay(failures.get(1).plan()).failures()).hasSize(1);
  }

  @Test
  @EnabledIf("io.quorate.testing.Campaigns#areThorough")
  @DisplayName("a failure shows two states that differ, and their last steps")
  void statesAreShown() {
    SimulationReport report = of(new SumWorkload(Sum::forgetful)).seeds(1, 10).run();
    assertThat(report.failures().get(0).what())
        .containsPattern("n\\d has another state after index \\d+ than")
        .containsPattern(": by a snapshot to State\\[value=\\d+, commands=0\\]")
        .containsPattern(": by \\d+ to State\\[value=\\d+, commands=[1-9]");
  }

  @Test
  @DisplayName("a failure contains the last lines that the simulated servers logged")
  void logIsShown() {
    SimulationReport report = nondeterministic().seeds(1, 1).run();
    assertThat(report.failures().get(0).servers())
        .containsPattern("\\d ms  INFO n\\d(/g\\d)? is LEADER in term 1");
  }

  @Test
  @DisplayName("if the plan does not repeat a failure, the failure explains possible reasons")
  @Tag("thorough")
  void notRepeatable() {
    AtomicInteger started = new AtomicInteger();
    SimulationReport report = of(new SumWorkload(
            () -> started.incrementAndGet() == 1 ? Sum.of(command -> command + 1) : Sum.correct()))
        .nodes(3)
        .seeds(1, 1)
        .run();
    assertThat(report.failures())
        .singleElement()
        .satisfies(failure -> assertThat(failure.what())
            .contains("has another state after index")
            .endsWith("on random numbers, on identity hash codes or on another thread."));
  }

  @Test
  @DisplayName("requireNoFailures names the seed, the failure and the plan")
  void requireNoFailures() {
    SimulationReport report = nondeterministic().seeds(7, 8).run();
    SimulationReport.Failure first = report.failures().get(0);
    assertThatThrownBy(report::requireNoFailures)
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("2 of 2 runs failed, the first with seed 7 at ")
        .hasMessageContaining("I5 " + first.what())
        .hasMessageContaining("Servers:\n" + first.servers())
        .hasMessageEndingWith("Plan:\n" + first.plan());
  }

  @Test
  @DisplayName("wrong arguments are refused")
  void refused() {
    Simulation<Long, Long, Sum> simulation = of(new SumWorkload(Sum::correct));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> simulation.seeds(5, 1))
        .withMessage("the first seed 5 is greater than the last seed 1");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> simulation.nodes(0))
        .withMessage("the number of voters must be 1 to 9, not 0");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> simulation.nodes(10))
        .withMessage("the number of voters must be 1 to 9, not 10");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> simulation.replay("rubbish"))
        .withMessageStartingWith("not a plan: line 1: 'rubbish'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> simulation.replay(""))
        .withMessage("not a plan: there is no line of settings");
    String plan = nondeterministic().seeds(1, 1).run().failures().get(0).plan() + WRONG_LINE;
    assertThatIllegalArgumentException()
        .isThrownBy(() -> simulation.replay(plan))
        .withMessage("not a plan: line " + plan.lines().count() + ": crash lacks keep");
  }

  @Test
  @DisplayName("a simulation can end with the greatest seed")
  @Tag("thorough")
  void lastSeed() {
    assertThat(of(new SumWorkload(Sum::correct))
            .seeds(Long.MAX_VALUE, Long.MAX_VALUE)
            .run()
            .runs())
        .isEqualTo(1);
  }

  /** Clients that always propose the same text. */
  private record Texts(StateMachine<String, Integer> machine, String text)
      implements Workload<String, Integer, StateMachine<String, Integer>> {
    @Override
    public StateMachine<String, Integer> stateMachine() {
      return machine;
    }

    @Override
    public Codec<String> codec() {
      return Codec.utf8();
    }

    @Override
    public String command(RandomGenerator random, long number) {
      return text;
    }

    static int length(Entry<String> entry) {
      return entry.command().length();
    }
  }

  @Test
  @DisplayName("a command may have 1 KiB; a larger one ends the simulation and names the seed")
  @Tag("thorough")
  void commandsOfOneKiB() {
    Simulation.of(new Texts(Texts::length, "x".repeat(1024)))
        .seeds(1, Campaigns.size(1, 2))
        .run()
        .requireNoFailures();
    assertThatIllegalStateException()
        .isThrownBy(() -> Simulation.of(new Texts(Texts::length, "x".repeat(1025)))
            .seeds(4, 5)
            .run())
        .withMessageStartingWith("the run of seed 4 ended early: ")
        .withMessageContaining("more than");
  }

  @Test
  @DisplayName(
      "if every state machine throws for a command, the command fails and the simulation passes")
  @Tag("thorough")
  void throwingStateMachine() {
    AtomicInteger thrown = new AtomicInteger();
    SimulationReport report = Simulation.of(new Texts(
            entry -> {
              if (entry.index() % 17 == 0) {
                thrown.incrementAndGet();
                throw new ArithmeticException("too hard");
              }
              return 1;
            },
            "x"))
        .seeds(1, Campaigns.size(1, 3))
        .run();
    report.requireNoFailures();
    assertThat(thrown).hasPositiveValue();
  }

  @Test
  @DisplayName("a state machine that throws on only one server is found")
  @Tag("thorough")
  void throwingOnOneServer() {
    AtomicInteger calls = new AtomicInteger();
    // The rarer the exception, the more runs the search for the smallest plan needs.
    int period = Campaigns.size(7, 100);
    SimulationReport report = Simulation.of(new Texts(
            entry -> {
              if (calls.incrementAndGet() % period == 0) {
                throw new ArithmeticException("too hard");
              }
              return 1;
            },
            "x"))
        .seeds(1, 1)
        .run();
    assertThat(report.failures()).singleElement().satisfies(failure -> {
      assertThat(failure.property()).isEqualTo("X1");
      assertThat(failure.what()).contains("too hard");
    });
  }

  @Test
  @DisplayName("several threads can run a simulation at the same time, and all get the same result")
  @Tag("thorough")
  void immutable() {
    Simulation<Long, Long, Sum> simulation =
        of(new SumWorkload(Sum::correct)).seeds(1, Campaigns.size(1, 2));
    long alone = simulation.run().events();
    assertThatCode(() -> assertThat(
                Campaigns.size(List.of(1, 2), List.of(1, 2, 3, 4)).parallelStream()
                    .map(_ -> simulation.run().events())
                    .distinct()
                    .toList())
            .containsExactly(alone))
        .doesNotThrowAnyException();
  }
}
