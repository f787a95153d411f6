// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.StateMachine;
import io.quorate.testing.simulation.run.Tally;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Result of a {@link Simulation}. */
public final class SimulationReport {
  private final Tally tally;
  private final List<Failure> failures;

  SimulationReport(Tally tally, List<Failure> failures) {
    this.tally = tally;
    this.failures = List.copyOf(failures);
  }

  /**
   * A run that broke a property.
   *
   * @param seed the seed of the run
   * @param property the id of the property, for example {@code I5} if two state machines differ
   * @param what a description of the failure
   * @param virtualNanos the virtual time of the failure since the start of the run
   * @param servers the state of each server at that time, and the last lines that the servers
   *     logged
   * @param plan the events of the run, for {@link Simulation#replay}. The first failure of each
   *     property has the smallest plan that the simulation found.
   */
  public record Failure(
      long seed, String property, String what, long virtualNanos, String servers, String plan) {}

  /** Returns the failures in the order of their seeds. */
  public List<Failure> failures() {
    return failures;
  }

  /** Returns the number of runs. */
  public long runs() {
    return tally.runs();
  }

  /** Returns the number of inputs that all servers processed. */
  public long events() {
    return tally.events();
  }

  /** Returns the number of times that a property was checked. */
  public long checks() {
    return tally.checks();
  }

  /** Returns the virtual time of all runs together, in nanoseconds. */
  public long virtualNanos() {
    return tally.virtualNanos();
  }

  /**
   * Returns the number of client histories that were linearizable. Each group of a run has one.
   *
   * <p>Some runs let servers with different releases disagree about a command, which the cluster
   * then undoes. Such a history is checked without the answers that depend on this command, and
   * does not count here.
   */
  public long histories() {
    return tally.histories();
  }

  /** Returns how often requests and histories ended in each way. */
  Map<String, Long> outcomes() {
    return tally.outcomes();
  }

  /** Returns how many runs had each feature. */
  Map<String, Long> features() {
    return tally.features();
  }

  /** Returns the number of faults of each kind. */
  public Map<String, Long> faults() {
    return Collections.unmodifiableMap(new TreeMap<>(tally.faults()));
  }

  /**
   * Returns the number of operations of each kind that clients and operators started.
   *
   * <p>{@code upgrade} and {@code propose-new} concern releases that the simulation makes up around
   * your state machine, and so may {@code raise-version}. They test Quorate, and not your releases.
   * {@link #calls} says what your code has seen.
   */
  public Map<String, Long> operations() {
    return Collections.unmodifiableMap(new TreeMap<>(tally.operations()));
  }

  /**
   * Returns how often the methods of your state machine were exercised.
   *
   * <ul>
   *   <li>{@code apply}, {@code snapshot} and {@code restore}. If {@link StateMachine#version} is
   *       above 1, keys such as {@code apply at version 2} exist for each version that they saw.
   *   <li>{@code version}, {@code validate} and {@code validate refused}.
   *   <li>{@code digest}, {@code digest compared} and {@code digest compared after restore}.
   *   <li>{@code lastApplied}.
   * </ul>
   *
   * <p>A call does not count if it returns no capture, {@code NO_DIGEST} or {@code NOT_DURABLE}.
   */
  public Map<String, Long> calls() {
    return new HookCoverage(tally).calls();
  }

  /**
   * Returns what these runs say nothing about, and why, in one line each. The texts are for people,
   * and can change.
   */
  public List<String> notTested() {
    return new HookCoverage(tally).notTested();
  }

  /**
   * Fails if a run has failed.
   *
   * @throws AssertionError if a run has failed; the message describes the first failure and
   *     contains its plan
   */
  public void requireNoFailures() {
    if (!failures.isEmpty()) {
      Failure first = failures.get(0);
      throw new AssertionError(failures.size() + " of " + runs()
          + " runs failed, the first with seed "
          + first.seed() + " at " + first.virtualNanos() / 1_000_000 + " ms: " + first.property()
          + " " + first.what() + "\nServers:\n" + first.servers() + "Plan:\n" + first.plan());
    }
  }

  /**
   * Returns a line with the size of the simulation and the number of failures. Further lines have
   * the {@link #calls}, and what was {@linkplain #notTested not tested}.
   */
  @Override
  public String toString() {
    String outcome = failures.isEmpty() ? "nothing found" : failures.size() + " failed";
    return SimulationSummary.size(tally) + ": " + outcome + "\n" + new HookCoverage(tally);
  }
}
