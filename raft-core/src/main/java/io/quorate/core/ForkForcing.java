// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Stopped;
import io.quorate.core.api.Effect;
import io.quorate.core.api.ForceRequest;
import io.quorate.message.Message;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.internal.ForkPoint;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A configuration that an operator forces on this running server, because the majority is lost. It
 * begins a fork of the log, which the other named servers follow; see {@link ForkFilter}.
 *
 * <p>A server refuses at once instead of waiting until it has no leader, so that the operator
 * learns that there is one. The request is refused:
 *
 * <ul>
 *   <li>by the client if a server that answers has a leader
 *   <li>by the client if a named server does not answer
 *   <li>by the client if an unnamed server may have writes that the named ones lack
 *   <li>by the server if it has a leader, or has not yet campaigned twice in vain
 *   <li>by the server if the voters that are named, run or have just answered it are a majority
 *   <li>by the server if its log has changed since the client looked
 * </ul>
 *
 * <p>Without election timers, only the client can notice a majority. A second call can correct the
 * voters until the server has campaigned on the fork. The other named servers count on any disk
 * until they report its id. No rule can surely find all committed entries without a majority. An
 * unnamed server that runs could send its old log to an emptied server.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
final class ForkForcing {
  private final NodeState state;
  private final ForkFilter forks;
  private final VoteResponseHints voteHints;

  /** Request whose configuration is not committed yet, or null. */
  private @Nullable ForceRequest open;

  /** Fork that this request has begun. */
  private Fork begun = Fork.NONE;

  ForkForcing(NodeState state, ForkFilter forks, VoteResponseHints voteHints) {
    this.state = state;
    this.forks = forks;
    this.voteHints = voteHints;
  }

  void onForce(ForceRequest request) {
    ForkPoint point = point();
    String objection = objectionTo(request, point);
    if (objection != null) {
      state.outbox.add(new Effect.ForceEnded(request, objection));
      return;
    }
    end("an operator has forced another configuration");
    if (point.corrects()) {
      long replaced = point.last().index() + 1;
      state.log.truncateFrom(replaced);
      state.persistence.truncate(replaced);
    }
    open = request;
    begun = point.fork(state.random);
    // The next write contains both the fork and its first entry. A crash loses both or none.
    forks.enter(begun);
    state.append(new LogEntry(
        begun.entry().index(),
        begun.entry().term(),
        state.clocks.entryTime(),
        EntryKind.CONFIGURATION,
        point.force(request.voters()).toBytes()));
    state.timer.hastenElection();
    state.outbox.add(new Effect.ForkFollowed(begun, state.self));
  }

  private @Nullable String objectionTo(ForceRequest request, ForkPoint point) {
    String objection = whyNotLeave();
    if (objection != null) {
      return objection;
    }
    if (!request.last().equals(point.last())) {
      return "the log of " + state.self + " has changed meanwhile. Retry in a few" + " seconds";
    }
    String known = point.objectionTo(request.voters(), request.running());
    if (known != null) {
      return known;
    }
    List<NodeId> running = new ArrayList<>(request.running());
    running.addAll(voteHints.answering());
    String found = point.objectionTo(request.voters(), running);
    return found == null
        ? null
        : found + ". If one of them has just been lost, retry in a few seconds";
  }

  /** Returns why this server must not leave its log for a fork now, or null. */
  @Nullable
  String whyNotLeave() {
    if (state.role instanceof Stopped stopped) {
      return state.self + " has stopped: " + stopped.reason();
    }
    if (state.isForming() || state.configuration().isEmpty()) {
      return state.self + " has no data";
    }
    NodeId leader = state.role.leader();
    if (leader != null) {
      return state.self + " has the leader " + leader
          + ". If that server is lost, retry in a few seconds";
    }
    // A server without a majority asks for votes in vain. The others need time to answer.
    boolean isAsking = state.options.electionTimers() && state.timer.timeouts() < 2;
    return isAsking || forks.mayHearLeader()
        ? state.self + " still looks for a leader. Retry in a few seconds"
        : null;
  }

  /** Returns the place in the log where an operator can force a configuration. */
  ForkPoint point() {
    EntryId last = state.log.last();
    boolean corrects =
        ForkPoint.isCorrectable(state.logId.fork(), last, state.currentTerm, state.votedFor);
    long index = corrects ? last.index() - 1 : last.index();
    long term = state.log.termAt(index);
    return new ForkPoint(
        state.self,
        state.diskId,
        state.logId.fork(),
        corrects,
        new EntryId(index, term),
        state.log.configurationAt(index),
        corrects || state.currentTerm - term < Message.MAX_TERM_STEP);
  }

  /** Ends the open request if its configuration is committed, or if it was given up. */
  void endIfDecided() {
    if (open != null && !begun.equals(state.logId.fork())) {
      end("this server has followed another forced configuration");
    } else if (open != null && state.commitIndex >= begun.entry().index()) {
      end(null);
    }
  }

  private void end(@Nullable String failure) {
    if (open != null) {
      state.outbox.add(new Effect.ForceEnded(open, failure));
      open = null;
    }
  }
}
