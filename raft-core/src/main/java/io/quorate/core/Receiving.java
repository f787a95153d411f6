// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.api.Effect;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.CheckMessage;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.BacklogResponse;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.CheckMessage.DigestVerdict;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.message.types.CoreMessage;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.TimeoutNow;

/**
 * Decides by a message's term and type which part of the core handles it (paper, figure 2: "Rules
 * for Servers", "All Servers").
 */
record Receiving(
    NodeState state,
    Election election,
    Voting voting,
    Appending appending,
    Acknowledgements acknowledgements,
    SnapshotRules snapshots,
    Reading reading,
    DigestCheck digests,
    ForkFilter forks,
    Formation formation,
    RelaySource relaySource,
    BacklogCheck backlogCheck,
    WaitCheck waitCheck,
    CommitCoalescing coalescing) {

  void receive(Message message) {
    if (!message.to().equals(state.self) || !message.group().equals(state.logId.group())) {
      throw new ProtocolViolation("a message for another server: " + message);
    }
    if (!(message instanceof CoreMessage forCore)) {
      throw new IllegalArgumentException("no part of the core handles " + message);
    } else if (message instanceof CheckMessage check) {
      receiveCheck(check);
    } else {
      receiveByTerm(forCore);
    }
  }

  private void receiveByTerm(CoreMessage message) {
    if (!forks.admits(message)) {
      return;
    }
    if (message instanceof SeedReport) {
      route(message); // It belongs to no term.
      return;
    }
    if (state.isForming()) {
      // This server could vote twice: its vote would make it one with data, and if another seed
      // then lost its disk, nobody could form the cluster any more.
      return;
    }
    if (isTooFarAhead(message)) {
      state.outbox.add(new Effect.MessageIgnored(
          message,
          "its term is " + message.term() + ", while this server is in term " + state.currentTerm
              + ". If " + message.from() + " is right, remove this server and add it again with an"
              + " empty disk"));
      return;
    }
    // A pre-vote names a term that nobody has entered yet, so this server does not enter it either.
    if (message instanceof PreVote || message instanceof PreVoteResponse) {
      route(message);
      return;
    }
    if (message instanceof Removed news) {
      election.onRemoved(news); // It counts in any term, and a later one makes the leader unknown.
    }
    if (message instanceof RequestVote && message.term() > state.currentTerm) {
      waitCheck.onCandidate();
    }
    if (message instanceof RequestVote request && voting.ignores(request)) {
      return;
    }
    if (message.term() > state.currentTerm) {
      digests.beforeLaterTerm();
      state.enterTerm(message.term());
      state.become(new Follower(null));
    }
    if (message.term() == state.currentTerm) {
      route(message);
    } else {
      receiveOfEarlierTerm(message);
    }
  }

  private void receiveCheck(CheckMessage message) {
    if (!message.log().equals(state.logId)) {
      return;
    }
    if (message.term() == state.currentTerm) {
      route(message);
    } else if (message.term() == state.currentTerm - 1
        && message instanceof DigestVerdict verdict
        && verdict.named()) {
      // The order to start an election overtakes the verdict that excuses a named server.
      state.digestStatus.onChosen(state.currentTerm);
    }
  }

  /**
   * Returns whether elections cannot have led to the term of a message. One such message from a
   * faulty server would otherwise use up all terms, and nobody could be elected any more. A server
   * without a log accepts any term, because it may just have been added. The first election after a
   * forced configuration jumps on purpose.
   */
  private boolean isTooFarAhead(Message message) {
    return message.term() - state.currentTerm > Message.MAX_TERM_STEP
        && state.log.lastIndex() > 0
        && !ForkTermJump.isExpected(state, message.term());
  }

  private void noteClock(Message answer, long clock, boolean isRefusal) {
    if (isRefusal) {
      state.clocks.onRefusal(answer.from(), clock, state.now);
    } else {
      state.clocks.onHeard(answer.from(), clock, state.now);
    }
  }

  /** Handles a message whose term is the current one, or does not matter. */
  private void route(CoreMessage message) {
    switch (message) {
      case AppendEntries request -> {
        appending.onAppendEntries(request);
        waitCheck.onAppendEntries(request);
      }
      case AppendEntriesResponse response -> {
        noteClock(response, response.report().clockMillis(), response.result() instanceof Refused);
        acknowledgements.onAppendEntriesResponse(response);
      }
      case RequestVote request -> voting.onRequestVote(request);
      case RequestVoteResponse response -> {
        noteClock(response, response.clockMillis(), !response.granted());
        election.onRequestVoteResponse(response);
      }
      case InstallSnapshot request -> snapshots.onInstallSnapshot(request);
      case InstallSnapshotResponse response -> acknowledgements.onInstallSnapshotResponse(response);
      case ReadIndex request -> reading.onReadIndex(request);
      case Call call -> reading.onCall(call);
      case ReadIndexResponse response -> reading.onReadIndexResponse(response);
      case CopyEntries request -> relaySource.onCopyEntries(request);
      case CopiedEntries answer -> appending.onCopiedEntries(answer);
      case TimeoutNow request -> election.onTimeoutNow(request);
      case DigestReport report -> digests.onReport(report);
      case DigestVerdict verdict -> digests.onVerdict(verdict);
      case BacklogRequest request -> backlogCheck.onRequest(request);
      case BacklogResponse response -> backlogCheck.compare(response.backlogs());
      case CommitDelay consent -> coalescing.onConsent(consent);
      case Wait wait -> waitCheck.onMessage(wait);
      case Replaced _ -> {} // Its term was all that it had to tell.
      case WakeUp _ -> {} // Every such message ends the quiescence.
      case Removed _ -> {} // It was handled before its term.
      case PreVote request -> {
        if (!waitCheck.shuns(request.from())) {
          voting.onPreVote(request);
        }
      }
      case PreVoteResponse response -> election.onPreVoteResponse(response);
      case SeedReport report -> formation.onReport(report);
    }
  }

  /**
   * Refuses a request of an earlier term, so that its sender learns of the current term. Responses
   * of an earlier term no longer count.
   */
  private void receiveOfEarlierTerm(Message message) {
    if (message instanceof AppendEntries request) {
      appending.onStale(request);
      waitCheck.onFormerLeader(request.from());
    } else if (message instanceof RequestVote request) {
      voting.onRequestVote(request);
    } else if (message instanceof InstallSnapshot request) {
      snapshots.onStale(request);
    } else if (message instanceof ReadIndex request) {
      reading.refuse(request, request.request());
    } else if (message instanceof Call call) {
      reading.refuse(call, Call.REQUEST);
    } else if (message instanceof RequestVoteResponse response) {
      election.onLateResponse(response);
    }
  }
}
