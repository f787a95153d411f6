// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.Fork;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to messages after an operator has forced a configuration. A named server
 * follows the fork if:
 *
 * <ol>
 *   <li>the fork began in the log that it follows;
 *   <li>it has not heard a leader for an election timeout, so a healthy majority keeps its members;
 *   <li>the forked log is at least as up to date as its own, which might otherwise contain
 *       committed entries that the fork lacks.
 * </ol>
 *
 * <p>The server then truncates what the fork lacks, takes the fork's term, forgets its vote, and
 * campaigns only once it has the forced configuration. It stops if it finds a committed entry
 * replaced.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
record ForkFilter(NodeState state) {
  /**
   * Returns whether a message is about this server's log. If the message is about a fork of this
   * log, the server follows the fork first, unless that could cost committed entries or votes.
   */
  boolean admits(Message message) {
    Fork fork = message.log().fork();
    if (fork.equals(state.logId.fork())) {
      return true;
    }
    String objection = objectionTo(message, fork);
    if (objection != null) {
      state.outbox.add(new Effect.MessageIgnored(message, objection));
      return false;
    }
    follow(fork);
    state.outbox.add(new Effect.ForkFollowed(fork, message.from()));
    return true;
  }

  private @Nullable String objectionTo(Message message, Fork fork) {
    if (state.log.lastIndex() == 0 && state.logId.fork().equals(Fork.NONE)) {
      // The vote of an empty server counts for no log until a leader has added the server.
      boolean isOfLeader = message instanceof AppendEntries || message instanceof InstallSnapshot;
      return isOfLeader
          ? null
          : "an operator has forced a configuration on its log, and this server is empty";
    }
    if (!fork.continues(state.logId.fork())) {
      return "it belongs to another fork of the log, because an operator has forced a configuration";
    }
    if (mayHearLeader()) {
      return "an operator has forced a configuration on its log, but this server may still have a"
          + " leader";
    }
    // This server may have a committed entry that the fork lacks, without knowing that the entry is
    // committed.
    if (!fork.origin().isAtLeastAsUpToDateAs(state.log.last()) || kept(fork) < state.commitIndex) {
      return "an operator has forced a configuration on a log that lacks entries of this server."
          + " This server can only return with an empty disk";
    }
    return null;
  }

  /** Returns whether this server has not waited long enough to know that it has no leader. */
  boolean mayHearLeader() {
    boolean waits = state.options.electionTimers()
        ? state.timer.timeouts() == 0
        : state.contact.isHeardWithin(state.options.electionTimeout(), state.now);
    return waits || state.role instanceof Leader;
  }

  /** Returns the index of the last entry that this server and the fork may have in common. */
  private long kept(Fork fork) {
    return state.log.lastNotBeyond(fork.origin().index(), fork.origin().term());
  }

  private void follow(Fork fork) {
    long kept = kept(fork);
    if (kept < state.log.lastIndex()) {
      state.log.truncateFrom(kept + 1);
      state.persistence.truncate(kept + 1);
    }
    enter(fork);
  }

  /** Makes this server a follower in the first term of a fork. */
  void enter(Fork fork) {
    state.enterFork(fork);
    state.become(new Follower(null));
    state.timer.restart();
  }
}
