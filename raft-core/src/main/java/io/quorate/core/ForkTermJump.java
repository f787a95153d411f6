// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.ForceRequest;
import io.quorate.message.Message;
import io.quorate.message.PreVote;
import io.quorate.message.PreVoteResponse;
import io.quorate.model.Fork;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * The term of the first election after a forced configuration.
 *
 * <p>Terms are fencing tokens. The lost servers may have used any number of terms that this server
 * has never seen, and so may another forced configuration or a restored backup. So the first
 * candidate of a fork takes its term from the clock, in milliseconds since 1970. Elections never
 * raise a term that fast.
 *
 * <p>A voter of an earlier release ignores such a jump, so the candidate asks for two pre-votes:
 * first for the high term, then for the next one. If a voter grants only the second, the candidate
 * jumps no further than that voter accepts.
 *
 * <p>The term rises by 500,000 instead if the clock is behind it, or if such a voter refuses the
 * high term.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
@NullMarked
final class ForkTermJump {
  /** Jump that every release accepts. It leaves room for elections that fail. */
  static final long SHORT_JUMP = Message.MAX_TERM_STEP / 2;

  private final NodeState state;

  /** Voters that have granted a pre-vote for the next term. */
  private final Set<NodeId> granting = new TreeSet<>();

  /** Voters that have granted a pre-vote for the high term. */
  private final Set<NodeId> jumping = new TreeSet<>();

  /** Time at which a quorum first granted its pre-votes, or -1. */
  private long wonAt = -1;

  ForkTermJump(NodeState state) {
    this.state = state;
  }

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

  /** Asks a voter whether it accepts the jump, if the next election makes one. */
  void ask(NodeId voter) {
    long term = highTerm();
    if (term > state.currentTerm + 1) {
      state.send(new PreVote(state.logId, state.self, voter, term, state.log.last()));
    }
  }

  void onPreVoteResponse(PreVoteResponse response) {
    if (response.granted() && isDue()) {
      (response.term() > state.currentTerm + 1 ? jumping : granting).add(response.from());
    }
  }

  /**
   * Returns whether to wait before the election, although a quorum has granted its pre-votes. A
   * slower voter may be of an earlier release, and a pre-vote for the high term may have been lost.
   */
  boolean awaits(List<NodeId> voters) {
    if (!state.options.electionTimers()
        || highTerm() == state.currentTerm + 1
        || jumping.containsAll(voters)) {
      return false;
    }
    wonAt = wonAt < 0 ? state.now : wonAt;
    return state.now - wonAt < state.options.electionTimeout();
  }

  /**
   * Returns the term of the election that begins now. It also forgets the pre-votes, so call it
   * only once for each election.
   */
  long nextTerm() {
    long term = jumping.containsAll(granting)
        ? highTerm()
        : Math.min(highTerm(), state.currentTerm + SHORT_JUMP);
    granting.clear();
    jumping.clear();
    wonAt = -1;
    return term;
  }

  private long highTerm() {
    long clock = Math.min(state.clocks.read(state.self, state.now), ForceRequest.MAX_TERM);
    if (!isDue() || clock == 0) {
      return state.currentTerm + 1;
    }
    // The clock is behind the terms if it is wrong, or if it was wrong at an earlier jump.
    return clock > state.currentTerm ? clock : state.currentTerm + SHORT_JUMP;
  }

  /** Returns whether this server follows a fork that has not had an election yet. */
  private boolean isDue() {
    Fork fork = state.logId.fork();
    return !fork.equals(Fork.NONE) && state.currentTerm == fork.entry().term();
  }
}
