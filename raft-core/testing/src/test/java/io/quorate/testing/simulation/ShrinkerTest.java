// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Sum;
import io.quorate.testing.SumWorkload;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.PlanRunner.Failure;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ShrinkerTest {
  private static final int PLENTY = 1000;

  /** Its state machine forgets data in snapshots. The states differ after a restart. */
  private final PlanRunner<?, ?, ?> runner = new PlanRunner<>(_ -> new SumWorkload(Sum::forgetful));

  private Plan plan;
  private Failure failure;

  @BeforeEach
  void findFailingPlan() {
    long seed = 1;
    plan = PlanGenerator.generate(seed, 3);
    while (failureOf(plan).isEmpty()) {
      seed++;
      plan = PlanGenerator.generate(seed, 3);
    }
    failure = failureOf(plan).orElseThrow();
  }

  /** Returns the failure of a plan if two states differ in the first phase of the run. */
  private Optional<Failure> failureOf(Plan candidate) {
    long chaos = candidate.settings().chaosNanos();
    return runner
        .play(candidate, new Tally(), new Trace())
        .filter(found -> found.property() == Property.STATE_MACHINE_SAFETY)
        .filter(found -> found.virtualNanos() <= chaos);
  }

  @Test
  @DisplayName("the smallest plan still fails, needs each of its events, and is much shorter")
  @Tag("thorough")
  void smallest() {
    Plan smallest = new Shrinker(runner, plan, failure, PLENTY).shrink();

    assertThat(smallest.settings()).isEqualTo(plan.settings());
    assertThat(plan.events()).containsAll(smallest.events()).hasSizeGreaterThan(40);
    assertThat(smallest.events()).hasSizeLessThan(plan.events().size() / 10);
    assertThat(failureOf(smallest)).isPresent();
    for (int i = 0; i < smallest.events().size(); i++) {
      List<Plan.Event> fewer = new ArrayList<>(smallest.events());
      fewer.remove(i);
      assertThat(failureOf(smallest.with(fewer))).isEmpty();
    }
  }

  @Test
  @DisplayName("the shrinker stops after the allowed number of runs with a plan that fails")
  void bounded() {
    Shrinker shrinker = new Shrinker(runner, plan, failure, 4);
    Plan smaller = shrinker.shrink();
    assertThat(shrinker.runs()).isEqualTo(4);
    assertThat(failureOf(smaller)).isPresent();

    Shrinker withoutTime = new Shrinker(runner, plan, failure, PLENTY, Duration.ZERO);
    assertThat(withoutTime.shrink()).isEqualTo(plan);
    assertThat(withoutTime.runs()).isZero();
  }

  @Test
  @DisplayName("a plan stays the same if no smaller plan violates the same property")
  @Tag("thorough")
  void otherProperty() {
    Failure other = new Failure(Property.ELECTION_SAFETY, "", failure.virtualNanos(), "", null);
    Plan same = new Shrinker(runner, plan, other, 10).shrink();
    assertThat(same).isEqualTo(plan);
  }
}
