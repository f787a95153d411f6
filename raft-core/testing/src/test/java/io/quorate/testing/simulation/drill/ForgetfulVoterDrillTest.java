// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.testing.Campaigns;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.testing.simulation.store.StoreWorkload;
import io.quorate.testing.simulation.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the drill without the faults and the drills that precede it in the simulation, which allows
 * many more seeds. {@code -Dforgetful.first} and {@code -Dforgetful.seeds} choose them.
 */
@NullMarked
@Tag("slow")
@Tag("clockless")
class ForgetfulVoterDrillTest {
  private static final long FIRST = Long.getLong("forgetful.first", 1);
  private static final long SEEDS = Long.getLong("forgetful.seeds", Campaigns.size(20, 1000));

  private final Tally tally = new Tally();

  @Test
  void nothingIsLostWhileTheOthersReturnWithinTheWait() throws IOException {
    playAll(config -> config);
    assertThat(tally.outcomes())
        .containsKeys("drill: an older disk", "drill: a damaged last batch");
  }

  @Test
  void aCommittedEntryIsLostWithoutTheWait() {
    assertThatThrownBy(() -> playAll(config -> config.restartWait(Duration.ZERO)))
        .cause()
        .isInstanceOfSatisfying(
            InvariantViolation.class,
            violation -> assertThat(violation.property())
                .isIn(
                    Property.LEADER_COMPLETENESS, Property.ELECTION_SAFETY, Property.LOG_MATCHING));
  }

  private void playAll(UnaryOperator<RaftConfig.Builder> change) throws IOException {
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      Plan plan = PlanGenerator.generate(seed, seed % 3 == 0 ? 5 : 3).with(List.of());
      if (plan.settings().preVote()) {
        try {
          play(new World<>(plan, new StoreWorkload(plan.settings()), tally, new Trace()), change);
        } catch (InvariantViolation e) {
          throw new AssertionError("-Dforgetful.first=" + seed + ": " + e.getMessage(), e);
        }
      }
    }
  }

  private static <C, R, S extends StateMachine<C, R>> void play(
      World<C, R, S> world, UnaryOperator<RaftConfig.Builder> change) throws IOException {
    world.clients().run().database().mend();
    world.start();
    world.servers().mend();
    for (var server : world.servers().all()) {
      server.configure(change.apply(world.settings().config().toBuilder()).build());
      world.servers().restart(server);
    }
    for (var group : world.groups()) {
      HealthyCluster<C, R, S> each = new HealthyCluster<>(world, group, Set.of());
      each.awaitCommit();
      each.awaitAgreement();
    }
    HealthyCluster<C, R, S> cluster = new HealthyCluster<>(world, world.group(), Set.of());
    new ForgetfulVoterDrill<>(world, cluster, Set.of()).run();
    world.checkHistories();
  }
}
