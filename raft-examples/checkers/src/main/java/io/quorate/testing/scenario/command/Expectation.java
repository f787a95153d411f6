// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

/** A condition on the state of a cluster. */
@FunctionalInterface
interface Expectation {
  /**
   * Result of checking an expectation.
   *
   * @param actual the state that was found, for the error message
   */
  record Outcome(boolean holds, String actual) {}

  /** Checks the expectation without changing the cluster. */
  Outcome evaluate(ScenarioContext context);

  /** Returns the opposite expectation. */
  default Expectation negated() {
    return context -> {
      Outcome outcome = evaluate(context);
      return new Outcome(!outcome.holds(), outcome.actual());
    };
  }
}
