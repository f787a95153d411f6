// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;

/**
 * Properties that hold after every step of a server (paper, figure 3). The core always checks them,
 * so a check takes constant time for each follower, and allocates nothing.
 *
 * <p>A violation is no {@code ProtocolViolation}, after which the core would still return the
 * effects of its batch. The error makes the runtime stop the node and drop those messages and
 * writes, because they may come from the broken state.
 */
final class Invariants {
  private Invariants() {}

  /** Throws an AssertionError that describes the state if an invariant is broken. */
  static void check(NodeState state, boolean restoring) {
    long last = state.log.lastIndex();
    require(
        restoring || state.log.base().index() <= state.lastApplied,
        "applied below the base",
        state);
    require(state.lastApplied <= state.commitIndex, "applied beyond commit", state);
    require(state.commitIndex <= last, "commit beyond the log", state);
    require(state.persistence.durableIndex() <= last, "durable beyond the log", state);
    require(state.log.termAt(last) <= state.currentTerm, "an entry of a later term", state);
    if (state.role instanceof Leader leader) {
      require(state.self.equals(state.votedFor), "leads without its own vote", state);
      for (int i = 0; i < leader.followers.size(); i++) {
        Progress follower = leader.followers.get(i);
        require(follower.matchIndex() < follower.nextIndex(), "match not below next", state);
        require(follower.nextIndex() <= last + 1, "next beyond the log", state);
      }
    }
  }

  private static void require(boolean condition, String what, NodeState state) {
    if (!condition) {
      throw new AssertionError("broken invariant: " + what
          + ": "
          + state.self
          + " "
          + state.role.kind()
          + " t"
          + state.currentTerm
          + " log "
          + state.log.base()
          + ".."
          + state.log.last()
          + " durable "
          + state.persistence.durableIndex()
          + " commit "
          + state.commitIndex
          + " applied "
          + state.lastApplied);
    }
  }
}
