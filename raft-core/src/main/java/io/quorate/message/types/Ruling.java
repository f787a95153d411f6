// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.StateDigest;

/**
 * The last conclusion about the state of a server.
 *
 * @param digest digest of that server on which the conclusion rests. Without a mark, a majority
 *     agrees with it.
 */
public record Ruling(StateDigest digest, Blame blame) {
  /** The ruling about a state that was never compared. */
  public static final Ruling NONE = new Ruling(StateDigest.NONE, Blame.NONE);

  /** The reason why a server is marked as diverged, so that its state counts as wrong. */
  public enum Blame {
    /** The state does not count as wrong. */
    NONE,
    /** A majority of the voters with state machines agree on another state. */
    OUTVOTED,
    /** No majority agrees, and the state differs from that of a voter that has not restarted. */
    RESTARTED
  }

  /** Returns whether the server is marked as diverged. */
  public boolean blames() {
    return blame != Blame.NONE;
  }
}
