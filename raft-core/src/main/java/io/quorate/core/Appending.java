// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Applying.Failed;
import io.quorate.core.Role.Follower;
import io.quorate.core.Role.Leader;
import io.quorate.message.AppendEntries;
import io.quorate.message.AppendEntriesResponse;
import io.quorate.message.AppendEntriesResponse.Accepted;
import io.quorate.message.AppendEntriesResponse.Refused;
import io.quorate.message.AppendEntriesResponse.Result;
import io.quorate.message.CopiedEntries;
import io.quorate.message.FollowerReport;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/** The work of a follower on the entries that its leader sends (dissertation §3.5). */
final class Appending {
  private final NodeState state;
  private final Applying applying;
  private final Quiescence quiescence;
  private final DigestCheck digests;
  private final LearnerRelay relay;

  /** Newest answer to the leader. */
  private @Nullable AppendEntriesResponse lastAnswer;

  Appending(
      NodeState state,
      Applying applying,
      Quiescence quiescence,
      DigestCheck digests,
      LearnerRelay relay) {
    this.state = state;
    this.applying = applying;
    this.quiescence = quiescence;
    this.digests = digests;
    this.relay = relay;
  }

  /** Handles a request of the current term. */
  void onAppendEntries(AppendEntries request) {
    follow(request.from());
    EntryId previous = request.previous();
    // Entries up to the base of the log are committed, so they are the same on all servers (R4).
    if (previous.index() >= state.log.base().index() && !state.log.holds(previous)) {
      refuse(request, previous);
      return;
    }
    for (LogEntry entry : request.entries()) {
      take(entry);
    }
    // Only up to this index is the log known to equal that of the leader. Later entries may come
    // from an earlier leader, so they must be neither committed nor acknowledged.
    long verified = request.lastIndex();
    state.commitTo(Math.min(request.leaderCommit(), verified));
    accept(request, Math.max(verified, relay.verified()));
    relay.onLeader();
    digests.onLeader(request.from());
  }

  /** Takes committed entries of a member other than the leader, and tells the leader about them. */
  void onCopiedEntries(CopiedEntries answer) {
    if (relay.accepts(answer)) {
      answer.entries().forEach(this::take);
      relay.onCopied(answer);
      AppendEntriesResponse last = lastAnswer;
      if (last != null && isForLeader(last)) {
        long verified = relay.verified();
        accept(repeat(last, new Accepted(verified)), verified);
      }
    }
  }

  /** Refuses a request of an earlier term, so that its sender learns that it leads no longer. */
  void onStale(AppendEntries request) {
    refuse(request, request.previous());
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

  private void accept(AppendEntries request, long verified) {
    accept(response(request, new Accepted(verified), quiescence.follows(request)), verified);
  }

  private void accept(AppendEntriesResponse response, long verified) {
    lastAnswer = response;
    if (verified <= state.persistence.durableIndex()) {
      state.send(response);
    } else {
      state.persistence.promise(response);
    }
  }

  private void refuse(AppendEntries request, EntryId previous) {
    long index = state.log.lastNotBeyond(previous.index(), previous.term());
    EntryId hint = index < state.log.base().index()
        ? EntryId.NONE
        : new EntryId(index, state.log.termAt(index));
    state.send(response(request, new Refused(previous, hint), false));
  }

  private AppendEntriesResponse response(AppendEntries request, Result result, boolean silent) {
    return new AppendEntriesResponse(
        state.logId,
        state.self,
        request.from(),
        state.currentTerm,
        request.session(),
        request.round(),
        result,
        state.diskId,
        report(state.promise(), silent));
  }

  private FollowerReport report(long promise, boolean silent) {
    Failed failed = applying.durablyFailed();
    return new FollowerReport(
        applying.reportedIndex(),
        failed == null ? 0 : failed.index(),
        failed != null && failed.appliedBefore(),
        state.health.needsSnapshot() && !applying.isRestoring(),
        promise,
        state.options.electionTimers() ? state.options.electionTimeout() : 0,
        silent,
        state.diskFull,
        relay.isUnderWay(),
        state.clocks.read(state.self, state.now),
        digests.newest());
  }

  /**
   * Tells the leader that the state machine has failed, once the failure is on disk. For that, this
   * server repeats its last answer.
   */
  void reportFailure() {
    AppendEntriesResponse last = lastAnswer;
    if (last != null
        && applying.durablyFailed() != null
        && isForLeader(last)
        && last.result() instanceof Accepted accepted
        && accepted.matchIndex() <= state.persistence.durableIndex()) {
      state.send(repeat(last, accepted));
    }
  }

  private boolean isForLeader(AppendEntriesResponse answer) {
    return answer.term() == state.currentTerm && answer.to().equals(state.role.leader());
  }

  /** Returns an earlier answer with another result and a new report, but with the same promise. */
  private AppendEntriesResponse repeat(AppendEntriesResponse answer, Accepted result) {
    return new AppendEntriesResponse(
        answer.log(),
        answer.from(),
        answer.to(),
        answer.term(),
        answer.session(),
        answer.round(),
        result,
        answer.diskId(),
        report(answer.report().promiseNanos(), false));
  }
}
