// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.FailedCommandWait.Failed;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.EntryId;
import org.jspecify.annotations.Nullable;

/**
 * The answers of a follower to the entries and heartbeats of its leader. Besides the result of the
 * paper, each answer carries a {@link FollowerReport}, in which the additions tell their news.
 */
final class AppendResponses {
  private final NodeState state;
  private final Applying applying;
  private final Quiescence quiescence;
  private final DigestCheck digests;
  private final RelayLearner relay;

  /** Newest answer that has accepted a request. */
  private @Nullable AppendEntriesResponse lastAnswer;

  AppendResponses(
      NodeState state,
      Applying applying,
      Quiescence quiescence,
      DigestCheck digests,
      RelayLearner relay) {
    this.state = state;
    this.applying = applying;
    this.quiescence = quiescence;
    this.digests = digests;
    this.relay = relay;
  }

  /** Acknowledges the entries up to this index, as soon as they are on disk. */
  void accept(AppendEntries request, long verified) {
    lastAnswer = response(request, new Accepted(verified), quiescence.follows(request));
    state.acknowledge(lastAnswer, verified);
    digests.onLeader(request.from());
  }

  void refuse(AppendEntries request, EntryId hint) {
    state.send(response(request, new Refused(request.previous(), hint), false));
  }

  /** Acknowledges entries that came without a request of the leader. */
  void acceptAgain(long verified) {
    if (lastAnswer != null && isForLeader(lastAnswer)) {
      lastAnswer = repeat(lastAnswer, new Accepted(verified));
      state.acknowledge(lastAnswer, verified);
    }
  }

  private AppendEntriesResponse response(AppendEntries request, Result result, boolean quiescent) {
    return new AppendEntriesResponse(
        state.logId,
        state.self,
        request.from(),
        state.currentTerm,
        state.sessionOfAnswer(request.term(), request.session()),
        request.round(),
        result,
        state.diskId,
        report(state.promise(), quiescent));
  }

  private FollowerReport report(long promise, boolean quiescent) {
    Failed failed = applying.failures().vote();
    return new FollowerReport(
        applying.failures().reportedIndex(),
        failed == null ? 0 : failed.index(),
        failed != null && failed.appliedBefore(),
        state.applyStall.needsSnapshot() && !applying.isRestoring(),
        promise,
        state.options.electionTimers() ? state.options.electionTimeout() : 0,
        quiescent,
        state.diskFull,
        relay.isUnderWay(),
        state.clocks.read(state.self, state.now),
        digests.newest());
  }

  /**
   * Tells the leader that the state machine has failed, once the failure is on disk. For that, this
   * server repeats its last answer. That one may still wait for the disk, but lacks the failure.
   */
  void reportFailure() {
    AppendEntriesResponse last = lastAnswer;
    if (last != null
        && applying.failures().vote() != null
        && isForLeader(last)
        && last.result() instanceof Accepted accepted) {
      state.acknowledge(repeat(last, accepted), accepted.matchIndex());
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
