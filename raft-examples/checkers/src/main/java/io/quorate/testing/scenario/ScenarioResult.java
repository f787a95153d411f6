// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario;

import java.util.List;

/** Result of playing a scenario. */
public sealed interface ScenarioResult {

  /** All expectations of the scenario were met. */
  record Passed() implements ScenarioResult {}

  /**
   * A line of the scenario failed.
   *
   * @param line number of the line, starting at 1
   * @param states state of each node after the failure, one line per node
   */
  record Failed(int line, String reason, List<String> states) implements ScenarioResult {
    public Failed {
      states = List.copyOf(states);
    }
  }
}
