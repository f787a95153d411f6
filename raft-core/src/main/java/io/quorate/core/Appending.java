// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.Role.Leader;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CopiedEntries;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;

/**
 * The work of a follower on the entries that its leader sends (dissertation §3.5).
 * {@link AppendResponses} writes the answers.
 */
record Appending(NodeState state, AppendResponses answers, RelayLearner relay) {
  /** Handles a request of the current term. */
  void onAppendEntries(AppendEntries request) {
    follow(request.from());
    state.admission.onAppendEntries(request);
    state.restartWait.onAppendEntries(request);
    EntryId previous = request.previous();
    // Entries up to the base of the log are committed, so they are the same on all servers (R4).
    if (previous.index() >= state.log.base().index() && !state.log.holds(previous)) {
      refuse(request);
      return;
    }
    for (LogEntry entry : request.entries()) {
      take(entry);
    }
    // Only up to this index is the log known to equal that of the leader. Later entries may come
    // from an earlier leader, so they must be neither committed nor acknowledged.
    long verified = request.lastIndex();
    state.commitTo(Math.min(request.leaderCommit(), verified));
    if (request.leaderCommit() > 0 && state.log.termAt(state.log.lastIndex()) == request.term()) {
      state.settledTerm = request.term();
    }
    answers.accept(request, Math.max(verified, relay.verified()));
    relay.onLeader();
    state.restartWait.onMatched(verified, state.currentTerm);
    state.admission.onMatched(verified, state.log.configurationIndex());
  }

  /** Takes committed entries of a member other than the leader, and tells the leader about them. */
  void onCopiedEntries(CopiedEntries answer) {
    if (relay.accepts(answer)) {
      answer.entries().forEach(this::take);
      relay.onRelayed(answer);
      answers.acceptAgain(relay.verified());
    }
  }

  /** Refuses a request of an earlier term, so that its sender learns that it leads no longer. */
  void onStale(AppendEntries request) {
    refuse(request);
  }

  /** Follows the server that sent a message as the leader of the current term. */
  void follow(NodeId leader) {
    if (state.role instanceof Leader
        || (state.role.leader() != null && !leader.equals(state.role.leader()))) {
      throw new ProtocolViolation(
          leader + " and " + state.role.leader() + " both lead term " + state.currentTerm);
    }
    if (state.role.leader() == null) {
      state.become(new Follower(leader));
    }
    // This also holds if the entries do not fit. A follower that has to catch up still hears a
    // leader (E7).
    state.hear(leader);
  }

  private void take(LogEntry entry) {
    long index = entry.index();
    if (index < state.log.base().index() || state.log.holds(entry.id())) {
      // The log contains the entry already. Requests can arrive late and out of order, so the log
      // may contain newer entries of the same leader. Only a conflict is a reason to remove
      // entries.
      return;
    }
    if (index <= state.log.lastIndex()) {
      if (index <= state.commitIndex) {
        throw new ProtocolViolation("entry " + entry.id() + " conflicts with " + index + "/"
            + state.log.termAt(index) + ", which is committed");
      }
      state.log.truncateFrom(index);
      state.persistence.truncate(index);
    }
    state.append(entry);
  }

  /** Refuses a request, and names the last entry of this log that can match. */
  private void refuse(AppendEntries request) {
    EntryId previous = request.previous();
    long index = state.log.lastNotBeyond(previous.index(), previous.term());
    EntryId hint = index < state.log.base().index()
        ? EntryId.NONE
        : new EntryId(index, state.log.termAt(index));
    answers.refuse(request, hint);
  }
}
