// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.StateMachine;
import io.quorate.testing.simulation.PlanRunner;
import io.quorate.testing.simulation.PlanRunner.Failure;
import io.quorate.testing.simulation.Shrinker;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.PlanException;
import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Tests your state machine in simulated clusters. Each seed makes one run, in virtual time and on
 * the caller's thread:
 *
 * <pre>{@code
 * SimulationReport report = Simulation.of(new MyWorkload()).seeds(1, 200).run();
 * report.requireNoFailures();
 * }</pre>
 *
 * <p>A seed decides everything about its run:
 *
 * <ul>
 *   <li>the size of the cluster and its settings;
 *   <li>faults of the network: it loses, delays, duplicates and reorders messages, and cuts servers
 *       off;
 *   <li>faults of servers: processes crash, disks hang, fill up or lose data, and clocks jump;
 *   <li>operations: servers join and leave, leadership moves, and snapshots are taken;
 *   <li>the commands and queries of the clients.
 * </ul>
 *
 * <p>After each event, the simulation checks the safety properties of Raft and compares the states
 * of all state machines. At the end it repairs everything, and the cluster must work again. A
 * majority always keeps its disks, because no protocol can survive that loss.
 *
 * <p>It also calls and checks {@code validate}, {@code digest}, {@code version} and
 * {@code lastApplied} of your state machine. All servers run the same release of your code. The
 * report says what was {@linkplain SimulationReport#notTested not tested}.
 *
 * <p>The same seed gives the same run on every JVM if the workload depends only on its arguments. A
 * state machine that depends on anything else fails the simulation, because its replicas differ.
 *
 * <p>Each simulation logs its report. The log lines of the simulated servers appear only in a
 * {@linkplain SimulationReport.Failure failure}.
 *
 * <p>A command may have up to 1 KiB. Immutable and thread-safe.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 * @param <S> type of the state machine
 */
public final class Simulation<C, R, S extends StateMachine<C, R>> {
  private static final SafeLogger LOG = SafeLogger.limited(Simulation.class);
  private static final int MAX_SHRINKING_RUNS = 500;
  private static final Duration MAX_SHRINKING_CPU = Duration.ofSeconds(15);
  private static final String NOT_REPEATABLE = "\nThe same plan does not always fail. Something"
      + " depends on a clock, on random numbers, on identity hash codes or on another thread.";

  private final Function<Settings, Workload<C, R, S>> workloads;
  private final BiFunction<Long, Integer, Plan> plans;
  private final long firstSeed;
  private final long lastSeed;

  /** Number of voters at the start, or 0 if the seed decides. */
  private final int nodes;

  private final Duration shrinkingCpu;

  private Simulation(
      Function<Settings, Workload<C, R, S>> workloads,
      BiFunction<Long, Integer, Plan> plans,
      long firstSeed,
      long lastSeed,
      int nodes,
      Duration shrinkingCpu) {
    this.workloads = workloads;
    this.plans = plans;
    this.firstSeed = firstSeed;
    this.lastSeed = lastSeed;
    this.nodes = nodes;
    this.shrinkingCpu = shrinkingCpu;
  }

  /** Returns a simulation of the seeds 1 to 100, which also decide the sizes of the clusters. */
  public static <C, R, S extends StateMachine<C, R>> Simulation<C, R, S> of(
      Workload<C, R, S> workload) {
    return new Simulation<>(
        settings -> workload, PlanGenerator::generate, 1, 100, 0, MAX_SHRINKING_CPU);
  }

  /**
   * Returns a simulation of the library itself, whose workload depends on the settings of the run.
   */
  static <C, R, S extends StateMachine<C, R>> Simulation<C, R, S> of(
      Function<Settings, Workload<C, R, S>> workloads) {
    return new Simulation<>(
        workloads, PlanGenerator::generateWithLoad, 1, 100, 0, MAX_SHRINKING_CPU);
  }

  /** Returns a simulation of all seeds from the first to the last one. */
  public Simulation<C, R, S> seeds(long first, long last) {
    if (last < first) {
      throw new IllegalArgumentException(
          "the first seed " + first + " is greater than the last seed " + last);
    }
    return new Simulation<>(workloads, plans, first, last, nodes, shrinkingCpu);
  }

  /** Returns a simulation whose clusters all start with this number of voters. */
  public Simulation<C, R, S> nodes(int voters) {
    if (voters < 1 || voters > 9) {
      throw new IllegalArgumentException("the number of voters must be 1 to 9, not " + voters);
    }
    return new Simulation<>(workloads, plans, firstSeed, lastSeed, voters, shrinkingCpu);
  }

  /** Returns a simulation whose shrunk plans do not depend on the speed of the machine. */
  Simulation<C, R, S> withoutCpuLimit() {
    return new Simulation<>(
        workloads, plans, firstSeed, lastSeed, nodes, Duration.ofNanos(Long.MAX_VALUE));
  }

  /**
   * Runs all seeds. For the first failure of each property, the simulation logs a warning at once,
   * and then searches for the few events that cause it. That search ends after 500 further runs or
   * 15 s of CPU time, with the smallest plan so far.
   *
   * @throws IllegalStateException if the workload throws an exception; the message names the seed
   */
  public SimulationReport run() {
    Tally tally = new Tally();
    List<SimulationReport.Failure> failures = new ArrayList<>();
    LongStream.rangeClosed(firstSeed, lastSeed)
        .forEach(seed -> play(plans.apply(seed, nodes), tally, failures));
    return report(tally, failures);
  }

  /**
   * Repeats a failure.
   *
   * @param plan the plan of the {@linkplain SimulationReport.Failure failure}
   * @throws IllegalArgumentException if the text is not a plan; the message names the line
   */
  public SimulationReport replay(String plan) {
    Tally tally = new Tally();
    List<SimulationReport.Failure> failures = new ArrayList<>();
    try {
      play(Plan.parse(plan.lines().toList()), tally, failures);
    } catch (PlanException e) {
      throw new IllegalArgumentException("not a plan: " + e.getMessage(), e);
    }
    return report(tally, failures);
  }

  private static SimulationReport report(Tally tally, List<SimulationReport.Failure> failures) {
    SimulationReport report = new SimulationReport(tally, failures);
    report.toString().lines().forEach(line -> LOG.info("{}", line));
    return report;
  }

  private void play(Plan plan, Tally tally, List<SimulationReport.Failure> failures) {
    PlanRunner<C, R, S> runner = new PlanRunner<>(workloads);
    runner.play(plan, tally, new Trace()).ifPresent(failure -> {
      if (failure.thrown() != null) {
        throw new IllegalStateException(
            "the run of seed " + plan.settings().seed() + " ended early: " + failure.thrown(),
            failure.thrown());
      }
      boolean known = failures.stream()
          .anyMatch(other -> other.property().equals(failure.property().id()));
      failures.add(known ? report(plan, failure, failure.what()) : explain(runner, plan, failure));
    });
  }

  /** Shrinks the plan of a failure, and reports how the smallest plan fails. */
  private SimulationReport.Failure explain(PlanRunner<C, R, S> runner, Plan plan, Failure failure) {
    Optional<Failure> repeated = again(runner, plan, failure);
    LOG.warn(
        "seed {} failed, and its plan is shrunk next: {} {}",
        plan.settings().seed(),
        failure.property().id(),
        repeated.orElse(failure).what());
    return repeated
        .map(_ -> new Shrinker(runner, plan, failure, MAX_SHRINKING_RUNS, shrinkingCpu).shrink())
        .flatMap(smallest ->
            again(runner, smallest, failure).map(again -> report(smallest, again, again.what())))
        .orElseGet(() -> report(plan, failure, failure.what() + NOT_REPEATABLE));
  }

  /** Plays a failed plan again, this time with the states of the servers in the description. */
  private Optional<Failure> again(PlanRunner<C, R, S> runner, Plan plan, Failure failure) {
    return runner
        .play(plan, new Tally(), new Trace(line -> {}))
        .filter(again -> again.property().equals(failure.property()));
  }

  private static SimulationReport.Failure report(Plan plan, Failure failure, String what) {
    return new SimulationReport.Failure(
        plan.settings().seed(),
        failure.property().id(),
        what,
        failure.virtualNanos(),
        failure.servers(),
        plan.toString());
  }
}
