// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

/** A parsed command of a scenario. */
@FunctionalInterface
public interface ScenarioCommand {
  /**
   * Runs the command.
   *
   * @throws io.quorate.testing.scenario.cluster.ScenarioFailure if the command fails the scenario
   */
  void run(ScenarioContext context);
}
