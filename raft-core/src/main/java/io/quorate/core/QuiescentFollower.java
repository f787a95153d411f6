// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The duties of a follower towards a leader that may be quiescent. Such a leader sends no
 * heartbeats, so its followers do not hear that it lives, and it does not hear that they have left.
 *
 * <ul>
 *   <li>A quiescent follower wakes its leader before it answers a pre-vote. Otherwise one member
 *       with a broken link to the leader would win an election.
 *   <li>A follower that enters a later term tells its former leader, until that server answers or
 *       is lost. Otherwise the former leader would lead its old term for ever.
 * </ul>
 *
 * <p>Both send a {@link Call}.
 *
 * <p>Design: {@code docs/design/network.md}.
 */
final class QuiescentFollower {
  private final NodeState state;

  /** Leader that this server heard last, or null after it has left the term of that leader. */
  private @Nullable NodeId leader;

  private long term;

  /** This follower has agreed to quiescence with the last message of its leader. */
  private boolean hasAgreed;

  /** Time of the first pre-vote since that message, or -1. */
  private long doubtedAt = -1;

  /** Leaders of earlier terms that may not know of a later one. */
  private final Set<NodeId> unaware = new TreeSet<>();

  QuiescentFollower(NodeState state) {
    this.state = state;
  }

  /** Notes a message from the leader of the current term. */
  void onLeader(NodeId from) {
    if (state.options.quiescence()) {
      noteLaterTerm();
      leader = from;
      term = state.currentTerm;
      hasAgreed = false;
      doubtedAt = -1;
    }
  }

  /**
   * Agrees to quiescence, unless a former leader has not answered. Each heartbeat of the present
   * leader then repeats the question.
   */
  boolean agree() {
    unaware.forEach(this::call);
    hasAgreed = unaware.isEmpty();
    return hasAgreed;
  }

  /** Returns whether this follower expects no heartbeats from the leader that it heard last. */
  boolean isQuiescent() {
    return hasAgreed;
  }

  /**
   * Returns whether to leave a pre-vote unanswered while the leader gets an election timeout to
   * show that it leads. The candidate asks again soon. A refusal would instead make it wait for its
   * next timeout, also if this server is about to notice that the leader is lost. For a quiescent
   * follower, the first call starts the election timer, and each call that returns true wakes the
   * leader.
   */
  boolean defers(NodeId candidate) {
    NodeId known = state.role.leader();
    if (known == null || !hasAgreed) {
      return false;
    }
    if (doubtedAt < 0) {
      doubtedAt = state.now;
      state.timer.restart();
    }
    if (candidate.equals(known) || state.now - doubtedAt >= state.options.electionTimeout()) {
      return false;
    }
    call(known);
    return true;
  }

  /**
   * Keeps track of former leaders after each input.
   *
   * @param lost members whose servers this one does not hear. Such a server learns from the common
   *     heartbeat that it was lost, and wakes its leaders.
   */
  void after(Input input, List<NodeId> lost) {
    noteLaterTerm();
    if (unaware.isEmpty()) {
      return;
    }
    if (input instanceof Input.Received received) {
      Message message = received.message();
      if (message.term() >= state.currentTerm) {
        unaware.remove(message.from());
      }
    }
    unaware.removeIf(former -> lost.contains(former) || !state.configuration().isMember(former));
  }

  private void noteLaterTerm() {
    if (leader != null && term != state.currentTerm) {
      unaware.add(leader);
      if (hasAgreed) {
        call(leader);
      }
      leader = null;
      hasAgreed = false;
    }
  }

  private void call(NodeId server) {
    state.send(new Call(state.logId, state.self, server, state.currentTerm));
  }
}
