// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

/**
 * A row of the table in {@link MisbehavingApplications}.
 *
 * @param finding the code of the defect that this row would have found, or an empty string
 * @param code the code that misbehaves
 */
record MisbehaviourCase(
    String finding, UserCode code, Misbehaviour misbehaviour, Who who, Outcome outcome) {
  /** The servers whose application misbehaves. */
  enum Who {
    LEADER("the leader"),
    FOLLOWER("a follower"),
    ALL("all servers");

    private final String words;

    Who(String words) {
      this.words = words;
    }
  }

  /** The expected outcome. */
  enum Outcome {
    CALLER_GETS_IT("its caller gets the exception"),
    SNAPSHOT_FAILS("only this snapshot fails"),
    STOPS("this server alone stops"),
    START_FAILS("the start fails, and the next one succeeds"),
    OTHER_LEADS("another server leads"),
    GOES_ON("no caller notices");

    private final String words;

    Outcome(String words) {
      this.words = words;
    }
  }

  /** Returns the time limits. A row with elections must hold whichever server leads. */
  Timing timing() {
    boolean changesLeader = outcome == Outcome.OTHER_LEADS
        || (outcome == Outcome.STOPS && who == Who.LEADER)
        || misbehaviour == Misbehaviour.CALL_NODE;
    return changesLeader ? Timing.FAILOVER : Timing.STEADY;
  }

  @Override
  public String toString() {
    String prefix = finding.isEmpty() ? "" : "finding " + finding + ": ";
    return prefix + code + " on " + who.words + " " + misbehaviour + ": " + outcome.words;
  }
}
