// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

/**
 * A moment that an event can wait for. Most rules of Raft protect a moment that lasts only as long
 * as a message travels. A time that is drawn beforehand almost never hits it.
 */
public enum Moment {
  /** A server starts an election. */
  CAMPAIGNS,
  /** A server becomes leader. */
  ELECTED,
  /** A leader appends a configuration to its log. */
  CONFIGURES,
  /** A leader asks a voter to campaign at once. */
  HANDS_OVER,
  /** A server removes entries from the end of its log. */
  TRUNCATES,
  /** A leader reads entries from its disk for a follower that is behind. */
  LOADS,
  /** A server restores its state machine from a snapshot. */
  RESTORES,
  /** A follower asks the voters to support it against a slow leader. */
  CHALLENGES
}
