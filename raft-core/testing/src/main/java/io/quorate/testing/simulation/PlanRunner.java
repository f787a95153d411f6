// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation;

import io.quorate.StateMachine;
import io.quorate.testing.Workload;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.drill.Healing;
import io.quorate.testing.simulation.drill.WrongClusterDrill;
import io.quorate.testing.simulation.load.LoadDrills;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.testing.simulation.world.World;
import io.quorate.text.SafeLogger;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Plays plans with a workload.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 * @param <S> type of the state machine under test
 */
public final class PlanRunner<C, R, S extends StateMachine<C, R>> {
  /**
   * The failure that ended a run.
   *
   * @param virtualNanos time of the failure since the beginning of the run
   * @param servers status of all servers at that time, one per line
   * @param thrown exception of the workload or the simulator, if this ended the run
   */
  public record Failure(
      Property property,
      String what,
      long virtualNanos,
      String servers,
      @Nullable Throwable thrown) {}

  private final Function<Settings, Workload<C, R, S>> workloads;

  /** Creates a runner. The function returns the workload for the settings of a run. */
  public PlanRunner(Function<Settings, Workload<C, R, S>> workloads) {
    this.workloads = workloads;
  }

  /** Plays a plan to its end or to the first failure. */
  public Optional<Failure> play(Plan plan, Tally tally, Trace trace) {
    tally.drew(plan.settings());
    World<C, R, S> world = new World<>(plan, workloads.apply(plan.settings()), tally, trace);
    try {
      SafeLogger.redirect(world::logged, () -> run(world));
      return Optional.empty();
    } catch (InvariantViolation violation) {
      return Optional.of(new Failure(
          violation.property(),
          String.valueOf(violation.getMessage()),
          world.now(),
          world.describe(),
          null));
    } catch (RuntimeException | AssertionError e) {
      return Optional.of(new Failure(
          Property.NO_UNEXPECTED_STOP,
          "the run broke off: " + e,
          world.now(),
          world.describe(),
          e));
    } finally {
      world.close();
    }
  }

  private void run(World<C, R, S> world) {
    world.start();
    WrongClusterDrill wrongCluster =
        world.settings().has(RunFeature.TWIN_CLUSTER) ? new WrongClusterDrill(world) : null;
    if (wrongCluster != null) {
      wrongCluster.begin();
    }
    world.runChaos();
    new Healing<>(world).run();
    if (wrongCluster != null) {
      wrongCluster.finish();
    }
    world.checkHistories();
    LoadDrills.run(world.settings(), world::say);
  }
}
