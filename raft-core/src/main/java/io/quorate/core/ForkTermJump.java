// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.ForceRequest;
import io.quorate.message.Message;
import io.quorate.model.Fork;
import org.jspecify.annotations.NullMarked;

/**
 * The term of the first election after a forced configuration.
 *
 * <p>Terms are fencing tokens. The lost servers may have used any number of terms that this server
 * has never seen, and so may another forced configuration or a restored backup. So the first
 * candidate of a fork takes its term from the clock, in milliseconds since 1970. Elections never
 * raise a term that fast.
 *
 * <p>The term rises by 500,000 instead if the clock is behind it.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
@NullMarked
final class ForkTermJump {
  /**
   * Jump that a voter accepts without knowing of the fork. It leaves room for elections that fail.
   */
  static final long SHORT_JUMP = Message.MAX_TERM_STEP / 2;

  private ForkTermJump() {}

  /**
   * Returns whether this term may be the jump of a fork from which this server has no leader's
   * entry.
   */
  static boolean isExpected(NodeState state, long term) {
    Fork fork = state.logId.fork();
    return !fork.equals(Fork.NONE)
        && state.log.last().term() <= fork.entry().term()
        && term <= ForceRequest.MAX_TERM + Message.MAX_TERM_STEP;
  }

  /** Returns the term of the election that begins now. */
  static long nextTerm(NodeState state) {
    long clock = Math.min(state.clocks.read(state.self, state.now), ForceRequest.MAX_TERM);
    if (!isDue(state) || clock == 0) {
      return state.currentTerm + 1;
    }
    // The clock is behind the terms if it is wrong, or if it was wrong at an earlier jump.
    return clock > state.currentTerm ? clock : state.currentTerm + SHORT_JUMP;
  }

  /** Returns whether this server follows a fork that has not had an election yet. */
  private static boolean isDue(NodeState state) {
    Fork fork = state.logId.fork();
    return !fork.equals(Fork.NONE) && state.currentTerm == fork.entry().term();
  }
}
