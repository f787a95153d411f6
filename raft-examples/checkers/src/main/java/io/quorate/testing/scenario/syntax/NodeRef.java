// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

/**
 * Reference to a node in a scenario: the name of the node, or the word {@code leader}. That word
 * means the leader of the highest term at the time when the command runs.
 */
public record NodeRef(String name) {
  /** Word that refers to the current leader. */
  public static final String LEADER = "leader";

  /** Returns whether this refers to the current leader. */
  public boolean isLeader() {
    return name.equals(LEADER);
  }

  @Override
  public String toString() {
    return name;
  }
}
