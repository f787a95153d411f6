// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

/** A command refers to the leader, but no node leads. */
public final class NoLeaderFailure extends ScenarioFailure {
  private static final long serialVersionUID = 1L;

  public NoLeaderFailure() {
    super("no node leads");
  }
}
