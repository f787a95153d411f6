// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.NoLeaderFailure;
import io.quorate.testing.scenario.cluster.ScenarioFailure;

/**
 * An expectation that is checked after every step.
 *
 * @param text the line that declares the expectation
 * @param always true if the expectation must always hold, false if it must never hold
 */
record StandingExpectation(String text, Expectation expectation, boolean always) {
  /** Fails the scenario if the expectation is violated. */
  void check(ScenarioContext context) {
    Expectation.Outcome outcome = evaluate(expectation, context);
    if (outcome.holds() != always) {
      throw new ScenarioFailure(text + ": " + outcome.actual());
    }
  }

  /** Checks an expectation. If it refers to the leader and no node leads, it does not hold. */
  static Expectation.Outcome evaluate(Expectation expectation, ScenarioContext context) {
    try {
      return expectation.evaluate(context);
    } catch (NoLeaderFailure e) {
      return new Expectation.Outcome(false, String.valueOf(e.getMessage()));
    }
  }
}
