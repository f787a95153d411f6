// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.ClusterConfiguration;

/** The outcome of a membership change. */
public sealed interface ChangeOutcome {
  /**
   * The change is committed. If it led through a joint configuration, that one has been left,
   * unless the caller asked to stay in it.
   *
   * @param configuration members of the cluster after the change
   */
  record Done(ClusterConfiguration configuration) implements ChangeOutcome {}

  /** The leader refused the change, and nothing changed. */
  record Refused(String reason) implements ChangeOutcome {}

  /** This server does not lead, and nothing changed. */
  record NotLeader() implements ChangeOutcome {}

  /**
   * New voters did not catch up with the log, or too few answered. The leader has removed the
   * learners that it had added for this change, and nothing else changed.
   */
  record GivenUp(String reason) implements ChangeOutcome {}

  /** The server lost its leadership. The next leader may complete the change or drop it. */
  record Unknown() implements ChangeOutcome {}
}
