// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

/**
 * Ends a scenario, because a command is impossible, an expectation is not met or a core misbehaves.
 */
public class ScenarioFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ScenarioFailure(String reason) {
    super(reason);
  }

  public ScenarioFailure(String reason, Throwable cause) {
    super(reason, cause);
  }
}
